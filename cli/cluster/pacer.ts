// Runs a kernel at the pace of this machine's clock, or a multiple of it, in
// slices between which Node serves its sockets. A cluster that cannot keep up
// falls behind and goes on answering.

import type { Micros } from '../../engine/entry/client.ts';
import type { Kernel } from '../../engine/entry/serving.ts';

export interface PacerOptions {
  readonly kernel: Kernel<object>;
  /** Seconds of the cluster in one second of this machine. */
  readonly speed: number;
  /** Runs before each slice, while the kernel stands still. */
  readonly before: () => void;
  /** Runs after each slice. */
  readonly after: () => void;
  /** Hears what a slice or a hook has thrown. The pacer goes on. */
  readonly failed: (error: unknown) => void;
}

/** Time by which the kernel may be ahead of the clock. One request is several
 *  messages, 50 µs apart, and a timer of Node's takes a millisecond. */
const AHEAD_MICROS: Micros = 3_000;
const SLICE_MS = 4;
/** Entries of the agenda between two looks at the clock. */
const ENTRIES_PER_LOOK = 32;
const SLEEP_MS_MAX = 1_000;
/** Lead of this machine's date at which the cluster's date jumps to it. */
const DRIFT_MICROS_MAX: Micros = 1_000_000;

export class Pacer {
  readonly #options: PacerOptions;
  readonly #startMs = performance.now();
  readonly #start: Micros;
  #slice: Promise<void> | undefined;
  #cancel: (() => void) | undefined;
  /** True if the next slice is wanted at once. */
  #isWoken = false;
  #isOver = false;

  constructor(options: PacerOptions) {
    this.#options = options;
    this.#start = options.kernel.now;
    this.wake();
  }

  /** Time by which the cluster lags behind its clock. */
  get behind(): Micros {
    const { agenda } = this.#options.kernel;
    return Math.max(0, this.#clock() - agenda.nextAt);
  }

  /** Asks for a slice as soon as Node has served its sockets. */
  wake(): void {
    if (this.#isWoken || this.#isOver) return;
    this.#isWoken = true;
    if (this.#slice === undefined) this.#plan();
  }

  /** Resolves once the kernel stands still for good. */
  async end(): Promise<void> {
    this.#isOver = true;
    this.#cancel?.();
    await this.#slice;
  }

  #clock(): Micros {
    const passedMs = performance.now() - this.#startMs;
    return this.#start + Math.floor(passedMs * 1000 * this.#options.speed);
  }

  #plan(): void {
    this.#cancel?.();
    if (this.#isOver) return;
    const { kernel, speed } = this.#options;
    const begin = (): void => {
      this.#isWoken = false;
      // Hooks may call `wake`, which has to find the slice under way.
      this.#slice = Promise.resolve().then(async () => {
        await this.#run();
        this.#slice = undefined;
        this.#plan();
      });
    };
    const wait = kernel.agenda.nextAt - this.#clock();
    if (this.#isWoken || wait <= 0) {
      const immediate = setImmediate(begin);
      this.#cancel = () => clearImmediate(immediate);
    } else {
      const ms = Math.min(wait / 1000 / speed, SLEEP_MS_MAX);
      const timer = setTimeout(begin, ms);
      this.#cancel = () => clearTimeout(timer);
    }
  }

  async #run(): Promise<void> {
    const { kernel, before, after, failed } = this.#options;
    const { agenda } = kernel;
    const clock = this.#clock();
    const until = clock + AHEAD_MICROS;
    const endsAt = performance.now() + SLICE_MS;
    let entries = 0;
    // Stopping at the last entry keeps the kernel from moving on to `until`,
    // which would leave the next request no room ahead of the clock.
    const isDone = (): boolean => {
      entries += 1;
      return agenda.nextAt > until || this.#isOver
        || (entries % ENTRIES_PER_LOOK === 0 && performance.now() > endsAt);
    };
    try {
      kernel.now = Math.max(kernel.now, Math.min(clock, agenda.nextAt));
      this.#followDate(clock);
      before();
      if (agenda.nextAt <= until) await kernel.runAsync(until, isDone);
      if (!this.#isOver) after();
    } catch (error) {
      failed(error);
    }
  }

  /** Moves the cluster's date forward after this machine has slept, which the
   *  clock does not count. Clients work out ages by their own date. */
  #followDate(clock: Micros): void {
    const { machines } = this.#options.kernel;
    const offset = Date.now() * 1000 - clock;
    const [first] = machines.values();
    if (offset - first!.wallOffset < DRIFT_MICROS_MAX) return;
    for (const machine of machines.values()) machine.wallOffset = offset;
  }
}
