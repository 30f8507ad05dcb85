// Tracks the requests that are waiting for Raft, each with an ID and a
// deadline.
// Upstream: etcd pkg/wait.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import type { Clock } from '../../machinery/contract/component.ts';
import { Signal } from '../../machinery/base/signal.ts';

interface Waiting<T> {
  readonly over: Signal;
  outcome?: T;
}

export class WaitList<T> {
  readonly #clock: Clock;
  readonly #waiting = new Map<string, Waiting<T>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls `begin`, then waits until settle() is called for `id`. `begin`
   *  itself may call settle(). Returns undefined if the deadline passes
   *  first. */
  *wait(
    id: string, deadline: Millis, begin: () => void,
  ): Process<T | undefined> {
    const waiting: Waiting<T> = { over: new Signal() };
    this.#waiting.set(id, waiting);
    begin();
    if (!this.#waiting.has(id)) return waiting.outcome;
    const timer = this.#clock.after(
      Math.max(0, deadline - this.#clock.now()),
      () => this.settle(id, undefined), { idle: true },
    );
    yield* waiting.over.wait();
    timer.cancel();
    return waiting.outcome;
  }

  /** Completes the request waiting on `id`. Unknown IDs are ignored. */
  settle(id: string, outcome: T | undefined): void {
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) return;
    this.#waiting.delete(id);
    if (outcome !== undefined) waiting.outcome = outcome;
    waiting.over.fire();
  }
}
