// A class with one state per key, and a single timer for the key that is due
// next. The worker that started waiting last is served first.

import type { Key, Millis, Timer } from '#engine';
import type { Clock, Workqueue } from '../../contract.ts';

class Queue implements Workqueue {
  readonly #clock: Clock;
  readonly #states = new Map<Key, 'ready' | 'taken' | 'taken and dirty'>();
  readonly #line: Key[] = [];
  readonly #workers: ((key: Key) => void)[] = [];
  readonly #waits = new Map<Key, Millis>();
  readonly #dueAt = new Map<Key, Millis>();
  #timer: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(key: Key): void {
    const state = this.#states.get(key);
    if (state === 'taken') this.#states.set(key, 'taken and dirty');
    if (state !== undefined) return;
    const worker = this.#workers.pop();
    this.#states.set(key, worker === undefined ? 'ready' : 'taken');
    if (worker === undefined) this.#line.push(key);
    else worker(key);
  }

  get(): Promise<Key> {
    const key = this.#line.shift();
    if (key === undefined) return new Promise((go) => this.#workers.push(go));
    this.#states.set(key, 'taken');
    return Promise.resolve(key);
  }

  done(key: Key): void {
    const state = this.#states.get(key);
    this.#states.delete(key);
    if (state === 'taken and dirty') this.add(key);
  }

  addAfter(key: Key, ms: Millis): void {
    if (ms <= 0) return this.add(key);
    const at = this.#clock.now() + ms;
    this.#dueAt.set(key, Math.min(at, this.#dueAt.get(key) ?? at));
    this.#setTimer();
  }

  #setTimer(): void {
    this.#timer?.cancel();
    if (this.#dueAt.size === 0) return;
    const next = Math.min(...this.#dueAt.values());
    this.#timer = this.#clock.after(next - this.#clock.now(), () => {
      for (const [key, at] of [...this.#dueAt].reverse()) {
        if (at > next) continue;
        this.#dueAt.delete(key);
        this.add(key);
      }
      this.#setTimer();
    });
  }

  addRateLimited(key: Key): void {
    const ms = Math.min(2 * (this.#waits.get(key) ?? 2.5), 1_000_000);
    this.#waits.set(key, ms);
    this.addAfter(key, ms);
  }

  forget(key: Key): void {
    this.#waits.delete(key);
  }
}

export const createQueue = (clock: Clock): Workqueue => new Queue(clock);
