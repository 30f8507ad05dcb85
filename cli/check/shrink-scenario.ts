// Shrinks a scenario to a shorter run with fewer steps, as long as it still
// reproduces a failure.

import type { World } from '@clusterwright/grader';
import { fewest } from '../../grader/outcomes/index.ts';
import { parseDuration } from '../../grader/scenario/index.ts';

const RESTS = [3, 8, 20, 40];
const TRIES_MAX = 24;

export async function smallerWorld(
  world: World, stillShows: (smaller: World) => Promise<boolean>,
): Promise<World> {
  let smallest = world;
  let tries = 0;
  const accepts = async (next: World): Promise<boolean> => {
    if (tries === TRIES_MAX) return false;
    tries += 1;
    if (!await stillShows(next)) return false;
    smallest = next;
    return true;
  };
  const shorten = async (): Promise<void> => {
    for (const run of shorterRuns(smallest)) {
      if (await accepts({ ...smallest, run })) break;
    }
  };
  await shorten();
  await fewest(smallest.steps, (steps) => accepts(withSteps(smallest, steps)));
  await shorten();
  return smallest;
}

function shorterRuns({ steps, run }: World): string[] {
  const last = Math.ceil(secondsOf(
    /^at (\S+)/.exec(steps.at(-1) ?? '')?.[1] ?? '0s'));
  return RESTS.map((rest) => last + rest)
    .filter((seconds) => seconds < secondsOf(run))
    .map((seconds) => `${seconds}s`);
}

export function secondsOf(duration: string): number {
  return parseDuration(duration)! / 1000;
}

/** Replaces the scenario's steps and drops files that no step refers to. */
function withSteps(world: World, steps: readonly string[]): World {
  const files = Object.entries(world.files ?? {})
    .filter(([name]) => steps.some((step) => step.includes(name)));
  return { ...world, steps: [...steps], files: Object.fromEntries(files) };
}
