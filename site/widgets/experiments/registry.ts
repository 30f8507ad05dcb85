// The experiments that lessons can show. This file imports the engine, so only
// the build and tests may use it.
import type { Experiment, ExperimentName } from './experiment.ts';
import { gap } from './watch-gap/steps.ts';
import { sale } from './vm-loss/steps.ts';
import { storm } from './workqueue-burst/steps.ts';
import { turnstiles } from './lost-update/steps.ts';

export const EXPERIMENTS: Readonly<Record<ExperimentName, () => Experiment>> = {
  turnstiles, gap, storm, sale,
};
