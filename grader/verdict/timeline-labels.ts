// What a row of both timelines says where a run has nothing at its time: that
// nothing came, or when it did. Page and terminal say the same.

import type { Millis } from '@clusterwright/engine';
import type { PairedStep } from './verdict.ts';

const NEAR_MS = 500;

type Side = 'yours' | 'reference';

/** Behind the step, if this run has it: ', at 76.2 s'. Else instead of it. */
export function whenText(step: PairedStep, side: Side): string {
  const { at, isFirstWrong } = step;
  const other = side === 'yours' ? step.yoursAt : step.referenceAt;
  const time = other === undefined ? '' : secondsText(other, at);
  if (step[side] !== undefined) {
    // Beside the other's text a moment sooner or later says nothing.
    return Math.abs((other ?? at) - at) < NEAR_MS ? '' : `, at ${time}`;
  }
  if (side === 'yours' && isFirstWrong) {
    return time === '' ? 'nothing here'
      : `due by ${secondsText(at, other!)}, came at ${time}`;
  }
  return time === '' ? 'no entry' : `the same at ${time}`;
}

/** As exact as it must be to differ from the other time. */
function secondsText(at: Millis, other: Millis): string {
  const digits = Math.abs(at - other) < 1_000 ? 3 : 1;
  return `${(at / 1000).toFixed(digits)} s`;
}
