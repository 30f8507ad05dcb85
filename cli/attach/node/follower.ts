// Keeps a kernel's time at the clock of this machine: what is due runs when it
// is due, and what comes from outside is let in between two entries.

import type { Kernel, Step } from '../../../engine/entry/machine.ts';
import type { HostClock } from '../wall-clock.ts';

export interface FollowerOptions {
  readonly kernel: Kernel<object>;
  readonly clock: HostClock;
  /** Told after each run, when the kernel stands still for a moment. */
  readonly rested: () => void;
  /** A component did what no component may. The kernel goes on. */
  readonly failed: (error: unknown) => void;
}

interface Job {
  readonly run: () => Step;
  readonly done: () => void;
}

export class Follower {
  readonly #options: FollowerOptions;
  readonly #jobs: Job[] = [];
  #wake = (): void => {};
  #isOver = false;

  constructor(options: FollowerOptions) {
    this.#options = options;
    // What is older than this clock's beginning has never been.
    options.kernel.now = options.clock.now();
    void this.#run();
  }

  /** Does something to the kernel while it stands still, in the order of the
   *  calls. Resolves once that is done, or never will be. */
  do(run: () => Step): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    return new Promise((done) => {
      this.#jobs.push({ run, done });
      this.#wake();
    });
  }

  /** The kernel's time ends here. */
  end(): void {
    this.#isOver = true;
    for (const { done } of this.#jobs.splice(0)) done();
    this.#wake();
  }

  async #run(): Promise<void> {
    const { kernel, clock, rested, failed } = this.#options;
    const isWanted = (): boolean => this.#jobs.length > 0 || this.#isOver;
    while (!this.#isOver) {
      // Somebody may have set this machine's clock.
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
