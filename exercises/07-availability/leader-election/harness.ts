// Runs one of the engine's controller managers with your election. It starts
// its controllers at `work.start()` and exits at `work.stop()`. Its rival on
// the other machine uses the same algorithm as client-go.
// Real thing: the Run function of cmd/kube-controller-manager.

import type { Component, ComponentContext } from '#engine';
import { managerWithElection } from '#kit';
import { suite } from './cases.ts';
import type { Context, Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  const manager = managerWithElection(
    (ctx, { lease, identity, onStartedLeading: start }) =>
      new Promise<void>((stop, fail) => {
        const run = async (): Promise<void> =>
          learner.lead(lease, identity, { start, stop }, contextOf(ctx));
        run().then(stop, fail);
      }));
  return (ctx) => {
    if (ctx.flags['questions'] === undefined) manager(ctx);
    else suite.start(learner, ctx);
  };
}

/** Wraps the engine's calls in promises, to match the context in the test
 *  cases. */
function contextOf(ctx: ComponentContext): Context {
  const { client: { leases }, clock, random, log } = ctx;
  // A candidate's timers never end, so they must not keep the cluster from
  // counting as idle.
  const idle = { idle: true };
  return {
    client: {
      leases: {
        get: async (key, options) => leases.get(key, options),
        create: async (lease, options) => leases.create(lease, options),
        update: async (lease, options) => leases.update(lease, options),
      },
    },
    clock: {
      now: () => clock.now(),
      microDate: () => clock.microDate(),
      sleep: async (ms) => clock.sleep(Math.max(ms, 0), idle),
      after: (ms, turn) => clock.after(Math.max(ms, 0), turn, idle),
    },
    random, log,
  };
}
