// Tests activeDeadlineSeconds, probe grace periods, and which state a container
// keeps across restarts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  create, DEAF, oneNode, podOf, podRunning, POLITE, processes, trouble,
  written,
} from '../node-run.ts';

test('a Pod past its active deadline fails and says why', () => {
  const cluster = oneNode();
  const spec = { activeDeadlineSeconds: 20 };
  create(cluster, podRunning('p', POLITE, {}, spec));
  cluster.run(18_000);
  assert.equal(podOf(cluster, 'p')?.status?.phase, 'Running');
  cluster.run(10_000);
  const { phase, reason, message } = podOf(cluster, 'p')!.status!;
  assert.deepEqual([phase, reason, message], ['Failed', 'DeadlineExceeded',
    'Pod was active on the node longer than the specified deadline']);
  assert.deepEqual(processes(cluster).at(-1), 'main exited 0');
  assert.ok(written(cluster).includes('DeadlineExceeded: Pod was active on '
    + 'the node longer than the specified deadline'));
  cluster.run(600_000);
  assert.equal(podOf(cluster, 'p')?.status?.reason, 'DeadlineExceeded');
  assert.deepEqual(trouble(cluster), []);
});

test('a Pod that did its work before its deadline has succeeded', () => {
  const cluster = oneNode();
  const spec = { activeDeadlineSeconds: 20, restartPolicy: 'Never' };
  create(cluster, podRunning('p', 'sleep 2', {}, spec));
  cluster.run(60_000);
  const { phase, reason } = podOf(cluster, 'p')!.status!;
  assert.deepEqual([phase, reason], ['Succeeded', undefined]);
});

test('another image ends the wait of a container that kept crashing', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', 'sleep 1; exit 1'));
  cluster.run(120_000);
  const now = () => podOf(cluster, 'p')!.status!.containerStatuses![0]!;
  const { restartCount } = now();
  cluster.run(10_000);
  assert.equal(now().restartCount, restartCount);
  cluster.kubectl(['set', 'image', 'pod/p', 'main=busybox:1.37']);
  cluster.run(3_000);
  assert.equal(now().restartCount, restartCount + 1);
});

test('a failed startup probe has a grace period of its own', () => {
  const cluster = oneNode();
  const startupProbe = {
    exec: { command: ['false'] }, periodSeconds: 2, failureThreshold: 2,
    terminationGracePeriodSeconds: 3,
  };
  const spec = { terminationGracePeriodSeconds: 20 };
  create(cluster, podRunning('p', DEAF, { startupProbe }, spec));
  cluster.run(12_000);
  assert.deepEqual(processes(cluster).slice(0, 4), [
    'main started', 'main signalled SIGTERM', 'main signalled SIGKILL',
    'main exited 137',
  ]);
});

test('readiness counts on over a restart', () => {
  const cluster = oneNode();
  const readinessProbe = {
    exec: { command: ['true'] }, periodSeconds: 10, successThreshold: 3,
  };
  create(cluster, podRunning('p', POLITE, { readinessProbe }));
  cluster.run(60_000);
  const now = () => podOf(cluster, 'p')!.status!.containerStatuses![0]!;
  assert.equal(now().ready, true);
  cluster.tell('shim/node-1', { exit: 'p/main', code: 1 });
  cluster.run(4_000);
  assert.deepEqual([now().restartCount, now().ready], [1, true]);
});
