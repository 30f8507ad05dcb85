// Tests per-container restartPolicy and restartPolicyRules.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  create, oneNode, podOf, processes, trouble,
} from '../node-run.ts';

function manifest(containers: readonly object[], spec: object = {}): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' },
    spec: {
      restartPolicy: 'Never', ...spec,
      containers: containers.map((each) =>
        ({ image: 'busybox:1.36', ...each })),
    },
  });
}

const sh = (script: string) => ({ command: ['sh', '-c', script] });

test('a container that a rule restarts keeps its Pod from failing', () => {
  const cluster = oneNode();
  const restartPolicyRules = [
    { action: 'Restart', exitCodes: { operator: 'In', values: [42] } },
  ];
  create(cluster, manifest([
    { name: 'a', ...sh('sleep 30'), restartPolicy: 'Never' },
    { name: 'b', ...sh('exit 42'), restartPolicy: 'Never', restartPolicyRules },
  ]));
  cluster.run(20_000);
  const statuses = () => podOf(cluster, 'p')!.status!.containerStatuses!;
  assert.equal(podOf(cluster, 'p')!.status!.phase, 'Running');
  assert.ok(statuses()[1]!.restartCount >= 2);
  cluster.run(40_000);
  assert.equal(statuses()[0]!.restartCount, 0);
  assert.equal(podOf(cluster, 'p')!.status!.phase, 'Running');
  assert.deepEqual(trouble(cluster), []);
});

test('a Pod is over when none of its containers may run again', () => {
  const cluster = oneNode();
  create(cluster, manifest([
    { name: 'a', ...sh('sleep 2; exit 3'), restartPolicy: 'Never' },
    { name: 'b', ...sh('sleep 1'), restartPolicy: 'OnFailure' },
  ], { restartPolicy: 'Always' }));
  cluster.run(20_000);
  assert.equal(podOf(cluster, 'p')!.status!.phase, 'Failed');
});

test('a rule can restart all containers, init containers first', () => {
  const cluster = oneNode();
  const rule = {
    action: 'RestartAllContainers',
    exitCodes: { operator: 'In', values: [42] },
  };
  const initContainers = [
    { name: 'setup', image: 'busybox:1.36', ...sh('exit 0') },
  ];
  create(cluster, manifest([
    { name: 'main', ...sh('sleep 3600') },
    {
      name: 'watch', ...sh('sleep 10; exit 42'), restartPolicy: 'Never',
      restartPolicyRules: [rule],
    },
  ], { initContainers }));
  cluster.run(9_000);
  const now = () => podOf(cluster, 'p')!.status!;
  const restarting = () => now().conditions!
    .find(({ type }) => type === 'AllContainersRestarting')!;
  assert.equal(restarting().status, 'False');
  cluster.run(10_000);
  const all = [...now().initContainerStatuses!, ...now().containerStatuses!];
  assert.deepEqual(all.map(({ name, restartCount }) => [name, restartCount]),
    [['setup', 1], ['main', 1], ['watch', 1]]);
  const [main] = now().containerStatuses!;
  assert.ok(main!.state!.running);
  assert.deepEqual(main!.lastState!.terminated, {
    exitCode: 137, reason: 'RestartingAllContainers',
    message: 'The container is removed because RestartAllContainers in place',
    startedAt: null, finishedAt: null,
  });
  assert.deepEqual([now().phase, restarting().status], ['Running', 'False']);
  const started = processes(cluster).filter((line) => line.endsWith('started'));
  assert.deepEqual(started, ['setup', 'main', 'watch', 'setup', 'main',
    'watch'].map((name) => `${name} started`));
  assert.deepEqual(trouble(cluster), []);
});
