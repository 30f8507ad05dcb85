// Tests the environment variables through which containers discover Services.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { apiRequestOf } from '../../../../engine/cluster/untrusted.ts';
import { ApiError } from '../../../../engine/machinery/api/errors.ts';
import { apiErrors } from '../../../../engine/machinery/client/realm-errors.ts';
import { IDLE, typedTo } from '../../../harness/scenario-session.ts';

const variables = (pod: string, pattern: string): string =>
  `kubectl exec ${pod} -- printenv | grep -E '${pattern}' | sort`;
const SERVICE = 'kubectl create service clusterip';

test('a container is told each port of the Services of its namespace',
  async () => {
    const { type, pod } = await typedTo('solo');
    await type(
      `${SERVICE} my-db --tcp=5432:5432 --tcp=9:9 --clusterip=10.96.0.7`,
      `${SERVICE} my-headless --clusterip=None`,
      `${SERVICE} my-far --tcp=80 -n kube-public`,
      'kubectl create service externalname my-name --external-name=a.example');
    await pod('a', IDLE);
    const links = (port: number): string[] => [
      `MY_DB_PORT_${port}_TCP=tcp://10.96.0.7:${port}`,
      `MY_DB_PORT_${port}_TCP_ADDR=10.96.0.7`,
      `MY_DB_PORT_${port}_TCP_PORT=${port}`, `MY_DB_PORT_${port}_TCP_PROTO=tcp`,
    ];
    const told = await type('run for 5s', variables('a', '^MY_'));
    assert.deepEqual(told.split('\n'), [
      'MY_DB_PORT=tcp://10.96.0.7:5432', ...links(5432), ...links(9),
      'MY_DB_SERVICE_HOST=10.96.0.7', 'MY_DB_SERVICE_PORT=5432',
      'MY_DB_SERVICE_PORT_5432_5432=5432', 'MY_DB_SERVICE_PORT_9_9=9',
    ]);
  });

test('a manifest sees them, outranks them, and can do without', async () => {
  const { type, pod } = await typedTo('solo');
  await type(`${SERVICE} db --tcp=5432 --clusterip=10.96.0.7`);
  const containers = 'containers: [{name: app, image: nginx, env: ['
    + '{name: DB_SERVICE_PORT, value: "1"}, '
    + '{name: URL, value: "$(DB_SERVICE_HOST):$(DB_SERVICE_PORT)"}]}]';
  await pod('a', containers);
  await pod('b', `enableServiceLinks: false, ${containers}`);
  await type('run for 10s');
  assert.equal(await type(variables('a', '^URL')), 'URL=10.96.0.7:1');
  assert.equal(await type(variables('b', '^URL|_HOST=')),
    'KUBERNETES_SERVICE_HOST=10.96.0.1\nURL=$(DB_SERVICE_HOST):1');
});

test('a later Service is told at the next start of a container', async () => {
  const { type, pod } = await typedTo('solo');
  await pod('a', IDLE);
  await type('run for 5s', `${SERVICE} db --tcp=5432 --clusterip=10.96.0.7`);
  const host = variables('a', 'DB_SERVICE_HOST');
  assert.equal(await type('run for 5s', host), '');
  assert.equal(await type('exit a/app', 'run for 5s', host),
    'DB_SERVICE_HOST=10.96.0.7');
});

test('a container waits while its kubelet cannot read Services', async () => {
  const { type, pod } = await typedTo('solo');
  await type('refuse services.list of kubelet/node-1 with 500');
  await pod('a', IDLE);
  assert.match(await type('run for 5s', 'kubectl describe pod a'),
    /services have not yet been read at least once/);
  await type('mend services.list', 'run for 20s');
  assert.match(await type(variables('a', '_HOST')), /^KUBERNETES_SERVICE_HOST/);
});

test('a kubelet without the right to read Services starts containers',
  async () => {
    const { session: { cluster }, type, pod } = await typedTo('solo');
    const error = apiErrors.encode(new ApiError('Forbidden', 'no services'));
    cluster.kernel.exchange.interceptors.push((call) =>
      (apiRequestOf(call)?.resource === 'services'
        ? { answer: { ok: false, error } } : undefined));
    await pod('a', IDLE);
    assert.match(await type('run for 5s', 'kubectl get pod a'), /Running/);
    assert.equal(await type(variables('a', '_HOST')), '');
  });

test('only a node with a Pod asks for Services', async () => {
  const { session: { cluster }, type, pod } = await typedTo('trio');
  await pod('a', `nodeName: node-2, ${IDLE}`);
  await type('run for 1m');
  assert.deepEqual([...cluster.entries()].flatMap((entry) =>
    (entry.kind === 'request' && entry.request.resource === 'services'
      && entry.request.verb === 'list' && entry.actor.startsWith('kubelet')
      ? entry.actor : [])), ['kubelet/node-2']);
});
