// Runs the simulation kernel in real time, or a multiple of it. The kernel runs
// in short slices, so that Node can serve its sockets in between. A cluster
// that cannot keep up falls behind, but stays responsive.

import type { Micros } from '../../engine/entry/api-client.ts';
import type { Kernel } from '../../engine/entry/served-cluster.ts';

export interface PacerOptions {
  readonly kernel: Kernel<object>;
  /** Simulated seconds per real second. */
  readonly speed: number;
  /** Runs before each time slice, while the kernel is idle. */
  readonly before: () => void;
  /** Runs after each time slice. */
  readonly after: () => void;
  /** Receives errors thrown by a slice or a hook. The pacer keeps running. */
  readonly failed: (error: unknown) => void;
}

/** How far simulated time may run ahead of real time. An API request involves
 *  several messages 50 µs apart, and waiting on a Node timer for each would
 *  take at least a millisecond. */
const AHEAD_MICROS: Micros = 3_000;
const SLICE_MS = 4;
/** How many scheduled events run between two checks of the real clock. */
const ENTRIES_PER_LOOK = 32;
const SLEEP_MS_MAX = 1_000;
/** How far the cluster's date may trail the system's before it jumps
 *  forward. */
const DRIFT_MICROS_MAX: Micros = 1_000_000;

export class Pacer {
  readonly #options: PacerOptions;
  readonly #startMs = performance.now();
  readonly #start: Micros;
  #slice: Promise<void> | undefined;
  #cancel: (() => void) | undefined;
  /** Whether the simulation should run again at once instead of waiting for its
   *  next scheduled event. */
  #isWoken = false;
  #isOver = false;

  constructor(options: PacerOptions) {
    this.#options = options;
    this.#start = options.kernel.now;
    this.wake();
  }

  /** How far the simulation lags behind the time that it should have
   *  reached. */
  get behind(): Micros {
    const { agenda } = this.#options.kernel;
    return Math.max(0, this.#clock() - agenda.nextAt);
  }

  /** Runs the simulation again as soon as Node has handled pending I/O. */
  wake(): void {
    if (this.#isWoken || this.#isOver) return;
    this.#isWoken = true;
    if (this.#slice === undefined) this.#plan();
  }

  /** Stops running the simulation, and resolves once the current time slice has
   *  finished. */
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
      // Run asynchronously, so that `#slice` is set before a hook calls `wake`.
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
    // End the time slice at the last due event instead of moving the simulated
    // clock to `until`. That leaves time in which the next client request can
    // be served without waiting.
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

  /** Moves the cluster's date forward after a system suspend, during which the
   *  monotonic clock stops. The dates must agree, because clients compute
   *  object ages from their own date. */
  #followDate(clock: Micros): void {
    const { machines } = this.#options.kernel;
    const offset = Date.now() * 1000 - clock;
    const [first] = machines.values();
    if (offset - first!.wallOffset < DRIFT_MICROS_MAX) return;
    for (const machine of machines.values()) machine.wallOffset = offset;
  }
}
