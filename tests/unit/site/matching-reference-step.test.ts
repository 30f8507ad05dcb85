// Tests which step of the reference run is shown next to each step of a
// learner's run.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { besideStep }
  from '../../../site/widgets/player/matching-reference-step.ts';
import type { FigureData } from '../../../site/widgets/figure/figure-data.ts';
import type { PlayerData } from '../../../site/widgets/player/data.ts';
import { wrongAt } from '../../../site/widgets/player/stage.ts';

const OURS = {
  steps: [
    { t: 1_000, who: 'kubectl', travel: 'writes' },
    { t: 1_004, who: 'keep-one', travel: 'hears' },
    { t: 1_005, who: 'keep-one', travel: 'writes' },
    { t: 1_200, who: 'kube-scheduler', travel: 'writes' },
  ],
} as unknown as FigureData;

function runOf(
  times: readonly number[], wrong: Partial<PlayerData>,
): PlayerData {
  return {
    from: 0, to: 2_000, figure: { yours: 'keep-one' },
    events: times.map((t, index) => ({ index, t, arrives: t })), ...wrong,
  } as unknown as PlayerData;
}

test('a missing step is answered with the deed that should have come', () => {
  const run = runOf([1_000, 1_004], { wrongAt: 1_004 });
  assert.equal(wrongAt(run, 1), 'missing');
  assert.equal(wrongAt(run, 0), undefined);
  assert.equal(besideStep(run, OURS, 1), 2);
});

test('a wrong step is answered with what we did at its place', () => {
  const run = runOf([1_000, 1_004, 1_100], { firstWrong: 2 });
  assert.equal(wrongAt(run, 2), 'step');
  assert.equal(besideStep(run, OURS, 2), 2);
});

test('elsewhere both runs stand at the same moment', () => {
  const run = runOf([1_000, 1_300], { firstWrong: 0 });
  assert.equal(besideStep(run, OURS, 1), 3);
});
