// Controls the section of the exercise page that compares the learner's
// scheduler with decisions recorded from a real scheduler. The section has a
// button, a progress bar and the result.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { isLoadFailure } from '../client/load-failure.ts';
import type { Bench } from './context.ts';
import { headView, meterView, wordsView } from './scheduler-comparison-view.ts';
import type { Judge } from './judge.ts';

interface UnderWay {
  readonly text: string;
  readonly ending: AbortController;
}

export class Decisions {
  readonly #bench: Bench;
  readonly #judge: () => Promise<Judge>;
  readonly #button: HTMLElement;
  /** The button's label while no scheduler comparison is running. */
  readonly #label: string;
  #underWay: UnderWay | undefined;
  /** The source text for which a finished comparison is shown. */
  #shown: string | undefined;

  constructor(bench: Bench, judge: () => Promise<Judge>) {
    this.#bench = bench;
    this.#judge = judge;
    this.#button = bench.part('.decisions-button');
    this.#label = this.#button.textContent ?? '';
  }

  /** Starts or stops the comparison. One button does both, so that it keeps the
   *  focus. */
  async toggle(): Promise<void> {
    if (this.#underWay === undefined) await this.#compare();
    else this.stop('Stopped before all tables were compared.');
  }

  /** Starts comparing the learner's scheduler with a real one after `text` has
   *  passed the exercise. Does nothing if the code has been edited since or has
   *  already been compared. */
  async passed(text: string): Promise<void> {
    const isKnown = (this.#underWay?.text ?? this.#shown) === text;
    if (!isKnown && text === this.#bench.editor.text) await this.#compare();
  }

  /** Handles an edit by stopping a running comparison and marking a finished
   *  one as stale. */
  changed(text: string): void {
    if (this.#underWay?.text !== text) {
      this.stop('Stopped, because you changed your code.');
    }
    this.#bench.part('.decisions-stale').hidden
      = this.#shown === undefined || this.#shown === text;
  }

  /** Ends the running comparison, if there is one, and says why. */
  stop(why: string): void {
    if (this.#underWay === undefined) return;
    this.#underWay.ending.abort();
    this.#enter(undefined, html`${why}`);
  }

  async #compare(): Promise<void> {
    const { data: { file }, editor: { text } } = this.#bench;
    const ending = new AbortController();
    const { signal } = ending;
    this.#enter({ text, ending }, html`Comparing.`);
    try {
      const judge = await this.#judge();
      const words = await judge.compare({ [file]: text }, (progress) => {
        this.#put('.decisions-body', meterView(progress));
      }, signal);
      if (signal.aborted) return;
      this.#enter(undefined, headView(words));
      this.#shown = text;
      this.#put('.decisions-body', wordsView(words));
    } catch (error) {
      if (!signal.aborted) this.#enter(undefined, failureView(error));
    }
  }

  /** Clears the scheduler comparison's previous result and shows the status
   *  message `says`. `underWay` is the comparison now running, if any. */
  #enter(underWay: UnderWay | undefined, says: Html): void {
    this.#underWay = underWay;
    this.#shown = undefined;
    this.#button.textContent = underWay ? 'Stop comparing' : this.#label;
    this.#bench.part('.decisions-stale').hidden = true;
    this.#put('.decisions-says', says);
    this.#put('.decisions-body', underWay ? meterView(undefined) : html``);
  }

  #put(selector: string, markup: Html): void {
    this.#bench.part(selector).innerHTML = markup.text;
  }
}

function failureView(error: unknown): Html {
  // Omit the reason if a file failed to load, because an error banner already
  // explains that.
  if (isLoadFailure(error)) return html`Nothing was compared.`;
  const words = error instanceof Error ? error.message : String(error);
  return html`Nothing was compared: ${words}`;
}
