// Implements RestartAllContainers: when one container exits, all of the Pod's
// containers, including init containers, restart in the same sandbox.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go
// (getContainersToReset) and pkg/kubelet/status/generate.go. The order, the Pod
// condition and the messages match upstream's.

import type { Process } from '../../kernel/process.ts';
import { conditionOf } from '../../machinery/api/conditions.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ContainerStatus } from './cri.ts';
import { containerEvent } from './events.ts';
import type { Verdict } from './pod-conditions.ts';
import type { PodServices } from './pod-services.ts';
import { matchingRule } from './restart-policy.ts';
import { isRunning, newestOf } from './runtime-pod.ts';
import type { RuntimePod } from './runtime-pod.ts';

const TYPE = 'AllContainersRestarting';
const ACTION = 'RestartAllContainers';
const REASON = 'RestartingAllContainers';
const MESSAGE =
  'The container is removed because RestartAllContainers in place';

/** The states reported for a container that RestartAllContainers removed. */
export const REMOVED: {
  readonly waiting: v1.ContainerStateWaiting;
  readonly terminated: v1.ContainerStateTerminated;
} = {
  waiting: { reason: REASON, message: MESSAGE },
  terminated: {
    reason: REASON, message: MESSAGE, exitCode: 137,
  } as v1.ContainerStateTerminated,
};

export function wasRemoved(
  { reason }: Pick<v1.ContainerStateTerminated, 'reason'>,
): boolean {
  return reason === REASON;
}

function all({ spec }: v1.Pod): readonly v1.Container[] {
  return [...spec.initContainers ?? [], ...spec.containers];
}

function asksForIt(
  container: v1.Container,
  now: ContainerStatus | undefined,
): boolean {
  return now?.state === 'CONTAINER_EXITED'
    && matchingRule(container, now.exitCode ?? 0)?.action === ACTION;
}

export function restartsAll(pod: v1.Pod, runtime: RuntimePod): boolean {
  return pod.metadata.deletionTimestamp === undefined
    && all(pod).some((container) =>
      asksForIt(container, newestOf(runtime, container.name)));
}

/** Returns whether the Pod's AllContainersRestarting condition is True. */
export function isRestartingAll(pod: v1.Pod): boolean {
  return conditionOf(pod, TYPE)?.status === 'True';
}

/** Returns the AllContainersRestarting condition, or nothing if no container
 *  has a RestartAllContainers rule. */
export function restartCondition(
  pod: v1.Pod,
  runtime: RuntimePod,
): readonly Verdict[] {
  const isPossible = all(pod).some(({ restartPolicyRules }) =>
    restartPolicyRules?.some(({ action }) => action === ACTION));
  if (!isPossible) return [];
  if (!restartsAll(pod, runtime)) {
    return [{
      type: TYPE, status: 'False', reason: undefined, message: undefined,
    }];
  }
  return [{
    type: TYPE, status: 'True', reason: 'RestartAllContainersStarted',
    message: 'container exited with restart policy rule',
  }];
}

/** Removes all of a Pod's containers without a grace period. The container that
 *  triggered the restart is removed last, so that a kubelet that restarts
 *  midway can still see the trigger. */
export function* removeAll(
  { ctx, pleg }: PodServices,
  pod: v1.Pod,
): Process {
  const { containers } = pleg.get(pod.metadata.uid);
  const specs = new Map(all(pod).map((each) => [each.name, each]));
  const known = containers.filter(({ name }) => specs.has(name));
  const isSource = (now: ContainerStatus): boolean =>
    asksForIt(specs.get(now.name)!, now);
  const ordered = [...known.filter((now) => !isSource(now)),
    ...known.filter(isSource)];
  for (const now of ordered) {
    const about = { pod: keyOf(pod), container: now.name };
    if (isRunning(now)) {
      containerEvent(ctx, pod, now.name, 'Normal', 'Killing', 'killing');
      yield* ctx.cri.stopContainer(now.id, 0, about);
    }
    yield* ctx.cri.removeContainer(now.id, about);
  }
}
