// What a kubelet does when its node runs out of memory or disk.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../../../../engine/index.ts';
import type * as v1 from '../../../../engine/machinery/api/v1.ts';
import {
  create, oneNode, podOf, podRunning, POLITE, trouble, written,
} from '../node-run.ts';

function small(extra: object = {}): Cluster {
  return oneNode({ nodes: [{ name: 'node-1', memory: '1Gi', ...extra }] });
}

function takes(cluster: Cluster, who: string, memory: string): void {
  cluster.tell('shim/node-1', { takes: who, memory });
}

function condition(cluster: Cluster, type: string): v1.NodeCondition {
  const node = cluster.object<v1.Node>('nodes', 'node-1')!;
  return node.status!.conditions!.find((each) => each.type === type)!;
}

test('a node short of memory ends the Pod that took most beyond its request',
  () => {
    const cluster = small();
    const resources = { requests: { memory: '600Mi' } };
    create(cluster, podRunning('fair', POLITE, { resources }));
    create(cluster, podRunning('greedy', POLITE));
    create(cluster, podRunning('modest', POLITE));
    cluster.run(5_000);
    takes(cluster, 'fair/main', '600Mi');
    takes(cluster, 'modest/main', '20Mi');
    takes(cluster, 'greedy/main', '450Mi');
    cluster.run(25_000);
    const { phase, reason, message, conditions }
      = podOf(cluster, 'greedy')!.status!;
    assert.deepEqual([phase, reason], ['Failed', 'Evicted']);
    assert.equal(message, 'The node was low on resource: memory. Threshold '
      + 'quantity: 100Mi, available: 54Mi. Container main was using 450Mi, '
      + 'request is 0, has larger consumption of memory. ');
    assert.equal(conditions!.find(({ type }) => type === 'DisruptionTarget')
      ?.reason, 'TerminationByKubelet');
    for (const name of ['fair', 'modest']) {
      assert.equal(podOf(cluster, name)?.status?.phase, 'Running');
    }
    assert.ok(written(cluster).includes(
      'EvictionThresholdMet: Attempting to reclaim memory'));
    assert.ok(written(cluster).includes(`Evicted: ${message}`));
    assert.deepEqual(trouble(cluster), []);
  });

test('the pressure is told for five minutes more, and keeps some Pods away',
  () => {
    const cluster = small();
    create(cluster, podRunning('greedy', POLITE));
    cluster.run(5_000);
    takes(cluster, 'greedy/main', '1050Mi');
    cluster.run(40_000);
    assert.equal(condition(cluster, 'MemoryPressure').status, 'True');
    const node = cluster.object<v1.Node>('nodes', 'node-1')!;
    assert.deepEqual(node.spec.taints?.map(({ key }) => key),
      ['node.kubernetes.io/memory-pressure']);
    create(cluster, podRunning('late', POLITE, {}, { nodeName: 'node-1' }));
    const resources = { requests: { memory: '10Mi' } };
    create(cluster, podRunning('booked', POLITE, { resources },
      { nodeName: 'node-1' }));
    cluster.run(5_000);
    const { reason, message } = podOf(cluster, 'late')!.status!;
    assert.deepEqual([reason, message], ['Evicted',
      'Pod was rejected: The node had condition: [MemoryPressure]. ']);
    assert.equal(podOf(cluster, 'booked')?.status?.phase, 'Running');
    cluster.run(300_000);
    assert.equal(condition(cluster, 'MemoryPressure').status, 'False');
    assert.deepEqual(trouble(cluster), []);
  });

test('a container that wants more than its limit is killed', () => {
  const cluster = small();
  const resources = { limits: { memory: '100Mi' } };
  create(cluster, podRunning('p', POLITE, { resources }));
  cluster.run(5_000);
  takes(cluster, 'p/main', '99Mi');
  cluster.run(5_000);
  const now = () => podOf(cluster, 'p')!.status!.containerStatuses![0]!;
  assert.equal(now().restartCount, 0);
  takes(cluster, 'p/main', '101Mi');
  cluster.run(5_000);
  const { exitCode, reason } = now().lastState!.terminated!;
  assert.deepEqual([exitCode, reason], [137, 'OOMKilled']);
});

test('a full disk costs unused images first, and Pods only after them', () => {
  const cluster = small({ disk: '1Gi', images: ['old/app:1'] });
  cluster.tell('registry', { image: 'big/app:1', sizeBytes: 500_000_000 });
  create(cluster, podRunning('p', POLITE));
  create(cluster, podRunning('big', POLITE, {
    image: 'big/app:1', command: undefined,
  }));
  // Wait, because image garbage collection skips images younger than two
  // minutes.
  cluster.run(150_000);
  const images = () => cluster.object<v1.Node>('nodes', 'node-1')!
    .status!.images!.flatMap(({ names }) => names ?? []).join(' ');
  assert.match(images(), /old\/app/);
  cluster.tell('shim/node-1', { takes: 'p/main', storage: '385Mi' });
  cluster.run(30_000);
  assert.doesNotMatch(images(), /old\/app/);
  assert.match(images(), /big\/app/);
  assert.equal(podOf(cluster, 'p')?.status?.phase, 'Running');
  cluster.tell('shim/node-1', { takes: 'p/main', storage: '450Mi' });
  cluster.run(30_000);
  assert.equal(podOf(cluster, 'p')?.status?.reason, 'Evicted');
  assert.match(podOf(cluster, 'p')!.status!.message!, new RegExp('^The node '
    + 'was low on resource: ephemeral-storage. Threshold quantity: '));
  assert.equal(condition(cluster, 'DiskPressure').status, 'True');
  assert.deepEqual(trouble(cluster), []);
});
