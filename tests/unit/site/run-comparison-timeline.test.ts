// Tests the swimlane diagrams that compare a learner's run with the reference
// run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PairedStep } from '../../../grader/verdict/verdict.ts';
import { sideLanes } from '../../../site/workbench/run-comparison-timeline.ts';

const OWN = 'node-lifecycle-controller';
const UNKNOWN = 'updated status node/node-1 DiskPressure=Unknown Ready=Unknown';

function yoursOnly(
  at: number, text: string, actor = OWN, kind: PairedStep['kind'] = 'stored',
): PairedStep {
  const yours = `${actor} ${text}`;
  return { at, actor, yours, isEqual: false, isFirstWrong: false, kind };
}

/** Builds a step that occurs in both runs. */
function both(
  at: number, actor: string, text: string, kind?: PairedStep['kind'],
): PairedStep {
  const step = yoursOnly(at, text, actor, kind);
  return { ...step, reference: step.yours!, isEqual: true };
}

const STEPS: readonly PairedStep[] = [
  both(56, 'kubelet/node-1', 'patched status pod/web-1 Ready=True'),
  both(5_000, 'world', 'skew node-1', 'fault'),
  both(5_000, 'world', 'skew node-3', 'fault'),
  { ...yoursOnly(6_071, UNKNOWN), isFirstWrong: true },
  yoursOnly(6_072, 'patched node/node-1 +taint unreachable:NoSchedule'),
];

test('the picture begins with what was done to the cluster', () => {
  const { events, lanes } = sideLanes(STEPS, 'yours', OWN);
  assert.deepEqual(events.slice(0, 2).map(({ kind, actor }) => [kind, actor]), [
    ['fault', 'node-1'], ['fault', 'node-3'],
  ]);
  for (const { actor } of events) {
    assert.ok(lanes.some((lane) => lane.actor === actor), actor);
  }
});

test('an arrow says in a word what its write said', () => {
  const own = sideLanes(STEPS, 'yours', OWN).events
    .filter(({ isYours }) => isYours);
  assert.deepEqual(own.map(({ label }) => label), ['Unknown', 'taint']);
});

test('the object that went wrong shows its state in each run', () => {
  const [yours, reference] = (['yours', 'reference'] as const).map((side) => (
    sideLanes(STEPS, side, OWN).bars
  ));
  assert.equal(yours?.[0]?.object, 'node/node-1');
  assert.deepEqual(yours[0].spans.map(({ fill }) => fill), [
    'plain', 'node-unknown',
  ]);
  assert.deepEqual(reference?.[0]?.spans.map(({ fill }) => fill), ['plain']);
});

test('a Pod that one run deletes is not drawn as Ready there', () => {
  const deleted = 'asked to delete pod/web-1 terminating';
  const steps: readonly PairedStep[] = [
    ...STEPS.slice(0, 3),
    {
      at: 9_000, actor: OWN, reference: `${OWN} ${deleted}`, isEqual: false,
      isFirstWrong: true, kind: 'stored',
    },
    both(9_500, 'kubelet/node-1', 'patched status pod/web-1 Ready=False'),
    both(9_900, 'kubelet/node-1', 'deleted pod/web-1'),
    yoursOnly(10_500, 'created pod/other'),
  ];
  const [yours, reference] = (['yours', 'reference'] as const).map((side) => (
    sideLanes(steps, side, OWN).bars[0]?.spans.map(({ from, to, label }) => (
      [from, to, label]))
  ));
  assert.deepEqual(yours, [
    [4_999, 9_500, 'Ready'], [9_500, 9_900, 'not Ready'],
  ]);
  assert.deepEqual(reference, [
    [4_999, 9_000, 'Ready'], [9_000, 9_900, 'Terminating'],
  ]);
});

test('the ruler has the times of the run', () => {
  assert.equal(sideLanes(STEPS, 'yours', OWN).zero, 0);
});

test('a request and the write that it came to are one arrow', () => {
  const steps: readonly PairedStep[] = [
    { ...yoursOnly(9_000, 'create pod/web 201', OWN, 'request'),
      isFirstWrong: true },
    both(9_002, OWN, 'created pod/web phase=Pending'),
  ];
  const [yours, reference] = (['yours', 'reference'] as const).map((side) => (
    sideLanes(steps, side, OWN).events.map(({ kind, t }) => [kind, t])
  ));
  assert.deepEqual(yours, [['request', 8_999]]);
  assert.deepEqual(reference, [['request', 9_001]]);
});
