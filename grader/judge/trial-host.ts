// Who plays the trials of a submission: an engine with a sandbox of its own.
// A judge has one in its own thread, and may have others beside it.

import type { Hop, RealmEnd, SlotFill } from '@clusterwright/engine';
import type { Outcome } from '../kit/check.ts';
import { SAME_OUTCOME } from '../exercise/exercise.ts';
import type { Exercise, World } from '../exercise/exercise.ts';
import { findingOf } from './finding.ts';
import type { Finding } from './finding.ts';
import { lensOf } from '../debug/locate-line.ts';
import type { Lenses } from '../debug/locate-line.ts';
import {
  besideOutcome, outcomeFrom, outcomeOn, playedIn,
} from '../checks/outcome-check.ts';
import { apartIn, neededOf } from '../outcomes/index.ts';
import type { Played as PlayedOut, Players } from '../outcomes/index.ts';
import { evidenceOf, noEvidence } from './results.ts';
import { SubmissionError, tracedProgram } from '../sandbox/sandbox.ts';
import type { Program, Sandbox, SandboxMaker } from '../sandbox/sandbox.ts';
import { solved } from './solution-cache.ts';
import { playTrial } from './trial.ts';
import type { Trial, TrialSpec } from './trial.ts';

export interface TrialJob {
  /** Whose trial it is: the slug of the submission's exercise, or of one of
   *  the stages before it. */
  readonly exercise: string;
  readonly spec: TrialSpec;
  /** Checks whose failure needs no evidence: an earlier trial has it. */
  readonly shown: readonly string[];
}

/** A trial that is played once more, to see which lines were wrong. */
export interface TraceJob extends Pick<TrialJob, 'exercise' | 'spec'> {
  /** Checks that fail in it. */
  readonly checks: readonly string[];
  /** If they fail by wrong answers, which questions these were. */
  readonly asked: readonly number[];
}

export interface TrialHost {
  /** How many trials are best played at once. */
  readonly atOnce: number;
  /** Settles once it can play. SubmissionError: the program does not load. */
  loaded(): Promise<void>;
  /** A trial that ends in a crash or a missed deadline takes with it what
   *  else is played here; the next one begins in a fresh sandbox. */
  play(job: TrialJob): Promise<Finding>;
  /** Plays a trial again and records the values that the learner's lines had.
   *  Call it again only after the last call has ended. */
  trace(job: TraceJob): Promise<Lenses>;
  /** Ends whatever is still played. */
  close(): Promise<void>;
}

export interface Played {
  readonly program: Program;
  /** The submission's exercise and the stages before it. */
  readonly exercises: readonly Exercise[];
  /** Our own solution in the slot, for the timeline beside the learner's. */
  readonly reference: SlotFill;
}

export interface HostTools {
  readonly sandboxes: SandboxMaker;
  readonly hop: Hop;
}

/** While a component thinks in its thread, the clusters of other trials go on
 *  in ours. */
export const AT_ONCE = 4;

/** Plays in the thread that it is made in. */
export class LocalTrialHost implements TrialHost {
  readonly atOnce: number;
  readonly #played: Played;
  readonly #tools: HostTools;
  /** Undefined after one was given up. */
  #sandbox: Promise<Sandbox> | undefined;
  /** Where runs that failed are played again, with probes. */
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

  /** A difference between two runs can be chance, or come of what people did
   *  because of it. */
  async #confirmed(
    exercise: Exercise, { scenario, seed }: TrialSpec, mine: PlayedOut,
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
    // Learners are told of one trial alone, which is an earlier one here.
    if (apart === undefined || shown.includes(SAME_OUTCOME)) {
      return outcomeFrom(apart);
    }
    const needed = await neededOf(apart, seed, players);
    return outcomeFrom({ ...apart, needed });
  }

  async trace(job: TraceJob): Promise<Lenses> {
    const { exercise: slug, spec, checks, asked } = job;
    const lenses = new Map<string, NonNullable<ReturnType<typeof lensOf>>>();
    const { program } = this.#played;
    if (program.traced === undefined) return lenses;
    const exercise = this.#exercise(slug);
    // Questions have a trial of their own, and are asked once.
    const opened = asked.length > 0 ? this.#open(tracedProgram(program, asked))
      : this.#tracing ??= this.#open(tracedProgram(program));
    const sandbox = await opened.catch((error: unknown) => {
      // The file has a name of its own that the probe has, too.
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
      // With probes a run may go another way; then it says nothing.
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

  /** What the realms hold is given back when the trial is over. */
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

  /** What our solution has come to there. */
  #solved(exercise: Exercise, spec: TrialSpec): Promise<PlayedOut> {
    return solved(spec, () => this.#reference(exercise, spec).then(playedIn));
  }

  #reference(exercise: Exercise, spec: TrialSpec): Promise<Trial> {
    const { hop } = this.#tools;
    return playTrial(exercise, spec, { slot: this.#played.reference, hop });
  }
}

/** A budget ends a trial and harms nobody else. */
export function hasEndedSandbox({ ended }: Pick<Finding, 'ended'>): boolean {
  return ended !== undefined && ended.kind !== 'budget';
}
