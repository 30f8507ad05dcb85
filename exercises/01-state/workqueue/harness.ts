// Runs the built-in ReplicaSet controller on your queue. The controller's
// informers add keys, and five workers take them. When this code replaces the
// deployment-controller component, it runs the Deployment controller instead.
// This file also starts the test cases for your queue.
// Real thing: pkg/controller/replicaset and pkg/controller/deployment.

import type { Component, ComponentContext, Key } from '#engine';
import { controllerOnQueues } from '#kit';
import { suite } from './cases.ts';
import type { Learner, Workqueue } from './contract.ts';
import { VIOLATIONS } from './messages.ts';

export function harness(learner: Learner): Component {
  return (ctx) => {
    // Only the grader runs the test cases. Their runner reads Nodes, a
    // permission that `clusterwright attach` should not need in a real cluster.
    if (ctx.flags['exercise'] !== undefined) suite.serve(learner, ctx);
    controllerOnQueues((clock) =>
      guarded(learner.createQueue(clock), ctx))(ctx);
  };
}

/** How often workers may get the same key at one instant without a new
 *  `add`. */
const ROUNDS_MAX = 50;

/** Wraps the learner's queue, withholds any key that a worker must not get, and
 *  logs why. Two workers on one key could create Pods twice, and a key that
 *  comes back endlessly would stop the virtual clock. */
function guarded(
  queue: Workqueue, { log, clock }: Pick<ComponentContext, 'log' | 'clock'>,
): Workqueue {
  const held = new Set<Key>();
  /** How often each key was handed out at the instant `countedAt`. */
  const rounds = new Map<Key, number>();
  const delayed = new Set<Key>();
  let countedAt = -1;

  function violationBy(key: unknown): string | undefined {
    if (typeof key !== 'string') return VIOLATIONS['no-wish-lost'];
    if (held.has(key)) return `${VIOLATIONS['one-hand-per-key']} ${key}`;
    if (clock.now() !== countedAt) {
      countedAt = clock.now();
      rounds.clear();
      delayed.clear();
    }
    rounds.set(key, (rounds.get(key) ?? 0) + 1);
    if (rounds.get(key)! <= ROUNDS_MAX) return undefined;
    const rule = delayed.has(key) ? 'comes-when-due' : 'repeats-merge';
    return `${VIOLATIONS[rule]} ${key}`;
  }

  return {
    add(key) {
      rounds.delete(key);
      queue.add(key);
    },
    addAfter(key, ms) {
      delayed.add(key);
      queue.addAfter(key, ms);
    },
    addRateLimited: (key) => queue.addRateLimited(key),
    forget: (key) => queue.forget(key),
    done(key) {
      held.delete(key);
      queue.done(key);
    },
    async get() {
      const key = await queue.get();
      const violation = violationBy(key);
      if (violation === undefined) {
        held.add(key);
        return key;
      }
      log(violation);
      return await new Promise<never>(() => {});
    },
  };
}
