// Tests the replica count that the autoscaler computes from a metric. The
// expected numbers are derived from upstream's replica_calculator.go, and agree
// with its tests.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { replicasFor } from
  '../../../../engine/control-plane/controller-manager/podautoscaler/index.ts';
import type { PodMetric, ReplicaQuery } from
  '../../../../engine/control-plane/controller-manager/podautoscaler/index.ts';

const NOW = Date.parse('2026-01-01T01:00:00Z');
const LONG_AGO = '2026-01-01T00:00:00Z';
const JUST_NOW = '2026-01-01T00:59:50Z';
const USUAL = { scaleDown: 0.1, scaleUp: 0.1 };

/** Builds a Pod and its metric from a string such as '500/1000 unready': CPU
 *  usage and request in millicores (`-` if missing), and an optional state. */
function podOf(text: string, index: number) {
  const [, used = '', request = '1000', state = ''] =
    /^(\d+|-)(?:\/(\d+|-))? ?(\w*)$/.exec(text)!;
  const name = `web-${index}`;
  const isUnready = ['unready', 'pending'].includes(state);
  const startedAt = state === 'hot' ? JUST_NOW : LONG_AGO;
  const pod = {
    metadata: { name, ...state === 'deleting' && {
      deletionTimestamp: JUST_NOW,
    } },
    spec: { containers: [{
      name: 'c',
      resources: request === '-' ? {} : { requests: { cpu: `${request}m` } },
    }] },
    status: {
      phase: { pending: 'Pending', failed: 'Failed' }[state] ?? 'Running',
      startTime: startedAt,
      conditions: [{
        type: 'Ready', status: isUnready ? 'False' : 'True',
        lastTransitionTime: startedAt,
      }],
    },
  } as unknown as v1.Pod;
  const metric: PodMetric = { at: NOW, windowMs: 60_000, value: Number(used) };
  return { pod, metric: used === '-' ? undefined : [name, metric] as const };
}

function ask(
  pods: readonly string[],
  target: ReplicaQuery['target'],
  replicas = pods.length,
  more: Partial<ReplicaQuery> = {},
) {
  const made = pods.map(podOf);
  return replicasFor({
    pods: made.map(({ pod }) => pod),
    metrics: new Map(made.flatMap(({ metric }) => (metric ? [metric] : []))),
    resource: 'cpu', replicas, target, tolerances: USUAL, now: NOW,
    initializationMs: 120_000, readinessDelayMs: 10_000, ...more,
  });
}

interface Case {
  readonly what: string;
  readonly pods: readonly string[];
  readonly target: number;
  /** The scale target's current replica count, if it differs from the number of
   *  Pods. */
  readonly now?: number;
  readonly replicas: number;
  readonly utilization: number;
}

const CASES: readonly Case[] = [
  { what: 'adds Pods where they use more than their target',
    pods: ['300', '500', '700'], target: 30, replicas: 5, utilization: 50 },
  { what: 'takes Pods away where they use less',
    pods: ['100', '300', '500', '250', '250'], target: 50,
    replicas: 3, utilization: 28 },
  { what: 'leaves a usage alone that is within the tolerance',
    pods: ['1010/900', '1030', '1020/1100'], target: 100,
    replicas: 3, utilization: 102 },
  { what: 'counts an unready Pod as idle on the way up',
    pods: ['300 unready', '500', '700'], target: 30,
    replicas: 4, utilization: 60 },
  { what: 'counts a Pod that just started as idle on the way up',
    pods: ['300 hot', '500', '700'], target: 30, replicas: 4, utilization: 60 },
  { what: 'does not turn round because of unready Pods',
    pods: ['400', '500 unready', '700 unready'], target: 30,
    replicas: 3, utilization: 40 },
  { what: 'adds none where unready Pods will soon help',
    pods: ['1000', '500 unready', '700 unready'], target: 30,
    replicas: 3, utilization: 100 },
  { what: 'leaves unready Pods out on the way down',
    pods: ['100', '300', '500', '250 unready', '250 unready'], target: 50,
    replicas: 2, utilization: 30 },
  { what: 'leaves Pods out that wait for a node',
    pods: ['100', '- pending', '- pending', '- pending', '- pending'],
    target: 50, replicas: 1, utilization: 10 },
  { what: 'knows nothing of Pods that failed or are being deleted',
    pods: ['500', '700', '- failed', '900 deleting'], target: 30, now: 2,
    replicas: 4, utilization: 60 },
  { what: 'does not take a failed Pod for a busy one',
    pods: ['100', '300', '- failed'], target: 50, now: 2,
    replicas: 1, utilization: 20 },
  { what: 'takes a Pod without metrics for busy on the way down',
    pods: ['400', '95', '-', '-'], target: 100, replicas: 3, utilization: 24 },
  { what: 'takes a Pod without metrics for idle on the way up',
    pods: ['1900', '-'], target: 100, replicas: 2, utilization: 190 },
  { what: 'stays where the others meet their target',
    pods: ['1000', '-'], target: 100, replicas: 2, utilization: 100 },
  { what: 'does not turn round because of a Pod without metrics',
    pods: ['100 unready', '450', '-'], target: 50,
    replicas: 3, utilization: 45 },
  { what: 'takes unready and missing Pods for idle on the way up',
    pods: ['100 unready', '2000', '-'], target: 50,
    replicas: 4, utilization: 200 },
  { what: 'leaves unready Pods out and takes missing ones for busy',
    pods: ['100 unready', '100', '100', '-'], target: 50,
    replicas: 3, utilization: 10 },
  { what: 'takes a missing Pod to be at a target of more than it requests',
    pods: ['100 unready', '100', '100/2000', '-/2000'], target: 300,
    replicas: 2, utilization: 6 },
];

for (const { what, pods, target, now, replicas, utilization } of CASES) {
  test(what, () => {
    const found = ask(pods, { utilization: target }, now);
    assert.ok(typeof found === 'object', String(found));
    assert.deepEqual([found.replicas, found.utilization],
      [replicas, utilization]);
  });
}

test('an amount for each Pod is a target, too', () => {
  const memory = { resource: 'memory' };
  assert.deepEqual(
    ask(['20000', '10000', '30000'], { value: 15_000 }, 3, memory),
    { replicas: 4, value: 20_000 });
  assert.deepEqual(
    ask(['20000', '21000', '21000'], { value: 20_000 }, 3, memory),
    { replicas: 3, value: 20_666 });
});

test('each way has a tolerance of its own', () => {
  const pods = ['550', '550', '550'];
  const by = (scaleUp: number) => ask(pods, { utilization: 50 }, 3, {
    tolerances: { scaleDown: 0.5, scaleUp },
  });
  assert.deepEqual([by(0.1), by(0.05)].map((found) =>
    (typeof found === 'object' ? found.replicas : found)), [3, 4]);
});

test('says why it cannot answer', () => {
  const target = { utilization: 50 };
  assert.equal(ask([], target),
    'no pods returned by selector while calculating replica count');
  assert.equal(ask(['500 unready'], target),
    'did not receive metrics for targeted pods (pods might be unready)');
  assert.equal(ask(['500/-'], target),
    'missing request for cpu in container c of Pod web-0');
  assert.equal(ask(['500'], target, 1, { container: 'd' }),
    'container d not found in Pod web-0');
});
