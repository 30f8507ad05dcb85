// Computes the user-visible cluster state of a run, and compares it between two
// runs.

export { apartIn, apartWith, differencesIn } from './compare-runs.ts';
export type { Divergence, Play, RunResult, Players } from './compare-runs.ts';
export { compare, valuesAt } from './compare.ts';
export type { Difference } from './compare.ts';
export { fewest } from './minimize-list.ts';
export { neededOf } from './minimize-scenario.ts';
export { otherAnswers, outcomeOf } from './outcome.ts';
export type { Outcome, Version } from './outcome.ts';
export { failureIn } from './failure-message.ts';
