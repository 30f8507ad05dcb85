// Plays and steps through the selected run of an experiment. Loaded on first
// interaction.
import { chosen, renew, storyView } from '../panel/panel.ts';
import type { Attach, Panel } from '../panel/panel.ts';
import { variantOf } from './experiment.ts';
import type { Experiment, Variant } from './experiment.ts';
import { pictureView, stepText, UNSEEN, variantTrack } from './view.ts';

const STEP_MS = 2_200;
const QUICK_MS = 110;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');

class Stepper implements Panel {
  readonly #frame: HTMLElement;
  readonly #experiment: Experiment;
  readonly #range: HTMLInputElement;
  /** The experiment's variants that the reader has watched to the end. Only
   *  their outcomes are revealed on the option buttons. */
  readonly #seen = new Set<Variant<unknown>>();
  #variant: Variant<unknown>;
  #step = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(frame: HTMLElement, experiment: Experiment) {
    this.#frame = frame;
    this.#experiment = experiment;
    this.#range = this.#part('[type=range]') as HTMLInputElement;
    this.#variant = this.#experiment.variants[0]!;
  }

  changed(): void {
    const { name, choices } = this.#experiment;
    const variant = variantOf(this.#experiment, choices.map((_, group) => (
      chosen(this.#frame, `${name}-${group}`))));
    if (variant === this.#variant) this.#go(Number(this.#range.value));
    else this.#choose(variant);
  }

  pressed(deed: string): void {
    if (deed === 'back') this.#go(this.#step - 1);
    else if (deed === 'forward') this.#go(this.#step + 1);
    else if (deed === 'open') this.#open();
    else if (this.#timer === undefined) this.#play();
    else this.#pause();
  }

  /** Starts playing the experiment's steps, unless the reader prefers reduced
   *  motion. */
  #open(): void {
    if (!reduced.matches) this.#play();
  }

  #pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#part('.play').textContent = 'Play';
  }

  #part(selector: string): Element {
    return this.#frame.querySelector(selector)!;
  }

  get #last(): number {
    return this.#variant.moments.length - 1;
  }

  #choose(variant: Variant<unknown>): void {
    this.#variant = variant;
    this.#range.max = String(this.#last);
    // With reduced motion, jump to the result. The reader can step back from
    // it.
    this.#go(reduced.matches ? this.#last : 0);
    this.#open();
  }

  /** Pauses at a step and announces it to screen readers. */
  #go(step: number): void {
    this.#pause();
    this.#show(step);
    const { says, because } = this.#variant.moments[this.#step]!;
    this.#part('.says').textContent = `${stepText(this.#variant, this.#step)
    }. ${says.replaceAll('*', '')} ${because}`;
  }

  #show(wanted: number): void {
    const variant = this.#variant;
    const step = Math.max(0, Math.min(this.#last, wanted));
    const moment = variant.moments[step]!;
    this.#step = step;
    this.#frame.classList.toggle('moves', !reduced.matches);
    renew(this.#frame, {
      '.story': storyView(moment),
      '.view': pictureView(this.#experiment.name, moment),
      '.scrubber svg': variantTrack(variant, step),
    });
    this.#part('.step').textContent = stepText(variant, step);
    this.#range.value = String(step);
    this.#range.setAttribute('aria-valuetext', stepText(variant, step));
    if (step === this.#last) this.#seen.add(variant);
    this.#showOutcomes();
  }

  #showOutcomes(): void {
    const others = this.#variant.chosen.slice(0, -1);
    this.#frame.querySelectorAll('.options b').forEach((tile, option) => {
      const variant = variantOf(this.#experiment, [...others, option]);
      const isSeen = this.#seen.has(variant);
      tile.textContent = isSeen ? variant.outcome : UNSEEN;
      tile.className = !isSeen ? '' : variant.isTrouble ? 'ill' : 'well';
    });
  }

  #play(): void {
    this.#pause();
    if (this.#step === this.#last) this.#show(0);
    this.#part('.play').textContent = 'Pause';
    const wait = (): void => {
      const { isQuick } = this.#variant.moments[this.#step]!;
      this.#timer = setTimeout(() => {
        this.#show(this.#step + 1);
        if (this.#step === this.#last) this.#pause();
        else wait();
      }, isQuick ? QUICK_MS : STEP_MS);
    };
    wait();
  }
}

export const attach: Attach = (frame, data) =>
  new Stepper(frame, data as Experiment);
