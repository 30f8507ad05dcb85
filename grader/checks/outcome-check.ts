// `same-outcome`: whatever happens to the cluster, users have the same one as
// with the course's own solution. It is asked in made-up worlds, and says
// nothing about how somebody gets there.

import { z } from 'zod';
import type { Outcome } from '../kit/check.ts';
import { fail, pass } from '../kit/check.ts';
import { SAME_OUTCOME } from '../exercise/exercise.ts';
import type {
  CheckSpec, Exercise, ExerciseSpec, ScenarioSpec, World,
} from '../exercise/exercise.ts';
import { differencesIn, failureIn, outcomeOf } from '../outcomes/index.ts';
import type { Apart, Played } from '../outcomes/index.ts';
import type { Trial } from '../judge/trial.ts';

export const OUTCOME_SENTENCE = 'In other worlds, too, users have the same '
  + 'cluster as with the course\'s own solution.';

/** For an exercise that has no hints of its own for it. */
export const OUTCOME_HINTS = [
  'What happened to the cluster just before the two runs part?',
  'Open the failure: the run stands still at that moment, with the other one '
    + 'beside it. Compare what each of them knew then.',
  'Follow the line that is marked back to what it looked at. Something there '
    + 'was missing, old, or another object\'s.',
] as const;

export function outcomeCheckSpec(spec: ExerciseSpec): CheckSpec | undefined {
  if (spec.outcomes === undefined) return undefined;
  const on = comparedIn(spec).map(({ name }) => name);
  return { id: SAME_OUTCOME, ...spec.outcomes, on, except: [] };
}

/** The scenarios in which a learner's part is held against our solution. */
export function comparedIn(
  { scenarios }: Pick<ExerciseSpec, 'scenarios'>,
): readonly ScenarioSpec[] {
  return scenarios.filter(({ outcome }) => outcome !== undefined);
}

const world = z.strictObject({
  fixture: z.string(),
  run: z.string(),
  steps: z.array(z.string()),
  files: z.record(z.string(), z.string()).optional(),
  /** Only what differs at the end counts. */
  atEnd: z.boolean().default(false),
});

/** Every third world has a seed that nobody can know by heart. */
const HIDDEN_EACH = 3;

/** The scenarios of a worlds.yaml. Names are 'world-1' and so on. */
export function madeScenarios(
  data: unknown, where: string,
): readonly ScenarioSpec[] {
  const result = z.array(world).safeParse(data);
  if (!result.success) {
    const [issue] = result.error.issues;
    throw new Error(`${where}: ${issue!.path.join('.')}: ${issue!.message}`);
  }
  return result.data.map(({ atEnd, files, ...each }, i) => ({
    ...each, name: `world-${i + 1}`, own: true,
    seeds: [i % HIDDEN_EACH === HIDDEN_EACH - 1 ? 'h1' : 1],
    outcome: atEnd ? 'at-end' : 'always',
    ...files === undefined ? {} : { files },
  }));
}

export function playedIn({ cluster, ended, run }: Trial): Played {
  const outcome = outcomeOf(cluster.entries(), cluster.now / 1000, run.actor);
  return { outcome, ...ended && { ended: ended.message } };
}

/** Asks one check about a trial. `solved` tells what our solution has come to
 *  there, which only this exercise's comparison needs. */
export async function outcomeOn(
  { checks }: Exercise, id: string, trial: Trial,
  solved: () => Promise<Played>,
): Promise<Outcome> {
  return id === SAME_OUTCOME
    ? besideOutcome(trial.spec.scenario, playedIn(trial), await solved())
    : checks.get(id)!.run(trial.run);
}

/** Compares two runs of one world with one seed. */
export function besideOutcome(
  world: World, other: Played, solution: Played,
): Outcome {
  const differences = differencesIn(world, solution.outcome, other.outcome);
  return outcomeFrom({ world, solution, other, differences });
}

/** Undefined: nobody could tell them apart. A world in which nothing is to be
 *  done proves nothing, but not all of them are so. */
export function outcomeFrom(apart: Apart | undefined): Outcome {
  const failure = apart && failureIn(apart);
  return failure === undefined ? pass() : fail(failure);
}
