// What a sync of a Pod has to do, decided from the runtime's state alone.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go
// (computePodActions). Same.

import type * as v1 from '../../machinery/api/v1.ts';
import type { ContainerStatus } from './cri.ts';
import { initActions } from './init-container-actions.ts';
import { restartsWhenKilled } from './restart-policy.ts';
import { isRunning, isToRun, newestOf, readySandbox }
  from './runtime-pod.ts';
import type { RuntimePod } from './runtime-pod.ts';
import { specHash } from './start-container.ts';

/** What the probes say of running containers. */
export interface ProbeVerdicts {
  isStarted(pod: v1.Pod, now: ContainerStatus): boolean;
  /** Why it has to be ended, if a probe says so. */
  problem(
    pod: v1.Pod,
    now: ContainerStatus,
  ): 'liveness' | 'startup' | undefined;
  /** Whether it has to start anew for the resources that it was given. */
  isResized?(pod: v1.Pod, now: ContainerStatus): boolean;
}

export interface Kill {
  readonly now: ContainerStatus;
  readonly container: v1.Container;
  /** What its Event says. */
  readonly message: string;
  /** The probe that failed, if one did. */
  readonly probe?: 'liveness' | 'startup';
}

export interface PodActions {
  /** All that runs goes first, and a new sandbox is made. */
  readonly createSandbox: boolean;
  /** Nothing is left to run: the sandbox may go. */
  readonly killPod: boolean;
  readonly kill: readonly Kill[];
  /** In order; an init container is followed only by what may run beside
   *  it. */
  readonly start: readonly v1.Container[];
}

const NOTHING: PodActions = {
  createSandbox: false, killPod: false, kill: [], start: [],
};

export function podActions(
  pod: v1.Pod,
  runtime: RuntimePod,
  probes: ProbeVerdicts,
): PodActions {
  const { containers } = pod.spec;
  if (readySandbox(runtime) === undefined) {
    return withoutSandbox(pod, runtime);
  }
  const init = initActions(pod, runtime, probes);
  // Containers for debugging run once, however far the others are.
  const start = (pod.spec.ephemeralContainers ?? [])
    .filter(({ name }) => newestOf(runtime, name) === undefined);
  start.push(...init.start);
  if (!init.isDone) {
    // A regular init container that failed for good ends the Pod.
    if (init.hasFailed) return { ...NOTHING, killPod: true };
    return { ...NOTHING, kill: init.kill, start };
  }
  const kill: Kill[] = [...init.kill];
  let isAnyAlive = false;
  for (const container of containers) {
    const now = newestOf(runtime, container.name);
    if (!isRunning(now)) {
      if (!isToRun(pod, container, now)) continue;
      start.push(container);
      isAnyAlive = true;
      continue;
    }
    const one = killOf(pod, container, now!, probes);
    // A container whose spec has changed restarts whatever the policy says.
    const isAgain = one !== undefined
      && (one.probe === undefined || restartsWhenKilled(pod, container));
    if (one !== undefined) kill.push(one);
    if (isAgain) start.push(container);
    isAnyAlive ||= one === undefined || isAgain;
  }
  // Sidecars alone keep no Pod alive.
  if (!isAnyAlive) return { ...NOTHING, killPod: true };
  return { ...NOTHING, kill, start };
}

function withoutSandbox(pod: v1.Pod, runtime: RuntimePod): PodActions {
  const { containers, initContainers } = pod.spec;
  const isFirst = runtime.sandboxes.length === 0;
  const toRun: v1.Container[] = [];
  for (const container of containers) {
    const now = newestOf(runtime, container.name);
    if (isToRun(pod, container, now)) toRun.push(container);
  }
  // A new sandbox is not needed if all containers are done, or if the policy is
  // Never and they have already run.
  const isSpent = pod.spec.restartPolicy === 'Never'
    && runtime.containers.length > 0;
  if (!isFirst && (toRun.length === 0 || isSpent)) {
    return { ...NOTHING, killPod: true };
  }
  const firstInit = initContainers?.[0];
  if (firstInit === undefined) {
    return { ...NOTHING, createSandbox: true, start: toRun };
  }
  return { ...NOTHING, createSandbox: true, start: [firstInit] };
}

function killOf(
  pod: v1.Pod,
  container: v1.Container,
  now: ContainerStatus,
  probes: ProbeVerdicts,
): Kill | undefined {
  const { name } = container;
  if (now.specHash !== specHash(container)) {
    const message = `Container ${name} definition changed, will be restarted`;
    return { now, container, message };
  }
  const probe = probes.problem(pod, now);
  if (probe === undefined) {
    return probes.isResized?.(pod, now) !== true ? undefined
      : {
        now, container, message: `Container ${name} resize requires restart`,
      };
  }
  const follows = restartsWhenKilled(pod, container)
    ? ', will be restarted' : '';
  const message = `Container ${name} failed ${probe} probe${follows}`;
  return { now, container, message, probe };
}
