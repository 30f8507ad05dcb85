// Plays a submission's trials on as many engines as there are, and gives the
// findings that a single one would have come to, in its order.

import type { Exercise } from '../exercise/exercise.ts';
import { askedIn, failedIn, withLenses } from './finding.ts';
import type { Finding } from './finding.ts';
import type { LineLocations } from '../debug/locate-line.ts';
import { otherOrderings, playsOf } from './trial-plan.ts';
import type { Play, PlanOptions } from './trial-plan.ts';
import { hasEndedSandbox } from './trial-host.ts';
import type { TraceJob, TrialHost } from './trial-host.ts';
import type { Progress } from '../verdict/verdict.ts';

export interface TrialsOptions extends PlanOptions {
  readonly progress?: (progress: Progress) => void;
  /** Nothing counts after the first trial in which a check fails. */
  readonly stopAtFirst?: boolean;
  /** Whether a failure comes with the learner's line, for which its trial is
   *  played once more. Default true. */
  readonly withLines?: boolean;
}

interface Engine {
  readonly host: TrialHost;
  readonly underWay: Set<Play>;
  /** What it plays once more, to see which lines were wrong. */
  tracing: Play | undefined;
}

const LIVELOCKS_MAX = 2;

export class Trials {
  readonly #exercises: readonly Exercise[];
  readonly #options: TrialsOptions;
  #engines: Engine[] = [];
  /** By rank. Those under way are not among them. */
  #waiting: Play[];
  /** Trials that crashed or missed a deadline while others may have run in the
   *  same sandbox. Each is played again alone, to see whose fault it was. */
  #again: Play[] = [];
  readonly #found = new Map<Play, Finding>();
  /** Their failures have the learner's lines, as far as there are any. */
  readonly #traced = new Set<Play>();
  /** By exercise, the rank of the last trial that counts. */
  readonly #ends = new Map<Exercise, number>();
  #tell: () => void = () => {};
  #settle: { resolve(): void; reject(error: unknown): void } | undefined;

  /** Of the submission's exercise, and of the stages before it. `key` makes
   *  the hidden seeds. */
  constructor(
    exercises: readonly Exercise[], key: string, options: TrialsOptions,
  ) {
    this.#exercises = exercises;
    this.#options = options;
    this.#waiting = playsOf(exercises, key, options);
  }

