// Runs trusted source code as an answer in an exercise's scenarios, to find out
// which checks would award points.

import { ownComponent } from '../../../cli/check/load-unsandboxed.ts';
import { hop } from '../../../cli/hop.ts';
import { isOn } from '../../../grader/exercise/exercise.ts';
import type { Exercise } from '../../../grader/exercise/exercise.ts';
import { playTrial } from '../../../grader/judge/trial.ts';

/** Returns the IDs of the checks that hold in every run and were exercised in
 *  at least one. */
export async function paidFor(
  exercise: Exercise, folder: string, text: string,
): Promise<readonly string[]> {
  const slot = await ownComponent(folder, text);
  const failed = new Set<string>();
  const shown = new Set<string>();
  for (const scenario of exercise.spec.scenarios) {
    // A check that has failed once earns nothing, whatever later runs show.
    const checks = exercise.spec.checks.filter((check) =>
      isOn(check, scenario.name) && !failed.has(check.id));
    if (checks.length === 0) continue;
    const spec = { scenario, seed: '1', ordering: [] };
    const { run } = await playTrial(exercise, spec, { slot, hop });
    for (const { id } of checks) {
      const outcome = exercise.checks.get(id)!.run(run);
      if (!outcome.holds) failed.add(id);
      else if (outcome.isWitness) shown.add(id);
    }
  }
  return [...shown].filter((id) => !failed.has(id)).sort();
}
