// The earlier stages as this stage hands them out. The scheduling loop comes
// from the contract, which keeps the learner's file short.

import type { ComponentContext } from '#engine';
import { filter, scores } from '../scheduler-score/solution.ts';
import { runLoop } from './contract.ts';

// ---- stage three: the loop ----

export function run(ctx: ComponentContext): Promise<void> {
  return runLoop(ctx, { filter, scores });
}

export * from '../scheduler-score/solution.ts';
