// Keeps on this device what the learner types and reaches, and says when.
// Two tabs with one exercise never write over each other's text unasked.
import type { Verdict } from '../../grader/verdict/verdict.ts';
import type { ExerciseProgress } from '../../grader/progress/index.ts';
import type { Bench } from './bench.ts';
import { dropDraft, keepDraft, takeDrafts } from './drafts.ts';
import { keepVerdict } from './last-verdict.ts';
import { listenToOtherTabs, tellOtherTabs } from './other-tabs.ts';
import { askToPersist } from './persisting.ts';
import type { Typed } from './saved-text.ts';
import { change, workOn } from './store.ts';
import { timeAfter, whenText } from './when.ts';

/** After the last key; and while somebody types fluently, this often. */
const PAUSE_MS = 400;
const WAIT_MAX_MS = 2_000;

type Part = Pick<Bench, 'part'>;

/** How texts are stored; not needed before somebody types. */
const texts = (): Promise<typeof import('./saved-text.ts')> => (
  import('./saved-text.ts')
);

/** Who puts another text into the editor, or asks which one is to stand. */
export interface TextHost {
  /** Another tab wrote it on the text that stands here. */
  follow(text: string): void;
  /** Another tab wrote a text, and something else was typed here. */
  ask(savedAt: string): void;
}

export class Saving {
  readonly #bench: Part;
  readonly #slug: string;
  readonly #sitting = {
    id: Math.random().toString(36).slice(2),
    beganAt: new Date().toISOString(),
  };
  #host: TextHost | undefined;
  /** As stored, or as this tab last read it. */
  #work: ExerciseProgress;
  #judged: string | undefined;
  /** Not stored yet. */
  #typed: Typed | undefined;
  #isAsking = false;
  #last: Promise<void> = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #waitsSince = 0;

  private constructor(bench: Part, slug: string, work: ExerciseProgress) {
    this.#bench = bench;
    this.#slug = slug;
    this.#work = work;
    listenToOtherTabs(slug, () => void this.#look());
    this.#show(work.savedAt);
    this.#listen();
  }

  static async of(bench: Part, slug: string): Promise<Saving> {
    await takeDrafts(slug, async (typed) => (
      await (await texts()).absorb(slug, typed) !== undefined
    ));
    return new Saving(bench, slug, await workOn(slug));
  }

  /** What is known of this exercise. */
  get work(): ExerciseProgress {
    return this.#work;
  }

  tellOfOtherTabs(host: TextHost): void {
    this.#host = host;
  }

  /** The learner is about to type. */
  warm(): void {
    texts().catch(() => {
      // Each save tries again, and keeps a draft meanwhile.
    });
  }

  /** The learner typed: the text is saved once they pause. */
  changed(text: string): void {
    const { savedAt: over } = this.#work;
    if (this.#typed === undefined && text === this.#work.text) return;
    if (this.#typed === undefined) this.#waitsSince = Date.now();
    this.#typed = { text, savedAt: timeAfter(over), over };
    const left = this.#waitsSince + WAIT_MAX_MS - Date.now();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(
      () => void this.save(), Math.max(0, Math.min(PAUSE_MS, left)),
    );
  }

  /** Another text is about to take the place of this one as a whole. */
  replacing(text: string): void {
    const { text: stored, savedAt } = this.#work;
    if (this.#typed === undefined && stored === undefined) return;
    const written = this.#typed
      ?? { text, savedAt: savedAt ?? timeAfter(undefined) };
    this.#last = this.#last.then(async () => {
      await (await texts()).keepReplaced(this.#slug, written);
    });
  }

  /** Stores what was typed, if anything was; one write after the other. */
  save(): Promise<void> {
    clearTimeout(this.#timer);
    return this.#last = this.#last.then(() => this.#save());
  }

  async #save(): Promise<void> {
    const typed = this.#typed;
    if (typed === undefined) return;
    const outcome = await texts().then(({ saveText }) => (
      saveText(this.#slug, typed, { ...this.#sitting, judged: this.#judged })
    ), () => undefined);
    if (outcome === undefined) {
      keepDraft(this.#slug, this.#sitting.id, typed);
      this.#say('This browser does not let the page save.');
      return;
    }
    const isAll = this.#typed === typed;
    if (isAll) dropDraft(this.#slug, this.#sitting.id);
    if (outcome.isConflict) {
      this.#ask(outcome.now);
      return;
    }
    // What was typed meanwhile was typed on this text.
    if (isAll) this.#typed = undefined;
    else this.#typed = { ...this.#typed!, over: typed.savedAt };
    this.#work = outcome.now;
    this.#show(typed.savedAt);
    tellOtherTabs([this.#slug]);
    void askToPersist();
  }

  /** The learner says which of two texts is to stand; the other is kept. */
  async settle(text: string): Promise<void> {
    const { savedAt } = await workOn(this.#slug);
    const chosen = { text, savedAt: timeAfter(savedAt) };
    const now = await (await texts()).settle(this.#slug, chosen);
    if (now === undefined) return;
    this.#isAsking = false;
    if (this.#typed?.text === text) this.#typed = undefined;
    else if (this.#typed) this.#typed = { ...this.#typed, over: now.savedAt };
    this.#work = now;
    this.#show(now.savedAt);
    tellOtherTabs([this.#slug]);
  }

  /** The learner opened hints: how many, by check. */
  async hinted(check: string, seen: number): Promise<void> {
    await this.#note(({ hints = {}, ...old }) => ({
      ...old,
      hints: { ...hints, [check]: Math.max(hints[check] ?? 0, seen) },
    }));
  }

  /** A text was judged. `isWhole`: all seeds were played, so that the points
   *  count. */
  async judged(
    verdict: Verdict, text: string, isWhole = true,
  ): Promise<void> {
    this.#judged = text;
    const { withVerdict } = await texts();
    await this.#note((old) => withVerdict(old, verdict, isWhole));
    await keepVerdict(this.#slug, { verdict, text });
  }

  async #note(
    noted: (old: ExerciseProgress) => ExerciseProgress,
  ): Promise<void> {
    const { text, savedAt } = this.#work;
    const now = await change(this.#slug, noted) ?? noted(this.#work);
    // The text is another tab's concern until this one has looked at it.
    this.#work = { ...now, text, savedAt };
  }

  #listen(): void {
    const leave = (): void => {
      if (this.#typed === undefined) return;
      keepDraft(this.#slug, this.#sitting.id, this.#typed);
      void this.save();
    };
    addEventListener('pagehide', leave);
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'hidden') leave();
      else void this.#look();
    });
  }

  /** Another tab may have written. */
  async #look(): Promise<void> {
    const now = await workOn(this.#slug);
    const { text, savedAt } = now;
    if (text === undefined || savedAt === this.#work.savedAt) return;
    if (this.#typed !== undefined) {
      await this.save();
      return;
    }
    this.#work = now;
    this.#show(savedAt);
    this.#host?.follow(text);
  }

  #ask({ savedAt = '' }: ExerciseProgress): void {
    if (this.#isAsking) return;
    this.#isAsking = true;
    this.#say('Kept as a version');
    this.#host?.ask(savedAt);
  }

  #show(savedAt: string | undefined): void {
    this.#say(savedAt === undefined ? 'The starter, unchanged'
      : `Saved on this device, ${whenText(savedAt)}`);
  }

  #say(words: string): void {
    this.#bench.part('.saved').textContent = words;
  }
}
