// Plays made-up worlds, and shows the smallest in which something is wrong as
// a scenario: `clusterwright scenario FILE` and `play FILE` show it again.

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

/** World that can be made smaller by whole parts: who crashes starts again. The
 *  first part stays, as all others are about what it makes. */
export interface MadeWorld extends World {
  readonly parts: readonly (readonly Happening[])[];
  /** Seconds that are left after the last of them. */
  readonly rest: number;
}

export function madeWorld(
  { fixture, parts, rest }: Pick<MadeWorld, 'fixture' | 'parts' | 'rest'>,
): MadeWorld {
  const happenings = parts.flat();
  return { ...worldOf({ fixture, happenings, rest }), parts, rest };
}

/** Writes a world as a scenario that needs no other file. */
export function scenarioText({ fixture, steps, run }: World): string {
  const last = /^at (\S+)/.exec(steps.at(-1) ?? '')?.[1] ?? '0s';
  const rest = Math.ceil(secondsOf(run) - secondsOf(last));
  return [`cluster ${fixture}`, ...steps, `run for ${rest}s`].join('\n\n');
}

/** Plays a scenario's commands but for the last, and gives its cluster then. */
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
  /** Numbers of worlds in `npm test` and in `npm run test:long`. */
  readonly count: number;
  readonly longCount: number;
}

/** Says what is wrong after a world's last step. It lets time pass itself. */
type Judge = (cluster: Cluster) => Promise<string | undefined>;

/** Fails with what the judge says of the smallest world where it finds
 *  something, and with that world. CLUSTERWRIGHT_SEEDS=5 makes other worlds. */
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
