// Labels for the side-by-side view of the learner's run and the reference run.
// A label says that one run took a step at another time, or not at all. Shared
// by the site and the CLI.

import type { Millis } from '@clusterwright/engine';
import type { PairedStep } from './verdict.ts';

const NEAR_MS = 500;

type Side = 'yours' | 'reference';

/** Returns the label for one side of a row in the side-by-side view. If that
 *  side has the step, the label is a suffix such as ', at 76.2 s'. Otherwise,
 *  it is the text to show in place of the step. */
export function whenText(step: PairedStep, side: Side): string {
  const { at, isFirstWrong } = step;
  const other = side === 'yours' ? step.yoursAt : step.referenceAt;
  const time = other === undefined ? '' : secondsText(other, at);
  if (step[side] !== undefined) {
    // The learner's run and the reference run both have this step, so mention
    // its time only if the times differ noticeably.
    return Math.abs((other ?? at) - at) < NEAR_MS ? '' : `, at ${time}`;
  }
  if (side === 'yours' && isFirstWrong) {
    return time === '' ? 'nothing here'
      : `due by ${secondsText(at, other!)}, came at ${time}`;
  }
  return time === '' ? 'no entry' : `the same at ${time}`;
}

/** Formats a time precisely enough to tell it apart from `other`. */
function secondsText(at: Millis, other: Millis): string {
  const digits = Math.abs(at - other) < 1_000 ? 3 : 1;
  return `${(at / 1000).toFixed(digits)} s`;
}
