// Building blocks for generated scenarios. An exercise's scenario-generator.ts
// defines the possible timed steps, and fast-check combines them.

import type { World } from '../exercise/exercise.ts';

/** A step in the scenario language, and the time at which it runs. */
export interface TimedStep {
  /** Seconds since the start of the scenario. */
  readonly at: number;
  readonly step: string;
}

export interface ScenarioParts extends Pick<World, 'fixture' | 'files'> {
  readonly happenings: readonly TimedStep[];
  /** How many seconds the scenario keeps running after the last step. */
  readonly rest: number;
}

/** Builds a scenario with its steps sorted by time. Ties keep their order. */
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
  /** The fault to inject, such as 'pause' or 'crash'. */
  readonly what: string;
  /** The outage's duration in seconds, or null if it is permanent. */
  readonly time: number | null;
}

/** Returns the steps that take a node or component down and bring it back. */
export function outageSteps(
  name: string, { at, what, time }: Outage,
): TimedStep[] {
  const gone = { at, step: `${what} ${name}` };
  return time === null ? [gone]
    : [gone, { at: at + time, step: `start ${name}` }];
}

/** The parameters that an exercise's user-actions.ts supplies to the generic
 *  scenario generator. */
export interface UserActions {
  readonly fixture: string;
  /** The namespace and name of the exercise's main Pod, or of one to create. */
  readonly namespace: string;
  readonly name: string;
  /** A generated scenario's steps occur during the first `until` seconds, and
   *  `rest` idle seconds follow. */
  readonly until: number;
  readonly rest: number;
  /** Nodes that may fail and recover. Defaults to none. */
  readonly nodes?: readonly string[];
  /** Extra features to generate: 'taints' adds taints and tolerations, and
   *  'demands' also adds cordons, resource requests and placement
   *  constraints. */
  readonly also?: readonly ('taints' | 'demands')[];
  /** Whether Pods may have sidecars. Defaults to true. */
  readonly hasSidecars?: boolean;
  /** A scenario without faults that covers all the work of the learner's
   *  component. */
  readonly usual: Pick<World, 'run' | 'steps' | 'files'>;
  /** A scenario step that makes a small change and can be repeated many
   *  times. */
  readonly again: string;
}
