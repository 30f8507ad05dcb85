// Minimizes a scenario to the steps and manifests that cause a difference
// between two answers, so that the learner has less to read.

import type { World } from '../exercise/exercise.ts';
import { parseDuration } from '../scenario/duration.ts';
import { ScenarioError } from '../scenario/read.ts';
import { apartWith } from './compare-runs.ts';
import type { Divergence, Players } from './compare-runs.ts';
import { fewest } from './minimize-list.ts';

/** The most smaller scenarios to try. Each try runs both the learner's code and
 *  the solution. */
const TRIES_MAX = 14;

/** A removable piece of a scenario: a step, or one manifest in a file. */
type Part =
  | { readonly step: string }
  | { readonly file: string; readonly manifest: string };

export async function neededOf(
  { world, differences }: Divergence, seed: string, players: Players,
): Promise<World> {
  const [first] = differences;
  if (first === undefined) return world;
  const same = (each: typeof first): boolean => each.name === first.name
    && each.path.join() === first.path.join();
  let tries = 0;
  const stillDiffers = async (parts: readonly Part[]): Promise<boolean> => {
    tries += 1;
    try {
      const found = await apartWith(worldOf(world, parts), seed, players);
      return found?.differences.some(same) ?? false;
    } catch (error) {
      // The smaller scenario is invalid if a step depends on a removed step,
      // for example by undoing a fault that was never injected.
      if (error instanceof ScenarioError) return false;
      throw error;
    }
  };
  // Drop the steps that come after the learner's run began to differ from the
  // solution's, since they cannot have caused the difference.
  const parts = partsOf(world).filter((part) =>
    !('step' in part) || secondOf(part.step) <= first.from);
  return worldOf(world, await fewest(parts, async (fewer) =>
    tries < TRIES_MAX && stillDiffers(fewer)));
}

function secondOf(step: string): number {
  return parseDuration(/^at (\S+)/.exec(step)?.[1] ?? '0s')! / 1000;
}

function partsOf({ steps, files = {} }: World): readonly Part[] {
  return [
    ...steps.map((step) => ({ step })),
    ...Object.entries(files).flatMap(([file, text]) =>
      text.split(/^---\n/m).map((manifest) => ({ file, manifest }))),
  ];
}

/** Rebuilds a scenario from `parts`, dropping empty files and the steps that
 *  use them. */
function worldOf(world: World, parts: readonly Part[]): World {
  const files: Record<string, string> = {};
  for (const part of parts) {
    if ('step' in part) continue;
    const { file, manifest } = part;
    files[file] = file in files ? `${files[file]}---\n${manifest}` : manifest;
  }
  const gone = Object.keys(world.files ?? {}).filter((name) =>
    !(name in files));
  const steps = parts.flatMap((part) => ('step' in part ? part.step : []))
    .filter((step) => !gone.some((name) => step.split(' ').includes(name)));
  const applied = Object.entries(files).filter(([name]) =>
    steps.some((step) => step.split(' ').includes(name)));
  return { ...world, steps, files: Object.fromEntries(applied) };
}
