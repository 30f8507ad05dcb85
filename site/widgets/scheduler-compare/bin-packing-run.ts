// Returns a copy of a lesson's run in which the bin-packing scheduler profile
// places the Pods.
import type { LessonRun } from '../../client/lesson-run.ts';

export function packed(run: LessonRun): LessonRun {
  const scenario = run.scenario
    .replace(/^cluster .*$/m, (line) => `${line} config=packing.yaml`)
    .replaceAll('\nspec:\n', '\nspec:\n  schedulerName: packing\n');
  return { ...run, scenario };
}
