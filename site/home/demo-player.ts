// Drives the home page demo. The display depends only on the simulated run, the
// current time and whether Kubernetes names are shown.
import type { Millis } from '../../engine/index.ts';
import { shopAt } from '../ferry-shop/shop-state.ts';
import type { Phase } from './demo-phases.ts';
import type { Press } from './worker-messages.ts';
import { BEGINS_MS, OPENS_MS } from './start-times.ts';
import { Runner } from './demo-simulation.ts';
import type { Run } from './demo-simulation.ts';
import { Screen } from './demo-view.ts';
import { momentAt, partsOf } from './time-slider.ts';
import type { TrackSegment } from './time-slider.ts';

/** A long phase of the demo, such as the wait before Pods are evicted, is sped
 *  up so that it plays in this much real time. Shorter phases play at normal
 *  speed. */
const STRETCH_MS = 8_000;
/** Caps the wall time counted per frame, so that a suspended tab does not try
 *  to catch up. */
const FRAME_MS_MAX = 100;
/** When playback gets this close to the end of what has been simulated, the
 *  worker simulates more. */
const AHEAD_MS = 20_000;
/** Playback pauses after this long without any interaction. */
const IDLE_MS = 180_000;
/** Subtracted from the end of a demo phase, in milliseconds, to get a time that
 *  is still inside the phase. */
const JUST_BEFORE = 1;

const reduced = matchMedia('(prefers-reduced-motion: reduce)');

export class Live {
  readonly #screen: Screen;
  readonly #runner: Runner;
  #run: Run | undefined;
  #presses: readonly Press[] = [];
  #at: Millis = OPENS_MS;
  /** The furthest simulated time that playback reached before the user first
   *  switched a node off. */
  #latest: Millis = OPENS_MS;
  #isPlaying = false;
  /** The time at which playback pauses if the user stays idle. */
  #restsAt: Millis = 0;
  #lastFrame = 0;
  /** True while the worker is simulating the effect of a power switch that the
   *  user pressed. */
  #isWaiting = false;
  /** Set if the user pressed Forward but the next phase has not been simulated
   *  yet. It holds the simulated time of the press, and the step is taken when
   *  the worker delivers more. */
  #owesStepAt: Millis | undefined;

