// Tests that a component's raw HTTP requests are recorded and subject to
// faults, like its typed client calls.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { ComponentContext } from '@clusterwright/engine';

const PODS = '/api/v1/namespaces/default/pods';
const POD = {
  apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
  spec: { containers: [{ name: 'c', image: 'busybox:1.36' }] },
};

function requestsOf(run: (ctx: ComponentContext) => Generator) {
  const cluster = createCluster({
    slots: {
      'controllers/mine': (ctx: ComponentContext) => {
        ctx.spawn('asking', () => run(ctx) as never);
      },
    },
  });
  cluster.interfere({ method: 'pods.delete', what: 'lose-request' });
  cluster.run('40s');
  return [...cluster.entries()].flatMap((entry) => (
    entry.kind === 'request' && entry.actor === 'controllers/mine'
      ? [`${entry.request.verb} ${entry.key} ${entry.code}${
        entry.reason === undefined ? '' : ` ${entry.reason}`}`] : []));
}

test('the journal has requests over HTTP, and refusals as such', () => {
  const told = requestsOf(function* ({ client }) {
    yield* client.request({ method: 'POST', path: PODS, body: POD });
    yield* client.request({ method: 'POST', path: PODS, body: POD });
    yield* client.request({ method: 'GET', path: `${PODS}/web` });
    yield* client.request({ method: 'GET', path: `${PODS}/gone` });
    yield* client.request({ method: 'GET', path: '/healthz' });
  });
  assert.deepEqual(told, [
    'create default/web 201', 'create default/web 409 AlreadyExists',
    'get default/web 200', 'get default/gone 404 NotFound',
  ]);
});

test('a fault meets requests over HTTP, too', () => {
  const told = requestsOf(function* ({ client }) {
    yield* client.request({ method: 'DELETE', path: `${PODS}/web` });
  });
  assert.deepEqual(told, ['delete default/web 0']);
});
