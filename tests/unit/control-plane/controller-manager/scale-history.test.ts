// Tests how the autoscaler stabilizes and rate-limits a desired replica count.
// The numbers follow from horizontal.go and the defaults of autoscaling/v2.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ScaleHistory } from
  '../../../../engine/control-plane/controller-manager/podautoscaler/index.ts';
import type { ScaleRequest } from
  '../../../../engine/control-plane/controller-manager/podautoscaler/index.ts';

type Behavior = NonNullable<ScaleRequest['behavior']>;

const UP = {
  stabilizationWindowSeconds: 0, selectPolicy: 'Max', policies: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
};
const DOWN = {
  stabilizationWindowSeconds: 0, selectPolicy: 'Max',
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
};

/** Feeds in desired replica counts, 15 s apart. Returns the resulting count
 *  after each one, with a reason wherever the result differs from the desired
 *  count. */
function play(
  first: number,
  wishes: readonly number[],
  behavior?: Behavior,
  max = 100,
): string {
  const history = new ScaleHistory(0, first);
  let current = first;
  return wishes.map((desired, index) => {
    const now = (index + 1) * 15_010;
    const { replicas, able, limited } = history.judge({
      now, current, desired, behavior, min: 1, max, downWindowMs: 300_000,
    });
    history.scaled(now, replicas - current, behavior);
    current = replicas;
    const why = [
      able.reason === 'ReadyForNewScale' ? '' : able.reason,
      limited.isLimited ? limited.reason : '',
    ].join('');
    return `${replicas} ${why}`.trim();
  }).join(', ');
}

test('without a behavior Pods are at most doubled, or 4, at once', () => {
  assert.equal(play(1, [30, 30, 30, 30]),
    '4 ScaleUpLimit, 8 ScaleUpLimit, 16 ScaleUpLimit, 30');
  assert.equal(play(3, [9], undefined, 5), '5 TooManyReplicas');
  assert.equal(play(3, [0, 0], undefined), '3 ScaleDownStabilized, '
    + '3 ScaleDownStabilized');
});

test('without a behavior Pods go once nobody wanted them for 5 minutes', () => {
  const all = play(8, [8, ...Array.from({ length: 21 }, () => 2)]).split(', ');
  assert.equal(all[19], '8 ScaleDownStabilized');
  assert.equal(all[20], '2');
});

test('policies count what came and went in their time', () => {
  assert.equal(play(3, [30, 30], { scaleUp: UP, scaleDown: DOWN }),
    '7 ScaleUpLimit, 14 ScaleUpLimit');
  const slow = { ...UP, policies: [
    { type: 'Pods', value: 2, periodSeconds: 60 },
  ] };
  assert.equal(play(3, [9, 9, 9, 9, 9], { scaleUp: slow, scaleDown: DOWN }),
    '5 ScaleUpLimit, 5 ScaleUpLimit, 5 ScaleUpLimit, 5 ScaleUpLimit, '
    + '7 ScaleUpLimit');
});

test('a policy lets half of the Pods go, not all', () => {
  const half = { ...DOWN, policies: [
    { type: 'Percent', value: 50, periodSeconds: 15 },
  ] };
  assert.equal(play(8, [3, 3], { scaleUp: UP, scaleDown: half }),
    '4 ScaleDownLimit, 3');
});

test('the smallest change counts with Min, and none with Disabled', () => {
  const least = { ...UP, selectPolicy: 'Min' };
  assert.equal(play(2, [9], { scaleUp: least, scaleDown: DOWN }),
    '4 ScaleUpLimit');
  const never = { ...DOWN, selectPolicy: 'Disabled' };
  assert.equal(play(5, [1], { scaleUp: UP, scaleDown: never }),
    '5 ScaleDownLimit');
});

test('scaling up uses the lowest recommendation in its window', () => {
  const patient = { ...UP, stabilizationWindowSeconds: 30 };
  assert.equal(play(2, [4, 4, 4], { scaleUp: patient, scaleDown: DOWN }),
    '2 ScaleUpStabilized, 4, 4');
});
