// The ready-made code for the earlier scheduler stages, which the learner gets
// with this stage. The scheduling loop is imported from contract.ts to keep the
// learner's file short.

import type { ComponentContext } from '#engine';
import { filter, scores } from '../scheduler-score/solution.ts';
import { runLoop } from './contract.ts';

// ---- stage three: the loop ----

export function run(ctx: ComponentContext): Promise<void> {
  return runLoop(ctx, { filter, scores });
}

export * from '../scheduler-score/solution.ts';
