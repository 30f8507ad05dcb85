// By when a Pod that was asked to go has to be where, if its kubelet may have
// begun anew or got an error meanwhile.

import type { Millis } from '#engine';
import { dueBy, postponed } from '#kit';
import type { Run } from '#kit';
import { processesOf, stepsOf } from './journal.ts';
import type { Leaving } from './journal.ts';

/** What every container is given, even at the last moment. */
export const LEAST_MS: Millis = 2_000;
/** From one step to the next. */
export const STEP_MS: Millis = 4_000;
/** Until a kubelet that was started again has looked around. */
const BEGIN_MS: Millis = 4_000;
/** Until it is called again after an error. */
const AGAIN_MS: Millis = 15_000;

/** A kubelet that began anew before `until`, or whose step failed, may give the
 *  whole grace once more, as a real one does, or what is left of it. */
export function lastDeadline(
  run: Run, leaving: Leaving, until: Millis,
): Millis {
  const { at, deadline } = leaving;
  const anew = [
    ...run.begins.map((begin) => ({ begin, ms: BEGIN_MS })),
    ...failuresOf(run, leaving).map((begin) => ({ begin, ms: AGAIN_MS })),
  ].filter(({ begin }) => begin > at && begin < until);
  return Math.max(deadline, ...anew.map(({ begin, ms }) =>
    begin + ms + Math.max(deadline - at, LEAST_MS)));
}

/** When the runtime refused a step, or was gone before it answered. */
export function failuresOf(run: Run, leaving: Leaving): readonly Millis[] {
  return stepsOf(run, leaving).filter(({ result }) => result === 'error')
    .map(({ at }) => at / 1000);
}

/** The object goes soon after the last container. */
export function goneBy(run: Run, leaving: Leaving): Millis {
  const { at } = leaving;
  const last = Math.max(at,
    ...processesOf(run, leaving).map((each) => each.at / 1000),
    ...failuresOf(run, leaving).map((each) => each + AGAIN_MS));
  // Statuses are written one after the other, so one that is lost holds up
  // those of other Pods.
  const requests = run.of('request').filter(({ actor, request }) =>
    actor === run.actor && request.resource === 'pods');
  return postponed(run, dueBy(run, last, 2 * STEP_MS), {
    since: at, ms: AGAIN_MS + 2 * STEP_MS, requests,
  }).latest;
}
