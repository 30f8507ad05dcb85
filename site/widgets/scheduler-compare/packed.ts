// Lets the profile that packs Pods place those of a lesson's run. All else
// stays as it is.
import type { LessonRun } from '../../client/lesson-run.ts';

export function packed(run: LessonRun): LessonRun {
  const scenario = run.scenario
    .replace(/^cluster .*$/m, (line) => `${line} config=packing.yaml`)
    .replaceAll('\nspec:\n', '\nspec:\n  schedulerName: packing\n');
  return { ...run, scenario };
}
