// The <cw-same-day> element. It shows two clusters that get the same Pods over
// a simulated day, one spreading them and one bin packing them, with a shared
// slider for the hour.
import type { Day } from './hourly-placement.ts';
import { dayTrack, sidesView, storyView } from './view.ts';
import { clockOf, tellingOf } from './captions.ts';

const HOUR_MS = 1_800;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');

class SameDay extends HTMLElement {
  #day!: Day;
  #step = 0;
  #timer: ReturnType<typeof setInterval> | undefined;

  connectedCallback(): void {
    this.#day = JSON.parse(this.querySelector('script')!.textContent) as Day;
    for (const part of this.querySelectorAll<HTMLInputElement>(':disabled')) {
      part.disabled = false;
    }
    this.dataset['ready'] = '';
    this.addEventListener('click', ({ target }) => {
      const looks = (target as Element).closest('button')?.classList;
      if (looks?.contains('back')) this.#go(this.#step - 1);
      else if (looks?.contains('forward')) this.#go(this.#step + 1);
      else if (looks?.contains('play')) {
        if (this.#timer === undefined) this.#play();
        else this.#pause();
      }
    });
    this.#range.addEventListener('input', () => {
      this.#go(Number(this.#range.value));
    });
  }

  disconnectedCallback(): void {
    this.#pause();
  }

  /** Starts autoplay, unless the reader prefers reduced motion. */
  playOnce(): void {
    if (!reduced.matches) this.#play();
  }

  get #range(): HTMLInputElement {
    return this.querySelector('input')!;
  }

  get #last(): number {
    return this.#day.hours.length - 1;
  }

  /** Pauses at a step and announces it to screen readers. */
  #go(step: number): void {
    this.#pause();
    this.#show(step);
    const { says, because } = tellingOf(this.#day, this.#step);
    this.querySelector('.says')!.textContent
      = `${this.#clock}. ${says.replaceAll('*', '')} ${because}`;
  }

  get #clock(): string {
    return clockOf(this.#day.hours[this.#step]!.hour);
  }

  #show(step: number): void {
    this.#step = Math.max(0, Math.min(this.#last, step));
    this.classList.toggle('moves', !reduced.matches);
    const parts = {
      '.story': storyView, '.sides': sidesView, '.scrubber svg': dayTrack,
    };
    for (const [selector, view] of Object.entries(parts)) {
      this.querySelector(selector)!.innerHTML
        = view(this.#day, this.#step).text;
    }
    this.querySelector('.clock')!.textContent = this.#clock;
    this.#range.value = String(this.#step);
    this.#range.setAttribute('aria-valuetext', this.#clock);
  }

  #play(): void {
    if (this.#step === this.#last) this.#show(0);
    this.querySelector('.play')!.textContent = 'Pause';
    this.#timer = setInterval(() => {
      this.#show(this.#step + 1);
      if (this.#step === this.#last) this.#pause();
    }, HOUR_MS);
  }

  #pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    const button = this.querySelector('.play');
    if (button) button.textContent = 'Play';
  }
}

customElements.define('cw-same-day', SameDay);