  constructor(root: HTMLElement) {
    this.#screen = new Screen(root);
    this.#runner = new Runner((run) => this.#take(run), (why) => {
      this.#isPlaying = false;
      this.#screen.fail(why);
    });
    this.#runner.play([], OPENS_MS);
    matchMedia('(width < 1000px)').addEventListener('change', () => {
      this.#draw();
    });
  }

  // ---- what the reader does ----

  press(button: HTMLElement): void {
    const { node } = button.dataset;
    if (node !== undefined) this.#switch(node);
    else if (button.matches('.names')) {
      this.#screen.toggleNames();
      this.#draw();
    } else if (this.#isWaiting) return;
    else if (button.matches('.play')) this.#toggle();
    else if (button.matches('.back')) this.#step(-1);
    else if (button.matches('.forward')) this.#step(1);
  }

  /** Seeks to a slider position. */
  go(value: number): void {
    if (this.#isWaiting) return;
    this.#isPlaying = false;
    this.#at = momentAt(this.#parts, value);
    this.#draw();
  }

  play(): void {
    if (this.#isPlaying) return;
    this.#isPlaying = true;
    this.#restsAt = this.#at + IDLE_MS;
    this.#lastFrame = performance.now();
    requestAnimationFrame((now) => this.#frame(now));
    this.#draw();
  }

  /** Toggles a node's power, discarding any later switch presses. */
  #switch(node: string): void {
    const before = this.#presses.filter(({ at }) => at <= this.#at);
    const last = before.findLast(({ text }) => text.endsWith(` ${node}`));
    const isDark = last?.text.startsWith('crash') ?? false;
    const at = Math.max(Math.ceil(this.#at), (before.at(-1)?.at ?? 0) + 1);
    this.#presses = [
      ...before, { at, text: `${isDark ? 'start' : 'crash'} ${node}` },
    ];
    this.#at = at;
    this.#isWaiting = true;
    this.#screen.wait(node);
    this.#runner.play(this.#presses, at);
  }

  #toggle(): void {
    if (this.#isPlaying) {
      this.#isPlaying = false;
      this.#draw();
    } else if (reduced.matches) this.#step(1);
    else {
      if (this.#hasEnded) this.#at = this.#presses[0]!.at;
      this.play();
    }
  }

  /** Steps to the next or previous phase. With reduced motion, goes to the
   *  phase's end instead of its start. */
  #step(by: 1 | -1): void {
    const parts = this.#parts;
    const index = parts.findLastIndex(({ from }) => from <= this.#at);
    const now = parts[index]!;
    if (reduced.matches) {
      const end = now.to - JUST_BEFORE;
      const isBetween = by === 1 ? this.#at < end : this.#at > end;
      const next = parts[index + (isBetween ? 0 : by)];
      if (next !== undefined) this.#at = next.to - JUST_BEFORE;
      else if (by === 1 && !this.#isOpen && !this.#run!.isWhole) {
        this.#owesStepAt = this.#at;
      } else if (by === 1) this.#at = now.to;
    } else if (by === 1) this.#at = parts[index + 1]?.from ?? now.to;
    else {
      const isNear = (this.#at - now.from) / this.#speed < 1_000;
      this.#at = (isNear ? parts[index - 1] ?? now : now).from;
    }
    this.#draw();
  }

  // ---- time ----

  get #stretches(): readonly Phase[] {
    const { stretches = [] } = this.#run ?? {};
    return stretches.length > 0 ? stretches
      : [{ chapter: 'well', from: BEGINS_MS, to: this.#latest }];
  }

  get #isOpen(): boolean {
    return (this.#run?.stretches.length ?? 0) === 0;
  }

  get #parts(): readonly TrackSegment[] {
    return partsOf(this.#stretches, this.#isOpen);
  }

  get #hasEnded(): boolean {
    return !this.#isOpen && this.#run!.isWhole
      && this.#at >= this.#stretches.at(-1)!.to;
  }

  /** The playback speed, in simulated milliseconds per wall millisecond. */
  get #speed(): number {
    if (this.#isOpen) return 1;
    const stretches = this.#stretches;
    const { from, to } = stretches.findLast((each) => each.from <= this.#at)
      ?? stretches[0]!;
    return Math.max(1, (to - from) / STRETCH_MS);
  }

  #take(run: Run): void {
    this.#run = run;
    const isAnswer = this.#isWaiting;
    this.#isWaiting = false;
    if (isAnswer && reduced.matches) {
      const part = this.#parts.findLast(({ from }) => from <= this.#at)!;
      this.#at = part.to - JUST_BEFORE;
    } else if (isAnswer) this.play();
    const owesStep = !isAnswer && this.#owesStepAt === this.#at;
    this.#owesStepAt = undefined;
    if (owesStep) this.#step(1);
    this.#draw();
  }

  #frame(now: number): void {
    if (!this.#isPlaying) return;
    const passed = Math.min(FRAME_MS_MAX, now - this.#lastFrame);
    this.#lastFrame = now;
    if (this.#run !== undefined && !this.#isWaiting) this.#advance(passed);
    this.#draw();
    requestAnimationFrame((next) => this.#frame(next));
  }

  #advance(passed: number): void {
    const { film } = this.#run!.reel;
    const end = this.#isOpen ? film.to : this.#stretches.at(-1)!.to;
    this.#at = Math.min(end, this.#at + passed * this.#speed);
    if (this.#isOpen) {
      this.#latest = Math.max(this.#latest, this.#at);
      if (this.#at > this.#restsAt) this.#isPlaying = false;
      if (film.to - this.#at < AHEAD_MS && this.#run!.isWhole) {
        this.#run = { ...this.#run!, isWhole: false };
        this.#runner.play([], this.#at);
      }
    } else if (this.#hasEnded) this.#isPlaying = false;
  }

  #draw(): void {
    if (this.#run === undefined || this.#isWaiting) return;
    const { reel } = this.#run;
    const speed = this.#isPlaying ? this.#speed : 1;
    this.#screen.draw({
      shop: shopAt(reel, this.#at), reel, speed,
      stretches: this.#stretches, parts: this.#parts, isOpen: this.#isOpen,
      isPlaying: this.#isPlaying, hasEnded: this.#hasEnded,
    });
  }
}
