// The initial cluster of all generated workload scenarios.

import fc from 'fast-check';

/** The wall clock time at t = 0. It is chosen so that a new minute begins while
 *  the generated commands are running, which triggers CronJobs. */
export const EPOCH = '2026-12-01T00:00:40Z';

export const NODES = ['node-1', 'node-2', 'node-3'] as const;

/** Returns the arguments of the `cluster` command that starts each generated
 *  scenario: three nodes, a random seed and a fixed start time. */
export function fixtureOf(seed: number): string {
  return `trio seed=${seed} epoch=${EPOCH}`;
}

export const fixtures = fc.integer({ min: 1, max: 99 }).map(fixtureOf);
