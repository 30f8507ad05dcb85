// The experiments that lessons can show. This file imports the engine, so only
// the build and tests may use it.
import type { Experiment, ExperimentName } from './experiment.ts';
import { gap } from './gap/story.ts';
import { sale } from './sale/story.ts';
import { storm } from './storm/story.ts';
import { turnstiles } from './turnstiles/story.ts';

export const EXPERIMENTS: Readonly<Record<ExperimentName, () => Experiment>> = {
  turnstiles, gap, storm, sale,
};
