// Simulates the rollout one Pod at a time until it has to wait for a Pod to
// become ready, and returns the sizes at that point.

import type { Rollout, Sizes } from '../../contract.ts';

export class Plan {
  newSize: number;
  readonly old: { size: number; serving: number }[];
  readonly #now: Rollout;
  readonly #surge: number;
  readonly #missing: number;

  constructor(now: Rollout) {
    this.#now = now;
    this.#surge = Plan.#count(now.maxSurge, now.replicas, 0.999_999);
    const missing = Plan.#count(now.maxUnavailable, now.replicas, 0);
    this.#missing = this.#surge === 0 && missing === 0 ? 1 : missing;
    this.newSize = Math.min(now.newSet.replicas, now.replicas);
    this.old = now.oldSets.map(({ replicas, available }) =>
      ({ size: replicas, serving: available }));
  }

  static #count(bound: number | string, of: number, more: number): number {
    if (typeof bound === 'number') return bound;
    return Math.floor(Number(bound.slice(0, -1)) * of / 100 + more);
  }

  get #oldSize(): number {
    return this.old.reduce((sum, { size }) => sum + size, 0);
  }

  /** Adds one new Pod or removes one old Pod. Returns false if maxSurge and
   *  maxUnavailable allow neither. */
  move(): boolean {
    const { replicas, newSet } = this.#now;
    if (this.newSize < replicas
      && this.newSize + this.#oldSize < replicas + this.#surge) {
      this.newSize += 1;
      return true;
    }
    const counted = Math.min(newSet.available, this.newSize) + this.#oldSize;
    if (counted <= replicas - this.#missing) return false;
    const broken = this.old.find(({ size, serving }) => size > serving);
    const next = broken ?? this.old.find(({ size }) => size > 0);
    if (next === undefined) return false;
    next.size -= 1;
    next.serving = Math.min(next.size, next.serving);
    return true;
  }
}

export function nextSizes(now: Rollout): Sizes {
  const plan = new Plan(now);
  while (plan.move());
  return { newSet: plan.newSize, oldSets: plan.old.map(({ size }) => size) };
}
