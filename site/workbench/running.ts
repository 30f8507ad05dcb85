// Judges what stands in the editor and shows what is known of it: the first
// failed check at once, a provisional verdict after each scenario was played
// once, and the whole one behind it. Plays one failed trial again.
import type { CheckResult, Verdict } from '../../grader/verdict/verdict.ts';
import { isLoadFailure } from '../client/load-failure.ts';
import type { Bench } from './bench.ts';
import type { Decisions } from './decisions.ts';
import type { HintPanel } from './hint-panel.ts';
import type { Judge, JudgeMaker, Known } from './judge.ts';
import { Stopped } from './judge.ts';
import { lastVerdict } from './last-verdict.ts';
import { Pointing } from './pointing.ts';
import { pointOf } from './replay-point.ts';
import type { Replaying } from './replay-dialog.ts';
import type { ReplayPoint } from './replay-point.ts';
import { ResultPanel } from './result-panel.ts';
import type { Saving } from './saving.ts';
import { choosePanel } from './tabs.ts';
import type { Values } from './values.ts';

/** 'first': each scenario once. 'behind': the rest, while the learner reads
 *  the provisional verdict. */
type Round = 'none' | 'first' | 'behind';

export class Running {
  readonly #bench: Bench;
  readonly #saving: Saving;
  readonly #hints: HintPanel;
  readonly #panel: ResultPanel;
  readonly #pointing: Pointing;
  #values: Values | undefined;
  #decisions: Decisions | undefined;
  #makeJudge: JudgeMaker | undefined;
  #judge: Promise<Judge> | undefined;
  #verdict: Verdict | undefined;
  /** Checks that are known to fail while there is no verdict yet. */
  #failing: readonly CheckResult[] = [];
  #judged = '';
  #round: Round = 'none';
  /** Counts runs: what is said of an older one is nobody's. */
  #run = 0;

  constructor(bench: Bench, saving: Saving, hints: HintPanel) {
    this.#bench = bench;
    this.#saving = saving;
    this.#hints = hints;
    this.#panel = new ResultPanel(bench);
    this.#pointing = new Pointing(bench);
  }

  /** The last verdict that was shown. */
  get verdict(): Verdict | undefined {
    return this.#verdict;
  }

  /** The text that is judged, or was last. */
  get judged(): string {
    return this.#judged;
  }

  judgedBy(make: JudgeMaker | undefined): void {
    this.#makeJudge = make;
  }

