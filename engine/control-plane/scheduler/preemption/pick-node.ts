// Picks the node on which preemption does the least harm.
// Upstream: pickOneNodeForPreemption of pkg/scheduler/framework/preemption.

import { startOf } from './victims.ts';
import type { Candidate } from './victims.ts';

/** An offset that makes any priority non-negative. */
const MORE_THAN_ANY = 0x8000_0000;

// #region rules
/** The criteria, in order. The lowest value wins, and each later rule only
 *  breaks ties. */
const RULES: readonly ((candidate: Candidate) => number)[] = [
  ({ violations }) => violations,
  ({ victims }) => victims[0]!.priority,
  // Priorities can be negative. The offset ensures that an extra victim never
  // lowers the sum.
  ({ victims }) => victims.reduce((sum, { priority }) =>
    sum + priority + MORE_THAN_ANY, 0),
  ({ victims }) => victims.length,
  // Prefer the victims that started most recently, because they have less work
  // to lose.
  ({ victims }) => -Math.min(...victims
    .filter(({ priority }) => priority === victims[0]!.priority).map(startOf)),
];
// #endregion rules

export function leastHarm(
  candidates: readonly Candidate[],
): Candidate | undefined {
  let left = candidates;
  for (const rule of RULES) {
    const least = Math.min(...left.map(rule));
    left = left.filter((each) => rule(each) === least);
  }
  return left[0];
}
