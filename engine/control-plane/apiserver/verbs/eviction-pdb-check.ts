// Checks an eviction against the Pod's PodDisruptionBudget and, if it is
// allowed, decrements disruptionsAllowed.
// Upstream: pkg/registry/core/pod/storage/eviction.go. The rules and messages
// match upstream's.

import type { Process } from '../../../kernel/process.ts';
import { isPodReady } from '../../../machinery/api/conditions.ts';
import { ApiError } from '../../../machinery/api/errors.ts';
import type { StatusCause } from '../../../machinery/api/meta.ts';
import { isFinished, isTerminating } from '../../../machinery/api/pods.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import { poddisruptionbudgets } from '../../../machinery/api/resource.ts';
import { matches } from '../../../machinery/api/selectors.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { untranslated } from '../refusals.ts';
import { isDryRun, outcome, put, readLatest } from './registry.ts';
import type { Registry, Target } from './registry.ts';

/** Throws TooManyRequests if the Pod's budget has no disruption left. */
export function* askBudget(
  registry: Registry,
  target: Target,
  pod: v1.Pod,
): Process {
  const { namespace = '', name } = target;
  const isPending = pod.status.phase === 'Pending';
  if (isPending || isFinished(pod) || isTerminating(pod)) return;
  const all = registry.reads.list(poddisruptionbudgets, namespace) as unknown as
    readonly PodDisruptionBudget[];
  const own = all.filter(({ spec: { selector } }) =>
    selector !== undefined && matches(selector, pod));
  if (own.length === 0) return;
  if (own.length > 1) {
    throw untranslated('This pod has more than one PodDisruptionBudget, which '
      + 'the eviction subresource does not support.');
  }
  const kind = registry.kinds.of(poddisruptionbudgets);
  const budget = own[0]!.metadata.name;
  let old = yield* readLatest(registry, kind, namespace, budget);
  while (old !== undefined) {
    const known = old as PodDisruptionBudget;
    if (!isPodReady(pod) && isSpared(known)) return;
    const next = spent(known, name, registry.clock.date());
    if (isDryRun(target)) return;
    const write = {
      target: { ...target, kind, name: budget, subresource: 'status' },
      name: budget,
      old,
    };
    const written = outcome(yield* put(registry, write, next));
    if (written.ok) return;
    old = written.found;
  }
}

/** Whether an unready Pod may be evicted without using up the budget. */
function isSpared({ spec, status }: PodDisruptionBudget): boolean {
  const { currentHealthy = 0, desiredHealthy = 0 } = status;
  return spec.unhealthyPodEvictionPolicy === 'AlwaysAllow'
    || (desiredHealthy > 0 && currentHealthy >= desiredHealthy);
}

function spent(
  budget: PodDisruptionBudget,
  pod: string,
  now: string,
): PodDisruptionBudget {
  const { metadata: { name, generation = 0 }, status } = budget;
  const { disruptionsAllowed = 0, observedGeneration = 0 } = status;
  const { desiredHealthy = 0, currentHealthy = 0 } = status;
  if (observedGeneration < generation) {
    throw refused(`The disruption budget ${name} is still being processed by `
      + 'the server.', 10);
  }
  if (disruptionsAllowed <= 0) {
    throw refused(`The disruption budget ${name} needs ${desiredHealthy} `
      + `healthy pods and has ${currentHealthy} currently`);
  }
  return {
    ...budget,
    status: {
      ...status,
      disruptionsAllowed: disruptionsAllowed - 1,
      disruptedPods: { ...status.disruptedPods, [pod]: now },
    },
  };
}

function refused(message: string, retryAfterSeconds?: number): ApiError {
  const causes = [{ reason: 'DisruptionBudget', message } as StatusCause];
  return new ApiError('TooManyRequests', 'Cannot evict pod as it would violate '
    + 'the pod\'s disruption budget.', {
    details: {
      causes, ...retryAfterSeconds === undefined ? {} : { retryAfterSeconds },
    },
  });
}