  /** Takes part from now on. The first to join must hold out to the end; of
   *  any other that fails, the trials are played elsewhere. */
  join(host: TrialHost): void {
    this.#engines.push({ host, underWay: new Set(), tracing: undefined });
    if (this.#settle !== undefined) this.#go();
  }

  /** Resolves once all that counts was played and each failure has its line;
   *  `tell` hears of each finding as it comes, and of the lines behind it.
   *  Rejects with an error of the first host or of a listener. */
  play(tell: () => void = () => {}): Promise<void> {
    this.#tell = tell;
    return new Promise((resolve, reject) => {
      this.#settle = { resolve, reject };
      this.#go();
    });
  }

  /** Nothing more is played, whatever was begun. */
  end(): void {
    this.#settle = undefined;
  }

  /** Of one exercise those that count, in the order of a single engine. */
  findings(exercise: Exercise): Finding[] {
    return this.#counted(exercise).map(([, finding]) => finding);
  }

  /** The first of each scenario of the submission's exercise. */
  firsts(): Finding[] {
    return this.#counted(this.#exercises[0]!)
      .filter(([{ isFirst }]) => isFirst).map(([, finding]) => finding);
  }

  /** Whether each scenario of the submission's exercise was played once, or
   *  what is left of them does not count. */
  get hasFirsts(): boolean {
    const [own] = this.#exercises;
    const underWay = this.#engines.flatMap((each) => [...each.underWay]);
    return ![...this.#waiting, ...this.#again, ...underWay].some((play) =>
      play.exercise === own && play.isFirst && this.#counts(play));
  }

  #counts({ exercise, rank }: Play): boolean {
    return rank <= (this.#ends.get(exercise) ?? Infinity);
  }

  #counted(exercise: Exercise): [Play, Finding][] {
    return [...this.#found]
      .filter(([play]) => play.exercise === exercise && this.#counts(play))
      .toSorted(([a], [b]) => a.rank - b.rank);
  }

  /** Gives work to whoever has room, or ends. */
  #go(): void {
    if (this.#settle === undefined) return;
    try {
      if (this.#again.length > 0) this.#playAlone();
      else while (this.#begin()) { /* Until nobody has room. */ }
    } catch (error) {
      this.#settle.reject(error);
      return;
    }
    if (!this.#isBusy && this.#waiting.length === 0) this.#settle.resolve();
  }

  get #isBusy(): boolean {
    return this.#engines.some((engine) => loadOf(engine) > 0);
  }

  /** The next trial, by the idlest engine. Until each scenario was played
   *  once, an engine plays one at a time: so the first answer comes soonest. */
  #begin(): boolean {
    const { hasFirsts } = this;
    const [idlest] = this.#engines
      .filter((engine) =>
        loadOf(engine) < (hasFirsts ? engine.host.atOnce : 1))
      .toSorted((a, b) => loadOf(a) - loadOf(b));
    if (idlest === undefined) return false;
    if (this.#beginTrace(idlest)) return true;
    if (this.#waiting.length === 0) return false;
    this.#play(idlest, this.#waiting.shift()!, false);
    return true;
  }

  /** Whoever reads the first failure wants to see its line next; the lines of
   *  others can wait until each scenario was played once. */
  #beginTrace(engine: Engine): boolean {
    const isFirst = this.#traced.size === 0
      && this.#engines.every(({ tracing }) => tracing === undefined);
    if (!isFirst && !this.hasFirsts) return false;
    const job = this.#untraced();
    if (job === undefined) return false;
    const { play, ...failed } = job;
    const { exercise: { spec: { slug } }, spec } = play;
    engine.tracing = play;
    this.#await(engine, engine.host.trace({ exercise: slug, spec, ...failed }),
      (lenses) => {
        engine.tracing = undefined;
        this.#hearTraced(play, lenses);
      });
    return true;
  }

  /** The first trial whose failures are told and lack their lines. One that
   *  ended early has no failure to tell of. */
  #untraced(): Omit<TraceJob, 'exercise' | 'spec'> & { play: Play }
    | undefined {
    if (this.#options.withLines === false) return undefined;
    const known = new Set<string>();
    const underWay = this.#engines.map(({ tracing }) => tracing);
    for (const [play, finding] of this.#counted(this.#exercises[0]!)) {
      const checks = failedIn(finding).filter((check) => !known.has(check));
      for (const check of checks) known.add(check);
      if (checks.length > 0 && finding.ended === undefined
        && !this.#traced.has(play) && !underWay.includes(play)) {
        return { play, checks, asked: askedIn(finding, checks) };
      }
    }
    return undefined;
  }

  #hearTraced(play: Play, lenses: LineLocations): void {
    this.#traced.add(play);
    this.#found.set(play, withLenses(this.#found.get(play)!, lenses));
    if (lenses.size > 0 && this.#counts(play)) this.#tell();
  }

  /** Who ended a sandbox is played again with nobody else at work: only then
   *  it is sure that it was this one, and no other and no busy machine. */
  #playAlone(): void {
    if (this.#isBusy) return;
    this.#again.sort((a, b) => a.rank - b.rank);
    this.#play(this.#engines[0]!, this.#again.shift()!, true);
  }

  #play(engine: Engine, play: Play, isAlone: boolean): void {
    const { exercise, spec } = play;
    this.#options.progress?.(this.#progress(play));
    engine.underWay.add(play);
    const shown = this.#shownBefore(play);
    const job = { exercise: exercise.spec.slug, spec, shown };
    this.#await(engine, engine.host.play(job), (finding) => {
      engine.underWay.delete(play);
      this.#hear(play, finding, isAlone);
    });
  }

  /** Hears what an engine has found, or does without the engine, and goes
   *  on. */
  #await<T>(engine: Engine, found: Promise<T>, hear: (found: T) => void): void {
    found.then((each) => {
      if (this.#settle !== undefined) hear(each);
    }, (error) => this.#lose(engine, error))
      .then(() => this.#go(), (error) => this.#settle?.reject(error));
  }

  #progress(play: Play): Progress {
    const { spec: { scenario, seed } } = play;
    // As the verdict counts: what is played of earlier stages is no run of its
    // own exercise.
    const [exercise] = this.#exercises;
    const isOwn = (each: Play): boolean => each.exercise === exercise;
    const done = [...this.#found.keys()].filter(isOwn).length;
    const underWay = this.#engines.flatMap((each) => [...each.underWay]);
    const left = [...this.#waiting, ...this.#again, ...underWay, play]
      .filter(isOwn).length;
    const own = this.#counted(exercise!);
    const failed = new Set(own.flatMap(([, finding]) => failedIn(finding)));
    return {
      done, of: done + left, scenario: scenario.name, seed,
      failed: [...failed],
    };
  }

  /** Checks that need no evidence from this trial: they fail in one before
   *  it, or are an earlier stage's, of which a sentence is told. */
  #shownBefore({ exercise, rank }: Play): string[] {
    if (exercise !== this.#exercises[0]) return [...exercise.checks.keys()];
    const before = this.#counted(exercise).filter(([play]) => play.rank < rank);
    return before.flatMap(([, finding]) => failedIn(finding));
  }

  #hear(play: Play, finding: Finding, isAlone: boolean): void {
    if (!this.#counts(play)) return;
    if (hasEndedSandbox(finding) && !isAlone) {
      this.#again.push(play);
      return;
    }
    this.#found.set(play, finding);
    const isLast = hasEndedSandbox(finding)
      || (this.#options.stopAtFirst === true && failedIn(finding).length > 0);
    const last = isLast ? play : this.#lastInBudget(play.exercise);
    if (last !== undefined) this.#endAt(last);
    if (finding.ended === undefined) this.#addOrderings(play, finding);
    this.#tell();
  }

  /** One livelock may be a rare one. Whoever has more gets no further runs. */
  #lastInBudget(exercise: Exercise): Play | undefined {
    const ended = this.#counted(exercise)
      .filter(([, finding]) => finding.ended !== undefined);
    return ended[LIVELOCKS_MAX - 1]?.[0];
  }

  /** Where the submission's own exercise ends early, no earlier stage is
   *  played. */
  #endAt({ exercise, rank }: Play): void {
    this.#ends.set(exercise, rank);
    const [own, ...stages] = this.#exercises;
    if (exercise === own) for (const each of stages) this.#ends.set(each, -1);
    this.#waiting = this.#waiting.filter((play) => this.#counts(play));
    this.#again = this.#again.filter((play) => this.#counts(play));
  }

  #addOrderings(play: Play, finding: Finding): void {
    if (this.#options.only !== undefined) return;
    const others = otherOrderings(play, finding)
      .filter((each) => this.#counts(each));
    if (others.length === 0) return;
    this.#waiting = [...this.#waiting, ...others]
      .toSorted((a, b) => a.rank - b.rank);
  }

  /** What it played goes back to the others. */
  #lose(engine: Engine, error: unknown): void {
    if (engine === this.#engines[0]) throw error;
    this.#engines = this.#engines.filter((each) => each !== engine);
    this.#waiting = [...this.#waiting, ...engine.underWay]
      .toSorted((a, b) => a.rank - b.rank);
    engine.underWay.clear();
  }
}

/** Somebody waits for a line, so nothing else begins beside it. */
function loadOf({ underWay, tracing }: Engine): number {
  return tracing === undefined ? underWay.size : Infinity;
}
