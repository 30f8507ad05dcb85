// Runs a built-in controller manager with your leader election. The manager
// starts its controllers at `work.start()` and exits at `work.stop()`. A rival
// manager on the other control plane node uses the same algorithm as client-go.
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

/** Builds the candidate's context. It wraps the engine's calls in promises, so
 *  that it behaves like the context in the test cases. */
function contextOf(ctx: ComponentContext): Context {
  const { client: { leases }, clock, random, log } = ctx;
  // A candidate always has a timer pending, so its timers must not keep the
  // cluster from counting as idle.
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