  /** The learner begins to work: the first run shall not wait for workers. */
  async warm(): Promise<void> {
    try {
      (await this.#judgeForIt()).warm();
    } catch {
      // The run will say it.
    }
  }

  /** Judges what stands in the editor. */
  async run(): Promise<void> {
    if (this.#round === 'first' || this.#makeJudge === undefined) return;
    await this.stop();
    this.#decisions?.stop('Stopped, so that the checks can run.');
    const { data, editor: { text } } = this.#bench;
    const run = this.#run += 1;
    const before = { verdict: this.#verdict, text: this.#judged };
    this.#verdict = undefined;
    this.#failing = [];
    this.#judged = text;
    this.#enter('first');
    this.changed(text);
    this.#bench.notice('');
    try {
      await this.#panel.load();
      this.#panel.begin();
      const judge = await this.#judgeForIt();
      const verdict = await judge.run({ [data.file]: text }, (known) => {
        if (run === this.#run) this.#hear(known, text);
      });
      if (run === this.#run) {
        const isFirst = this.#saving.work.hasPassed !== true;
        await this.show(verdict, text);
        if (verdict.status === 'pass') void this.#passed(text, isFirst);
      }
    } catch (error) {
      if (run === this.#run) await this.#failed(error, before);
    } finally {
      if (run === this.#run) this.#enter('none');
    }
  }

  /** Shows what follows a pass. The shop comes first, because it shares its
   *  worker with the comparison and the learner waits for it. */
  async #passed(text: string, isFirst: boolean): Promise<void> {
    const run = this.#run;
    if (isFirst) await this.goOnDuty(false);
    if (run === this.#run) await this.playBoth();
    const decisions = await this.#loadDecisions();
    if (run === this.#run) await decisions?.passed(text);
  }

  /** Shows the file that passed beside the engine's part, where the exercise
   *  has a scenario for that. */
  async playBoth(): Promise<void> {
    if (!this.#bench.root.querySelector('.both')) return;
    const [text, run] = [this.#judged, this.#run];
    const source = { [this.#bench.data.file]: text };
    // Says nothing where the code does not arrive; the page tells that itself.
    const loaded = await import('./side-by-side.ts').catch(() => undefined);
    await loaded?.showSideBySide(this.#bench,
      async () => (await this.#judgeForIt()).sideBySide(source),
      () => run === this.#run);
  }

  /** Offers both runs, or takes them away, and forgets those shown before. */
  #offerBoth(isOffered: boolean): void {
    const both = this.#bench.root.querySelector<HTMLElement>('.both');
    if (both === null) return;
    both.hidden = !isOffered;
    for (const part of both.querySelectorAll('.both-says, .both-body')) {
      part.replaceChildren();
    }
  }

  /** Begins to compare the file with a real scheduler, or stops to. */
  async toggleDecisions(): Promise<void> {
    await (await this.#loadDecisions())?.toggle();
  }

  /** Gives undefined on a page that is not about the scheduler, and if the code
   *  does not arrive, which the page says by itself. */
  async #loadDecisions(): Promise<Decisions | undefined> {
    if (!this.#bench.root.querySelector('.decisions')) return undefined;
    const loaded = await import('./decisions.ts').catch(() => undefined);
    return this.#decisions ??= loaded
      && new loaded.Decisions(this.#bench, () => this.#judgeForIt());
  }

  #hear(known: Known, text: string): void {
    if (known.kind === 'progress') this.#panel.progress(known.progress);
    else if (known.kind === 'provisional') {
      void this.#showProvisional(known.verdict, text);
    } else if (this.#round === 'first') this.#hearFailed(known.check);
    else if (this.#verdict !== undefined && known.check.lens !== undefined) {
      void this.#showProvisional(explained(this.#verdict, known.check), text);
    }
  }

  #hearFailed(check: CheckResult): void {
    this.#failing = [
      ...this.#failing.filter(({ id }) => id !== check.id), check,
    ];
    this.#panel.failed(this.#failing);
    this.point();
  }

  /** Marks the line that led to a failed check: to this one, or else to the
   *  one that the learner looks at. */
  point(check?: string): void {
    const known = [check, this.#pointing.check, this.#panel.first];
    const failed = known.map((id) => id && this.resultOf(id))
      .find((result) => result && result.status === 'fail');
    if (failed) this.#pointing.atCheck(failed);
    else this.#pointing.none();
    this.changed(this.#bench.editor.text);
  }

  /** What fails now will fail, so it is kept; a pass is not one yet. */
  async #showProvisional(verdict: Verdict, text: string): Promise<void> {
    this.#enter('behind');
    await this.draw(verdict, text, true);
    if (verdict.status === 'fail') {
      await this.#saving.judged(verdict, text, false);
    }
    if (this.#bench.editor.text !== text) await this.stop();
  }

  /** Ends what is under way. */
  async stop(): Promise<void> {
    if (this.#round === 'none') return;
    (await this.#judge)?.stop();
  }

  /** Shows a verdict on a text, by default on what stands in the editor, and
   *  keeps it. */
  async show(
    verdict: Verdict, text = this.#bench.editor.text,
  ): Promise<void> {
    await this.draw(verdict, text);
    await this.#saving.judged(verdict, text);
  }

  /** Draws the verdict of before a reload, on the text that it was given. */
  async recall(): Promise<void> {
    const judged = await lastVerdict(this.#bench.data.slug);
    if (judged === undefined || this.#round !== 'none') return;
    try {
      await this.draw(judged.verdict, judged.text);
    } catch {
      // An older course judged, whose checks this page does not know.
      this.#verdict = undefined;
      this.#panel.idle();
    }
  }

  /** Draws a verdict on a text; keeps nothing. */
  async draw(
    verdict: Verdict, text: string, isProvisional = false,
  ): Promise<void> {
    const { editor, part } = this.#bench;
    const { lineOf, stateGlyph } = await this.#panel.load();
    this.#verdict = verdict;
    this.#judged = text;
    this.#panel.verdict(verdict, isProvisional);
    part('.panel-tabs [data-panel=result] .panel-state').innerHTML
      = stateGlyph(verdict).text;
    this.#hints.show(verdict);
    this.#offerBoth(verdict.status === 'pass' && !isProvisional);
    const { error } = verdict;
    const line = error?.where && lineOf(error.where);
    if (error && line) this.#pointing.atError(error, line);
    else this.point();
    this.changed(editor.text);
  }

  /** The learner typed: the verdict is about another text now, and nobody
   *  waits for the rest of it. */
  changed(text: string): void {
    const isAbout = this.#verdict !== undefined || this.#round !== 'none';
    const isStale = isAbout && text !== this.#judged;
    this.#bench.part('.result').toggleAttribute('data-stale', isStale);
    this.#pointing.show(isStale);
    this.#decisions?.changed(text);
    if (isStale && this.#round === 'behind') void this.stop();
  }

  /** The result of a check, as far as it is known. */
  resultOf(check: string): CheckResult | undefined {
    const known = this.#verdict?.checks.find(({ id }) => id === check);
    // A closed gate leaves a check unjudged that was seen to fail.
    return known?.replay ? known
      : this.#failing.find(({ id }) => id === check) ?? known;
  }

  /** Plays the failed trial of a check again, in a player: at once up to the
   *  first wrong step, or paused before it. */
  async replayCheck(check: string, isPlayed: boolean): Promise<void> {
    const failed = this.resultOf(check);
    const point = failed && pointOf(failed);
    if (point) await this.replay(point, this.#judged, { failed, isPlayed });
  }

  /** Shows what the line with the cursor had in hand, or no longer: in the run
   *  that the learner looks at, if one failed. */
  async toggleValues(): Promise<void> {
    const { data: { file }, editor } = this.#bench;
    const { Values } = await import('./values.ts');
    this.#values ??= new Values(this.#bench, async (wanted) =>
      (await this.#judgeForIt()).values({ [file]: editor.text }, wanted));
    const { check } = this.#pointing;
    const replay = check === undefined ? undefined
      : this.resultOf(check)?.replay;
    await this.#values.toggle(replay ?? {});
  }

  /** Plays one trial of a text again, in a player. */
  async replay(
    point: ReplayPoint, text: string, more: Partial<Replaying> = {},
  ): Promise<void> {
    const { replayIn } = await import('./replay-dialog.ts');
    await replayIn({
      dialog: this.#bench.part<HTMLDialogElement>('.replay'),
      point,
      ...more,
      play: async () => (await this.#judgeForIt())
        .replay({ [this.#bench.data.file]: text }, point),
    });
  }

  /** Shows the file that passed at work in the ferry shop. */
  async goOnDuty(isAsked: boolean): Promise<void> {
    const { data: { file }, editor } = this.#bench;
    const [verdict, text, run] = [this.#verdict, this.#judged, this.#run];
    if (verdict === undefined) return;
    const { goOnDuty } = await import('../pass-demo/scene.ts');
    await goOnDuty({
      bench: this.#bench, verdict, isAsked,
      play: async () => (await this.#judgeForIt()).shop({ [file]: text }),
      isCurrent: () => run === this.#run && (isAsked || editor.text === text),
    });
  }

  #judgeForIt(): Promise<Judge> {
    const { data: { slug }, language } = this.#bench;
    this.#judge ??= Promise.resolve(this.#makeJudge!(slug, language));
    // Another run tries again.
    this.#judge.catch(() => {
      this.#judge = undefined;
    });
    return this.#judge;
  }

  /** What was known before the run stands there again. */
  async #failed(
    error: unknown,
    before: { readonly verdict: Verdict | undefined; readonly text: string },
  ): Promise<void> {
    if (this.#round === 'behind') this.#panel.stopped();
    else if (before.verdict !== undefined) {
      // What failed in this run says nothing about that one.
      this.#failing = [];
      this.#panel.forget();
      await this.draw(before.verdict, before.text);
    } else this.#panel.idle();
    if (error instanceof Stopped || isLoadFailure(error)) return;
    const words = error instanceof Error ? error.message : String(error);
    this.#bench.notice(`The grader could not start: ${words}`);
  }

  #enter(round: Round): void {
    const { root } = this.#bench;
    this.#round = round;
    for (const button of root.querySelectorAll('.run-button')) {
      button.toggleAttribute('disabled', round === 'first');
    }
    if (round !== 'first') return;
    this.#pointing.none();
    this.#offerBoth(false);
    choosePanel(root, 'result');
  }
}

/** With the line that led to a failure, if the verdict has that failure. */
function explained(verdict: Verdict, { id, lens }: CheckResult): Verdict {
  const checks = verdict.checks.map((check) => (
    check.id !== id || check.status !== 'fail' ? check
      : { ...check, ...lens && { lens } }));
  return { ...verdict, checks };
}
