// Tests the order in which a ReplicaSet deletes surplus Pods.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inOrderOfDeletion } from
  '../../../../../engine/control-plane/controller-manager/replicaset/pod-ranking.ts';
import type * as v1 from '../../../../../engine/machinery/api/v1.ts';

const NOW = Date.parse('2026-01-01T01:00:00Z');

/** Builds a Pod on its own node that was created and became ready `age` seconds
 *  ago. */
function pod(uid: string, age: number): v1.Pod {
  const time = new Date(NOW - age * 1_000).toISOString()
    .replace('.000Z', 'Z');
  return {
    metadata: { name: uid, uid, creationTimestamp: time },
    spec: { nodeName: `node-${uid}`, containers: [] },
    status: {
      phase: 'Running',
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: time }],
    },
  } as unknown as v1.Pod;
}

function order(pods: readonly v1.Pod[], crowd = new Map<string, number>()) {
  return inOrderOfDeletion(pods, crowd, NOW).map(({ metadata }) =>
    metadata.uid).join('');
}

test('the younger Pod goes first if the other is far older', () => {
  assert.equal(order([pod('a', 600), pod('b', 60)]), 'ba');
  assert.equal(order([pod('b', 600), pod('a', 60)]), 'ab');
});

test('of Pods of about one age chance decides, not the youngest', () => {
  assert.equal(order([pod('a', 600), pod('b', 590)]), 'ab');
  assert.equal(order([pod('b', 600), pod('a', 590)]), 'ab');
});

test('where more Pods of the workload are, one goes first', () => {
  const crowd = new Map([['node-a', 1], ['node-b', 2]]);
  assert.equal(order([pod('a', 60), pod('b', 600)], crowd), 'ba');
});
