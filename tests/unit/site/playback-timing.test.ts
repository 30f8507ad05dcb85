// Tests where playback stops and how long it pauses between steps.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Stop } from '../../../engine/timeline/drawing/time.ts';
import type { PlayerData } from '../../../site/widgets/player/data.ts';
import { endsAt, pauseMs }
  from '../../../site/widgets/player/playback-timing.ts';

const STOPS = [0, 100, 60_000].map((at, index) => (
  { at, event: { index } } as unknown as Stop));

function ends(marks: Partial<PlayerData>): (number | undefined)[] {
  return STOPS.map((_, step) => (
    endsAt(marks as PlayerData, STOPS, step)?.at));
}

test('play ends at the last step, and before at the first wrong one', () => {
  assert.deepEqual(ends({}), [undefined, undefined, 60_000]);
  assert.deepEqual(ends({ firstWrong: 1 }), [undefined, 100, 60_000]);
});

test('where people ask, one sees how they fare after the last step', () => {
  const strips = { from: 0, to: 80_000, clients: [] };
  const data = { to: 80_000, traffic: { strips, inFold: [] } };
  assert.deepEqual(ends(data), [undefined, undefined, 80_000]);
  assert.deepEqual(endsAt(data as unknown as PlayerData, STOPS, 2),
    { at: 80_000, ms: 5_000 });
});

test('what never came has no step: play ends when it was due', () => {
  assert.deepEqual(ends({ wrongAt: 5_000 }), [undefined, 5_000, 60_000]);
  assert.deepEqual(ends({ wrongAt: 70_000 }), [undefined, undefined, 70_000]);
});

test('silence lasts longer where people ask', () => {
  assert.equal(pauseMs(STOPS, 0, '2', true), 500);
  assert.equal(pauseMs(STOPS, 1, '1', false), 1_000);
  assert.equal(pauseMs(STOPS, 1, '1', true), 8_000);
  assert.equal(pauseMs(STOPS, 1, 'time', true), 2_000);
});
