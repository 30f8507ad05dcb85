// Runs a simulation kernel in real time: scheduled events fire when they are
// due, and external input is injected between events.

import type { Kernel, Step } from '../../../engine/entry/simulated-node.ts';
import type { HostClock } from '../wall-clock.ts';

export interface RealTimeOptions {
  readonly kernel: Kernel<object>;
  readonly clock: HostClock;
  /** Called after each batch of events, while the simulation kernel is idle. */
  readonly rested: () => void;
  /** Called when a component causes a kernel error. The kernel continues. */
  readonly failed: (error: unknown) => void;
}

interface Job {
  readonly run: () => Step;
  readonly done: () => void;
}

export class RealTimeRunner {
  readonly #options: RealTimeOptions;
  readonly #jobs: Job[] = [];
  #wake = (): void => {};
  #isOver = false;

  constructor(options: RealTimeOptions) {
    this.#options = options;
    // Start the simulation's clock at the real clock's current reading.
    options.kernel.now = options.clock.now();
    void this.#run();
  }

  /** Queues an action to run while the simulation kernel is idle, in call
   *  order. Resolves when the action has run, or when this runner has
   *  stopped. */
  do(run: () => Step): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    return new Promise((done) => {
      this.#jobs.push({ run, done });
      this.#wake();
    });
  }

  /** Stops running the kernel and discards the queued actions. */
  end(): void {
    this.#isOver = true;
    for (const { done } of this.#jobs.splice(0)) done();
    this.#wake();
  }

  async #run(): Promise<void> {
    const { kernel, clock, rested, failed } = this.#options;
    const isWanted = (): boolean => this.#jobs.length > 0 || this.#isOver;
    while (!this.#isOver) {
      // Recompute the offset between wall time and monotonic time for the
      // simulated machines, in case the system clock was changed.
      const wallOffset = clock.wall() - clock.now();
      for (const machine of kernel.machines.values()) {
        machine.wallOffset = wallOffset;
      }
      try {
        await kernel.runAsync(Math.max(kernel.now, clock.now()), isWanted);
        await this.#doNext();
      } catch (error) {
        failed(error);
      }
      rested();
      if (!isWanted()) await this.#nextEntry();
    }
  }

  async #doNext(): Promise<void> {
    const job = this.#jobs.shift();
    try {
      await job?.run();
    } finally {
      job?.done();
    }
  }

  #nextEntry(): Promise<void> {
    const { kernel, clock } = this.#options;
    const wait = Math.max(0, kernel.agenda.nextAt - clock.now());
    return new Promise((resolve) => {
      const cancel = wait === Infinity
        ? () => {} : clock.after(wait, () => this.#wake());
      this.#wake = () => {
        cancel();
        resolve();
      };
    });
  }
}
