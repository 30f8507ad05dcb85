// Worlds that an exercise's worlds.ts makes up: what is right has to pass in
// all of them, and where one tells a mistake from the solution that passes the
// exercise's own scenarios, these lack something.

import type { Component } from '@clusterwright/engine';
import type { Exercise, ScenarioSpec, World } from '@clusterwright/grader';
import { pass, playTrial } from '@clusterwright/grader';
import type { Arbitrary } from 'fast-check';
import { stringify } from 'yaml';
import { findingOf } from '../../grader/judge/finding.ts';
import { proofFile } from '../course/exercise-files.ts';
import { partOf } from '../course/exercise-parts.ts';
import type { LoadedExercise } from '../course/exercises.ts';
import { ROOT } from '../course/files.ts';
import { topOf } from '../course/own-exercises.ts';
import { hop } from '../hop.ts';
import { counted } from '../terminal/wrap.ts';
import { faultIn } from './fault.ts';
import type { Fault } from './fault.ts';
import { changeOf } from './mutants.ts';
import { ownComponent } from './own-component.ts';
import { broken, holds } from './proof.ts';
import type { Proof } from './proof.ts';
import { smallestWorld } from './smallest-world.ts';

export interface WorldRuns {
  /** Whose worlds are being played. */
  readonly note: (name: string) => void;
  readonly count: number;
  /** The same seed gives the same worlds. */
  readonly seed: number;
  /** By name, changed solutions that pass the exercise's own scenarios. */
  readonly passing: ReadonlyMap<string, string>;
}

/** One proof of all that is right, or one for each text that a check
 *  misjudges; then one for each mistake that shows in a world. */
export async function* worldProofs(
  loaded: LoadedExercise,
  { note, count, seed, passing }: WorldRuns,
): AsyncGenerator<Proof, void, void> {
  type Module = { readonly worlds: Arbitrary<World> };
  const { worlds } = await partOf<Module>(loaded.folder,
    proofFile(loaded.folder, 'scenario-generator.ts')) ?? {};
  if (worlds === undefined) {
    // A teacher's own may do without.
    if (topOf(loaded.folder) !== ROOT) return;
    yield broken('worlds', 'there are none',
      'Write proofs/scenario-generator.ts, which generates them.');
    return;
  }
  const exercise = withAllChecks(loaded.exercise);
  const shownBy = async (text: string): Promise<Shown | undefined> => {
    const component = await ownComponent(loaded.folder, text);
    const made = { worlds, count, seed };
    return smallestWorld(made, async (world, before?: Shown) => {
      const scenario = { name: 'world', seeds: [1], ...world };
      const fault = await faultOf(exercise, component, scenario);
      const isSame = before === undefined || fault?.id === before.fault.id;
      return fault !== undefined && isSame ? { scenario, fault } : undefined;
    });
  };
  const right = [
    ['solution', loaded.solution],
    ...[...loaded.rightAnswers].map(([name, text]) =>
      [`right answer ${name}`, text] as const),
  ] as const;
  let isJudgedRight = true;
  for (const [name, text] of right) {
    note(name);
    const shown = await shownBy(text);
    if (shown === undefined) continue;
    isJudgedRight = false;
    yield broken(`${name} in a world`, shownText(shown),
      'Correct it, or the check that asks too much.');
  }
  if (isJudgedRight) {
    yield holds('worlds', `${counted(right.length, 'right answer')} in ${
      counted(count, 'world')} of seed ${seed}`);
  }
  for (const [name, text] of passing) {
    note(name);
    const shown = await shownBy(text);
    if (shown === undefined) continue;
    yield broken(`${name} in a world`,
      `${shownText(shown)}\n\n${changeOf(loaded.solution, text)}`,
      'Add to a scenario what shows it.');
  }
}

/** A check that is asked in some scenarios only is asked in every world. */
export function withAllChecks({ spec, ...exercise }: Exercise): Exercise {
  const checks = spec.checks.map((check) =>
    ({ ...check, on: 'all' as const, except: [] }));
  return { ...exercise, spec: { ...spec, checks, recordings: [] } };
}

/** A world in which something is wrong. */
interface Shown {
  readonly scenario: ScenarioSpec;
  readonly fault: Fault;
}

async function faultOf(
  exercise: Exercise, component: Component, scenario: ScenarioSpec,
): Promise<Fault | undefined> {
  const spec = { scenario, seed: String(scenario.seeds[0]), ordering: [] };
  const trial = await playTrial(exercise, spec, { slot: component, hop });
  const finding = await findingOf(exercise, trial, {
    // Evidence is for learners.
    evidenceOf: async () => undefined, sameOutcome: async () => pass(),
  });
  return faultIn(exercise, finding);
}

function shownText({ scenario, fault: { id, message } }: Shown): string {
  return `${id}: ${message}\n\n${scenarioText(scenario)}`;
}

/** As exercise.yaml has it. */
export function scenarioText(scenario: ScenarioSpec): string {
  return stringify([scenario], { lineWidth: 0 }).trimEnd()
    .replace(/^/gm, '  ');
}
