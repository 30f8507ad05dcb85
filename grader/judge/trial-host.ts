// A `TrialHost` runs a submission's trials (one run of a scenario each) with
// its own simulation engine and sandbox. One host runs in the same thread as
// the grading code, and others may run in parallel workers.

import type { Hop, RealmEnd, SlotFill } from '@clusterwright/engine';
import type { Outcome } from '../kit/check.ts';
import { SAME_OUTCOME } from '../exercise/exercise.ts';
import type { Exercise, World } from '../exercise/exercise.ts';
import { findingOf } from './finding.ts';
import type { Finding } from './finding.ts';
import { lensOf } from '../debug/locate-line.ts';
import type { LineLocations } from '../debug/locate-line.ts';
import {
  besideOutcome, outcomeFrom, outcomeOn, playedIn,
} from '../checks/outcome-check.ts';
import { apartIn, neededOf } from '../outcomes/index.ts';
import type { RunResult, Players } from '../outcomes/index.ts';
import { evidenceOf, noEvidence } from './results.ts';
import { SubmissionError, tracedProgram } from '../sandbox/sandbox.ts';
import type { Program, Sandbox, SandboxMaker } from '../sandbox/sandbox.ts';
import { solved } from './solution-cache.ts';
import { playTrial } from './trial.ts';
import type { Trial, TrialSpec } from './trial.ts';

export interface TrialJob {
  /** The slug of the exercise that the scenario belongs to: the submitted
   *  exercise or one of its earlier stages. */
  readonly exercise: string;
  readonly spec: TrialSpec;
  /** The IDs of checks that already failed in an earlier run of this
   *  submission. Their failure details need not be collected again. */
  readonly shown: readonly string[];
}

/** A request to rerun a failed scenario with the learner's code instrumented,
 *  to find the lines at fault. */
export interface TraceJob extends Pick<TrialJob, 'exercise' | 'spec'> {
  /** The IDs of the checks that failed in this run. */
  readonly checks: readonly string[];
  /** The indexes of the failed test cases, if the checks call the learner's
   *  function directly with test cases. */
  readonly asked: readonly number[];
}

export interface TrialHost {
  /** The preferred number of scenarios to run concurrently. */
  readonly atOnce: number;
  /** Resolves once the learner's program is loaded in the sandbox. Rejects with
   *  SubmissionError if it fails to load. */
  loaded(): Promise<void>;
  /** Runs one scenario with the learner's code. A crash or a missed deadline
   *  also ends the other runs that share the sandbox, and the next run gets a
   *  fresh one. */
  play(job: TrialJob): Promise<Finding>;
  /** Reruns a scenario and records the variable values at each line of the
   *  learner's code. Calls must not overlap. */
  trace(job: TraceJob): Promise<LineLocations>;
  /** Stops any trials that are still running. */
  close(): Promise<void>;
}

export interface Played {
  readonly program: Program;
  /** The submitted exercise and its earlier stages. */
  readonly exercises: readonly Exercise[];
  /** The reference solution, whose steps are shown next to the learner's. */
  readonly reference: SlotFill;
}

export interface HostTools {
  readonly sandboxes: SandboxMaker;
  readonly hop: Hop;
}

/** The default number of scenarios to run concurrently. While one run waits for
 *  the learner's code in the sandbox, the simulator can advance the others. */
export const AT_ONCE = 4;

/** Runs a submission's scenarios in the current thread. */
export class LocalTrialHost implements TrialHost {
  readonly atOnce: number;
  readonly #played: Played;
  readonly #tools: HostTools;
  /** The current sandbox. Reset to undefined when it is closed or crashes. */
  #sandbox: Promise<Sandbox> | undefined;
  /** The sandbox for rerunning failed scenarios with instrumented code. */
  #tracing: Promise<Sandbox> | undefined;

  constructor(played: Played, tools: HostTools) {
    this.#played = played;
    this.#tools = tools;
    this.atOnce = tools.sandboxes.atOnce ?? AT_ONCE;
  }

  async loaded(): Promise<void> {
    await this.#opened();
  }

