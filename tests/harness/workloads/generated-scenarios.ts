// Runs generated scenarios and shrinks one that fails. The result is printed as
// a file that `clusterwright scenario FILE` or `clusterwright play FILE` can
// replay.

import assert from 'node:assert/strict';
import type { Cluster } from '@clusterwright/engine';
import { parseYaml, readScenario, Session, worldOf }
  from '@clusterwright/grader';
import type { Happening, World } from '@clusterwright/grader';
import type { Arbitrary } from 'fast-check';
import { secondsOf } from '../../../cli/check/shrink-scenario.ts';
import { smallestWorld } from '../../../cli/check/find-failing-scenario.ts';
import { hop } from '../../../cli/hop.ts';
import { fewest } from '../../../grader/outcomes/index.ts';

/** A randomly generated test scenario, with related steps grouped into `parts`.
 *  When a failing scenario is minimized, whole parts are dropped, so that a
 *  crash is never separated from its restart. The first part is always kept,
 *  because it creates the workload. */
export interface MadeWorld extends World {
  readonly parts: readonly (readonly Happening[])[];
  /** Seconds to keep running after the last step. */
  readonly rest: number;
}

export function madeWorld(
  { fixture, parts, rest }: Pick<MadeWorld, 'fixture' | 'parts' | 'rest'>,
): MadeWorld {
  const happenings = parts.flat();
  return { ...worldOf({ fixture, happenings, rest }), parts, rest };
}

/** Renders a generated scenario as a self-contained scenario file. */
export function scenarioText({ fixture, steps, run }: World): string {
  const last = /^at (\S+)/.exec(steps.at(-1) ?? '')?.[1] ?? '0s';
  const rest = Math.ceil(secondsOf(run) - secondsOf(last));
  return [`cluster ${fixture}`, ...steps, `run for ${rest}s`].join('\n\n');
}

/** Plays a scenario file's commands, except for the final `run for`, and
 *  returns the cluster for the caller to run further. */
export async function playText(text: string): Promise<Cluster> {
  const session = new Session({
    readFile: (name) => {
      throw new Error(`expected no file, found ${name}`);
    },
    parseYaml, options: { hop },
  });
  for (const directive of readScenario(text).slice(0, -1)) {
    await session.execute(directive);
  }
  return session.cluster;
}

export const isLong = process.env['CLUSTERWRIGHT_LONG'] === '1';

export interface Sample {
  readonly worlds: Arbitrary<MadeWorld>;
  /** The number of scenarios to generate in `npm test`. `npm run test:long`
   *  uses `longCount` instead. */
  readonly count: number;
  readonly longCount: number;
}

/** A check that runs after a scenario's last step. It describes what is wrong,
 *  or returns undefined. The check must advance simulated time itself. */
type Judge = (cluster: Cluster) => Promise<string | undefined>;

/** Runs the check `judge` on generated scenarios. If a scenario fails, shrinks
 *  it and reports it with the check's message. Set CLUSTERWRIGHT_SEEDS=5 to
 *  generate different scenarios. */
export async function assertInWorlds(
  { worlds, count, longCount }: Sample, judge: Judge,
): Promise<void> {
  const seeds = (process.env['CLUSTERWRIGHT_SEEDS'] ?? '1').split(',');
  const faultOf = async (world: World): Promise<string | undefined> =>
    judge(await playText(scenarioText(world)));
  for (const seed of seeds.map(Number)) {
    const sample = { worlds, count: isLong ? longCount : count, seed };
    let found = await smallestWorld(sample, async (world) => {
      const fault = await faultOf(world);
      return fault === undefined
        ? undefined : { world: world as MadeWorld, fault };
    });
    if (found === undefined) continue;
    const [first, ...others] = found.world.parts;
    await fewest(others, async (fewer) => {
      const world = madeWorld({ ...found!.world, parts: [first!, ...fewer] });
      const fault = await faultOf(world);
      if (fault !== undefined) found = { world, fault };
      return fault !== undefined;
    });
    assert.fail(`${found.fault}\n\n${scenarioText(found.world)}\n`);
  }
}
