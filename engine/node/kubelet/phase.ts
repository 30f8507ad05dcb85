// A Pod's phase, from its containers' statuses alone.
// Upstream: pkg/kubelet/kubelet_pods.go (getPhase). Same.

import { isSidecar } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { wasRemoved } from './restart-all-containers.ts';
import { restartsAfter } from './restart-policy.ts';
import { named } from './runtime-pod.ts';

type Statuses =
  Pick<v1.PodStatus, 'containerStatuses' | 'initContainerStatuses'>;

/** `isEnding`: no container will be started again, whatever the policy. */
export function phaseOf(
  pod: v1.Pod,
  statuses: Statuses,
  isEnding: boolean,
): v1.PodPhase {
  const apps = countApps(pod, statuses);
  const init = countInits(pod, statuses, apps.hasBegun);
  if (init.lost > 0 || (init.failed > 0 && isEnding)) return 'Failed';
  if (init.pending > 0 || apps.waiting > 0) return 'Pending';
  // Sidecars still have to be ended before it is over.
  if (apps.running + init.running > 0 && apps.unknown === 0) return 'Running';
  if (apps.stopped === 0 || apps.unknown > 0) return 'Pending';
  if (apps.comingAgain > 0 && !isEnding) return 'Running';
  return apps.stopped === apps.succeeded ? 'Succeeded' : 'Failed';
}

interface AppCounts {
  readonly waiting: number;
  readonly running: number;
  readonly stopped: number;
  readonly succeeded: number;
  /** How many stopped containers will be started again. */
  readonly comingAgain: number;
  readonly unknown: number;
  /** Some container ran once: initialisation is behind. */
  readonly hasBegun: boolean;
}

function countApps(pod: v1.Pod, { containerStatuses }: Statuses): AppCounts {
  let waiting = 0;
  let running = 0;
  let stopped = 0;
  let succeeded = 0;
  let comingAgain = 0;
  let unknown = 0;
  for (const container of pod.spec.containers) {
    const { state, lastState } = named(containerStatuses, container.name) ?? {};
    const ended = state?.terminated
      ?? (state?.waiting && lastState?.terminated);
    if (state?.running !== undefined) running += 1;
    else if (ended !== undefined) {
      stopped += 1;
      if (state?.terminated?.exitCode === 0) succeeded += 1;
      if (wasRemoved(ended) || restartsAfter(pod, container, ended.exitCode)) {
        comingAgain += 1;
      }
    } else if (state?.waiting === undefined) unknown += 1;
    else waiting += 1;
  }
  const hasBegun = running + stopped > 0;
  return {
    waiting, running, stopped, succeeded, comingAgain, unknown, hasBegun,
  };
}

interface InitCounts {
  readonly pending: number;
  readonly failed: number;
  /** How many failed containers will not be started again. */
  readonly lost: number;
  /** Sidecars. */
  readonly running: number;
}

function countInits(
  pod: v1.Pod,
  { initContainerStatuses }: Statuses,
  hasBegun: boolean,
): InitCounts {
  let running = 0;
  let pending = 0;
  let failed = 0;
  let lost = 0;
  for (const container of pod.spec.initContainers ?? []) {
    const status = named(initContainerStatuses, container.name);
    if (isSidecar(container)) {
      if (status?.state?.running !== undefined) running += 1;
      if (!hasBegun && status?.started !== true) pending += 1;
      continue;
    }
    if (hasBegun) continue;
    const { state, lastState } = status ?? {};
    const ended = state?.terminated ?? lastState?.terminated;
    if (state?.terminated?.exitCode === 0) continue;
    pending += 1;
    if (ended === undefined || ended.exitCode === 0) continue;
    failed += 1;
    const isAgain = state?.running !== undefined || wasRemoved(ended)
      || restartsAfter(pod, container, ended.exitCode);
    if (!isAgain) lost += 1;
  }
  return { pending, failed, lost, running };
}
