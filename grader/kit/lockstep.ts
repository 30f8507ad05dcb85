// Runs test cases that take virtual time, such as a scripted API server that
// sends one event after another to the learner's informer.

import type { ComponentContext, Millis } from '../../engine/realm.ts';

export interface TimedCase {
  /** Starts the learner's code. */
  begin(now: Millis): void;
  /** Performs the test case's next scripted step. Returns false once the case
   *  is over. */
  advance(now: Millis): boolean;
}

/** Runs timed test cases, advancing each once per virtual millisecond, so that
 *  the learner's code has reacted to one step before the next arrives. The
 *  first case runs alone and the rest run together. If a suite repeats its
 *  first case as the second, a different result reveals state kept outside the
 *  learner's function. */
export async function runInLockstep(
  all: readonly TimedCase[], { clock }: Pick<ComponentContext, 'clock'>,
): Promise<void> {
  for (const group of [all.slice(0, 1), all.slice(1)]) {
    for (const each of group) each.begin(clock.now());
    let running = group;
    while (running.length > 0) {
      await clock.sleep(1);
      running = running.filter((each) => each.advance(clock.now()));
    }
  }
}
