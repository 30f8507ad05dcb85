// Computes the user-visible outcome of a run, and compares two outcomes.

export { apartIn, apartWith, differencesIn } from './beside.ts';
export type { Divergence, Play, RunResult, Players } from './beside.ts';
export { compare, valuesAt } from './compare.ts';
export type { Difference } from './compare.ts';
export { fewest } from './fewest.ts';
export { neededOf } from './needed.ts';
export { otherAnswers, outcomeOf } from './outcome.ts';
export type { Outcome, Version } from './outcome.ts';
export { failureIn } from './words.ts';
