// Finds which of an exercise's scenarios catch a wrong answer.

import { SubmissionError } from '@clusterwright/grader';
import type { Exercise } from '@clusterwright/grader';
import { earlierOf } from '../course/load-exercise.ts';
import type { LoadedExercise } from '../course/exercises.ts';
import type { TextJudge } from '../judging/judging.ts';
import type { Fault } from './trial-failure.ts';
import { AnswerRunner } from './answer-runner.ts';

export interface Catch {
  /** The name of the only scenario in which the wrong answer fails. Undefined
   *  if it fails in several, or does not load. */
  readonly only?: string;
  /** Whether the answer fails only with the hidden seeds, not the public
   *  ones. */
  readonly isHidden: boolean;
}

export class Catchers {
  readonly #loaded: LoadedExercise;
  readonly #judge: TextJudge;
  /** The exercise under test, followed by the earlier exercises that it builds
   *  on. */
  readonly #exercises: readonly Exercise[];

  private constructor(
    loaded: LoadedExercise, judge: TextJudge, earlier: readonly Exercise[],
  ) {
    this.#loaded = loaded;
    this.#judge = judge;
    this.#exercises = [loaded.exercise, ...earlier];
  }

  static async of(
    loaded: LoadedExercise, judge: TextJudge,
  ): Promise<Catchers> {
    return new Catchers(loaded, judge, await earlierOf(loaded.exercise));
  }

  /** Whether the wrong answer with source `text` fails in any scenario, using
   *  only the seeds that learners can see. */
  async catches(text: string): Promise<boolean> {
    const found = await this.#in(text, async (player) =>
      await this.#publicFault(player) !== undefined);
    return found ?? true;
  }

  /** Runs the wrong answer with source `text`, and reports whether exactly one
   *  scenario catches it. Returns undefined if none does with any seed. */
  async onlyCatch(text: string): Promise<Catch | undefined> {
    const found = await this.#in(text, async (player) => {
      const open = await this.#publicFault(player);
      const fault = open
        ?? await player.firstFault(this.#exercises, { seeds: 'all' });
      if (fault === undefined) return 'none';
      const isHidden = open === undefined;
      const { name } = fault.scenario;
      const other = await player.firstFault(this.#without(name));
      return other === undefined ? { only: name, isHidden } : { isHidden };
    });
    return found === 'none' ? undefined : found ?? { isHidden: false };
  }

  #publicFault(player: AnswerRunner): Promise<Fault | undefined> {
    return player.firstFault(this.#exercises, { needsWitness: true });
  }

  #without(scenario: string): readonly Exercise[] {
    const [{ spec, ...exercise }, ...earlier] = this.#exercises as
      readonly [Exercise, ...Exercise[]];
    const scenarios = spec.scenarios.filter(({ name }) => name !== scenario);
    return [{ ...exercise, spec: { ...spec, scenarios } }, ...earlier];
  }

  /** Loads the source `text` and calls `ask` with a runner for it. Returns
   *  undefined if the source fails to load. */
  async #in<T>(
    text: string, ask: (player: AnswerRunner) => Promise<T>,
  ): Promise<T | undefined> {
    let player: AnswerRunner | undefined;
    try {
      player = new AnswerRunner(await this.#judge.hosts(this.#loaded, text));
      return await ask(player);
    } catch (error) {
      if (!(error instanceof SubmissionError)) throw error;
      return undefined;
    } finally {
      await player?.close();
    }
  }
}
