// What the worlds of exercises have in common: things that happen, each at
// some time. An exercise's worlds.ts says which, and fast-check combines them.

import type { World } from '../exercise/exercise.ts';

/** A step of the scenario language, and when it is done. */
export interface TimedStep {
  /** In seconds. */
  readonly at: number;
  readonly step: string;
}

export interface ScenarioParts extends Pick<World, 'fixture' | 'files'> {
  readonly happenings: readonly TimedStep[];
  /** How many seconds the world goes on after the last of them. */
  readonly rest: number;
}

/** In order of time; of those at one time, in the order given. */
export function scenarioOf(
  { fixture, files, happenings, rest }: ScenarioParts,
): World {
  const sorted = [...happenings].sort((a, b) => a.at - b.at);
  const end = (sorted.at(-1)?.at ?? 0) + rest;
  return {
    fixture,
    run: `${end}s`,
    steps: sorted.map(({ at, step }) => `at ${at}s ${step}`),
    ...files === undefined ? {} : { files: { ...files } },
  };
}

export interface Outage {
  readonly at: number;
  /** 'pause', 'crash' */
  readonly what: string;
  /** In seconds; null: for ever. */
  readonly time: number | null;
}

/** Somebody is away for a while. */
export function outageSteps(
  name: string, { at, what, time }: Outage,
): TimedStep[] {
  const gone = { at, step: `${what} ${name}` };
  return time === null ? [gone]
    : [gone, { at: at + time, step: `start ${name}` }];
}

/** What an exercise's people.ts says of the cluster that its learner serves, so
 *  that worlds can be made of what people do with any cluster. */
export interface UserActions {
  readonly fixture: string;
  /** The Pod that matters there, or one that people may make. */
  readonly namespace: string;
  readonly name: string;
  /** Things happen for so many seconds, and then nothing does for so many. */
  readonly until: number;
  readonly rest: number;
  /** Machines that fail and come back; by default none do. */
  readonly nodes?: readonly string[];
  /** What people do there besides: they taint nodes and let Pods tolerate
   *  that, or ask much of the node that a Pod is to have. */
  readonly also?: readonly ('taints' | 'demands')[];
  /** Default true: whether Pods may have sidecars. */
  readonly hasSidecars?: boolean;
  /** All goes well, and the learner's part has everything to do that it can. */
  readonly usual: Pick<World, 'run' | 'steps' | 'files'>;
  /** A small change that may come many times. */
  readonly again: string;
}
