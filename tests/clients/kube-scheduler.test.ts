// Runs a real kube-scheduler against the simulated API server.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { startServer } from '../../cli/cluster/server.ts';
import type { List, v1 } from '../../engine/index.ts';
import { ask, until } from '../harness/https-client.ts';

const skip = spawnSync('kube-scheduler', ['--version']).status !== 0
  && 'There is no kube-scheduler on the path.';
const PODS = '/api/v1/namespaces/default/pods';

test('an upstream kube-scheduler places the Pods', { skip }, async (t) => {
  const server = await startServer({ speed: 5, without: ['kube-scheduler'] });
  t.after(() => server.stop());
  const ports = [{ containerPort: 80, hostPort: 80 }];
  const containers = [
    { name: 'web', image: 'nginx:1.27', ports },
  ];
  for (const name of ['a', 'b', 'c', 'd']) {
    await until(async () => (await ask(server, PODS,
      { body: { metadata: { name }, spec: { containers } } })).code === 201,
    t.signal);
  }
  const pods = async (): Promise<readonly v1.Pod[]> =>
    (await ask<List<v1.Pod>>(server, PODS)).json.items;
  assert.ok((await pods()).every(({ spec }) => spec.nodeName === undefined));

  // Port 0 disables the scheduler's own HTTPS server. The lease duration is
  // long, because on a busy test machine the Lease could expire, which makes
  // the scheduler exit.
  const scheduler = spawn('kube-scheduler', [
    `--kubeconfig=${server.kubeconfig}`, '--secure-port=0',
    '--leader-elect-lease-duration=5m', '--leader-elect-renew-deadline=4m',
  ], { stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(scheduler, 'close');
  t.after(() => {
    scheduler.kill('SIGKILL');
    return closed;
  });
  let log = '';
  scheduler.stderr.on('data', (bytes: Buffer) => { log += bytes.toString(); });

  const states = await until(async () => {
    assert.equal(scheduler.exitCode, null, log);
    assert.doesNotMatch(log, /Failed to watch/);
    const told = (await pods()).map(({ spec, status }) => (
      status.phase === 'Running' ? spec.nodeName : status.conditions?.find(
        ({ message }) => message?.includes('3 node(s) didn\'t have free ports'),
      )?.reason));
    return told.every(Boolean) ? told.sort() : undefined;
  }, t.signal);
  assert.deepEqual(states, ['Unschedulable', 'node-1', 'node-2', 'node-3']);
  await until(async () => (await ask(server, '/api/v1/events?fieldSelector='
    + 'reason=Scheduled')).json.items.length === 3, t.signal);
});