  async play({ exercise: slug, spec, shown }: TrialJob): Promise<Finding> {
    const exercise = this.#exercise(slug);
    const opened = this.#opened();
    const trial = await this.#playIn(await opened, exercise, spec);
    if (hasEndedSandbox(trial) && this.#sandbox === opened) await this.close();
    let reference: Promise<Trial> | undefined;
    const ours = (): Promise<Trial> =>
      reference ??= this.#reference(exercise, spec);
    return findingOf(exercise, trial, {
      evidenceOf: async (check, failure) => {
        if (shown.includes(check)) return undefined;
        if (failure.entries?.length === 0) return noEvidence(failure);
        return evidenceOf(trial.run, (await ours()).run, failure);
      },
      sameOutcome: async () => {
        const mine = playedIn(trial);
        const solved = await this.#solved(exercise, spec);
        const outcome = besideOutcome(spec.scenario, mine, solved);
        return outcome.holds || trial.ended !== undefined ? outcome
          : this.#confirmed(exercise, spec, mine, shown);
      },
    });
  }

  /** Reruns a scenario in which the learner's result differed from the
   *  solution's, to confirm the difference. It may be due to chance, or to
   *  kubectl commands that had different effects in the learner's run and the
   *  solution's. */
  async #confirmed(
    exercise: Exercise, { scenario, seed }: TrialSpec, mine: RunResult,
    shown: readonly string[],
  ): Promise<Outcome> {
    const sandbox = await this.#opened();
    const specIn = (world: World, each: string): TrialSpec => ({
      scenario: world === scenario ? scenario : { ...scenario, ...world },
      seed: each, ordering: [],
    });
    const players: Players = {
      solution: (world, each) => this.#solved(exercise, specIn(world, each)),
      other: async (world, each) => (world === scenario && each === seed ? mine
        : playedIn(await this.#playIn(sandbox, exercise, specIn(world, each)))),
    };
    const apart = await apartIn(scenario, seed, players);
    // Only the first failing scenario is reported, so don't minimize later
    // ones.
    if (apart === undefined || shown.includes(SAME_OUTCOME)) {
      return outcomeFrom(apart);
    }
    const needed = await neededOf(apart, seed, players);
    return outcomeFrom({ ...apart, needed });
  }

  async trace(job: TraceJob): Promise<LineLocations> {
    const { exercise: slug, spec, checks, asked } = job;
    const lenses = new Map<string, NonNullable<ReturnType<typeof lensOf>>>();
    const { program } = this.#played;
    if (program.traced === undefined) return lenses;
    const exercise = this.#exercise(slug);
    // Test cases run only once, in a scenario of their own, so their sandbox is
    // not cached.
    const opened = asked.length > 0 ? this.#open(tracedProgram(program, asked))
      : this.#tracing ??= this.#open(tracedProgram(program));
    const sandbox = await opened.catch((error: unknown) => {
      // The instrumented code fails to load if a name in the learner's file
      // collides with one that the instrumentation uses. No line is blamed in
      // that case.
      if (error instanceof SubmissionError) return undefined;
      throw error;
    });
    if (sandbox === undefined) return lenses;
    const trial = await this.#playIn(sandbox, exercise, spec);
    const { run, ended } = trial;
    if (opened !== this.#tracing) sandbox.close();
    if (ended !== undefined) return lenses;
    for (const check of checks) {
      const outcome = await outcomeOn(exercise, check, trial, () =>
        this.#solved(exercise, spec));
      // Instrumentation can change a run. If the check passes this time, blame
      // no line.
      const lens = outcome.holds ? undefined : lensOf(run, outcome.failure);
      if (lens !== undefined) lenses.set(check, lens);
    }
    return lenses;
  }

  async close(): Promise<void> {
    const all = [this.#sandbox, this.#tracing];
    this.#sandbox = undefined;
    this.#tracing = undefined;
    for (const sandbox of all) {
      await sandbox?.then((each) => each.close(), () => {});
    }
  }

  #opened(): Promise<Sandbox> {
    return this.#sandbox ??= this.#open(this.#played.program);
  }

  #exercise(slug: string): Exercise {
    return this.#played.exercises.find(({ spec }) => spec.slug === slug)!;
  }

  async #open(program: Program): Promise<Sandbox> {
    const sandbox = await this.#tools.sandboxes.open();
    try {
      await sandbox.load(program);
      return sandbox;
    } catch (error) {
      sandbox.close();
      throw error;
    }
  }

  /** Runs a scenario in the sandbox, then frees the instances of the learner's
   *  code that the run created. */
  async #playIn(
    sandbox: Sandbox, exercise: Exercise, spec: TrialSpec,
  ): Promise<Trial> {
    const realms: RealmEnd[] = [];
    const realm = (): RealmEnd => {
      const made = sandbox.realm();
      realms.push(made);
      return made;
    };
    const { hop } = this.#tools;
    try {
      return await playTrial(exercise, spec, { slot: { realm }, hop });
    } finally {
      for (const each of realms) each.kill();
    }
  }

  /** Returns the reference solution's cached result for a scenario and seed. */
  #solved(exercise: Exercise, spec: TrialSpec): Promise<RunResult> {
    return solved(spec, () => this.#reference(exercise, spec).then(playedIn));
  }

  #reference(exercise: Exercise, spec: TrialSpec): Promise<Trial> {
    const { hop } = this.#tools;
    return playTrial(exercise, spec, { slot: this.#played.reference, hop });
  }
}

/** Whether a run that ended early also killed its sandbox. A run that only
 *  exceeded its budget leaves the sandbox usable. */
export function hasEndedSandbox({ ended }: Pick<Finding, 'ended'>): boolean {
  return ended !== undefined && ended.kind !== 'budget';
}
