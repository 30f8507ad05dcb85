// Adapters that run a custom Pod sync or Pod termination function, such as a
// learner's, in place of the kubelet's own.
// Upstream has no such extension point.

import type { Work } from '../../kernel/realm.ts';
import { ApiError, isApiError } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { KubeletExtensions } from './extension-points.ts';
import { generateStatus } from './pod-services.ts';
import { PodSteps } from './pod-sync-steps.ts';
import { Exits } from './restart-backoff.ts';
import type { AfterExit } from './restart-backoff.ts';
import { BACKOFF_LOOK_MS, endUnhealthy } from './sync-containers.ts';

export interface PodSyncHooks {
  /** Called after every change to a Pod, its containers or a probe result. A
   *  failed call is retried 10 to 15 s later. */
  readonly syncPod: (steps: PodSteps) => Work<void>;
  readonly afterExit?: AfterExit;
}

export function customSync(
  { syncPod, ...options }: PodSyncHooks,
): NonNullable<KubeletExtensions['syncPod']> {
  const exits = new Exits();
  return function* (services, synced) {
    const { ctx, writer } = services;
    const steps = new PodSteps(services, synced, { ...options, exits });
    let hasEnded = false;
    let hasFailed = false;
    try {
      hasEnded = yield* endUnhealthy(services, synced);
      yield* ctx.begin(() => syncPod(steps));
    } catch (error) {
      hasFailed = true;
      const words = isApiError(error) ? error.message : ctx.wordsOf(error);
      ctx.log(`sync: ${keyOf(synced.pod)} requeued after error: ${words}`);
    }
    const hasActed = hasEnded || steps.hasActed;
    // Any action by the sync function also counts as a change, even if no work
    // is left. A function that takes one step per call still has to see the
    // result of its last step.
    if (steps.hasActed) services.pleg.expect(synced.uid);
    if (hasFailed || steps.hasFailed) {
      // Report in the status why containers could not be started.
      writer.set(synced.pod,
        generateStatus(services, synced.pod, synced.failures, false));
      return { hasActed, hasFailed: true };
    }
    // A custom sync may depend on more than the Pod and its containers, so it
    // is called once a minute even if nothing has changed.
    const retryMs = Math.min(steps.waitMs ?? Infinity, BACKOFF_LOOK_MS);
    return { hasActed, hasFailed, retryMs };
  };
}

/** Wraps a custom function that terminates a deleted Pod. The function is
 *  called repeatedly until the Pod object is gone. */
export function customTermination(
  endPod: (steps: PodSteps) => Work<void>,
): NonNullable<KubeletExtensions['endPod']> {
  const exits = new Exits();
  return function* (services, ending) {
    const { ctx } = services;
    const steps = new PodSteps(services, ending, { exits, isEnding: true });
    try {
      yield* ctx.begin(() => endPod(steps));
    } catch (error) {
      const words = isApiError(error) ? error.message : ctx.wordsOf(error);
      const text = `${keyOf(ending.pod)} requeued after error: ${words}`;
      throw new ApiError('Unknown', text);
    }
  };
}
