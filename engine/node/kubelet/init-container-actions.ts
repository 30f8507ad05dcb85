// Decides which of a Pod's init containers and sidecars to start or kill.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go
// (computeInitContainerActions). Like upstream, this scans backward from the
// last init container. Of the init containers that have completed, all but the
// latest may already have been removed.

import { isSidecar } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ContainerStatus } from './cri.ts';
import type { Kill, ProbeVerdicts } from './pod-actions.ts';
import { restartsWhenKilled } from './restart-policy.ts';
import {
  hasFailed, isRunning, isToRun, newestOf, readySandbox,
} from './runtime-pod.ts';
import type { RuntimePod } from './runtime-pod.ts';
import { specHash } from './start-container.ts';

export interface InitActions {
  /** True once all init containers have completed and all sidecars have
   *  started. */
  readonly isDone: boolean;
  /** True if an init container failed and will not restart, which fails the
   *  Pod. */
  readonly hasFailed: boolean;
  readonly kill: readonly Kill[];
  /** Containers to start, in the order of the spec. */
  readonly start: readonly v1.Container[];
}

const FAILED: InitActions = {
  isDone: false, hasFailed: true, kill: [], start: [],
};
const INITIALISED: InitActions = { ...FAILED, isDone: true, hasFailed: false };

export function initActions(
  pod: v1.Pod,
  runtime: RuntimePod,
  probes: ProbeVerdicts,
): InitActions {
  const { containers, initContainers: inits = [] } = pod.spec;
  if (inits.length === 0) return INITIALISED;
  const current = inNewestSandbox(runtime);
  const hasBegun = containers.some(({ name }) =>
    newestOf(current, name) !== undefined);
  const kill: Kill[] = [];
  const start = new Set<v1.Container>();
  let isDone = hasBegun;
  // True once initialization is known to have moved past the current container.
  let isBehind = hasBegun;
  for (let i = inits.length - 1; i >= 0; i -= 1) {
    const container = inits[i]!;
    const now = newestOf(current, container.name);
    if (now === undefined) {
      if (isBehind && isSidecar(container)) start.add(container);
      continue;
    }
    if (isBehind && !isSidecar(container)) continue;
    const next = isSidecar(container)
      ? sidecarStep(pod, container, now, probes)
      : initStep(pod, container, now);
    if (next === 'failed') return FAILED;
    if (next.kill !== undefined) kill.push(next.kill);
    if (next.isAgain) start.add(container);
    if (next.isThrough && i === inits.length - 1) isDone = true;
    else if (next.isThrough && !isBehind) start.add(inits[i + 1]!);
    isBehind = true;
  }
  if (!isBehind) start.add(inits[0]!);
  const ordered = inits.filter((each) => start.has(each));
  return { isDone, hasFailed: false, kill, start: ordered };
}

/** Filters out the containers of earlier sandboxes, because a new sandbox
 *  starts over from the first init container. */
function inNewestSandbox(runtime: RuntimePod): RuntimePod {
  const id = readySandbox(runtime)?.id;
  const { sandboxes, containers } = runtime;
  if (sandboxes.length === 1) return runtime;
  return {
    ...runtime,
    containers: containers.filter(({ sandboxId }) => sandboxId === id),
  };
}

interface Step {
  /** Whether the next init container may start. */
  readonly isThrough: boolean;
  readonly isAgain: boolean;
  readonly kill?: Kill;
}
const WAIT: Step = { isThrough: false, isAgain: false };
const AGAIN: Step = { isThrough: false, isAgain: true };
const THROUGH: Step = { isThrough: true, isAgain: false };

function initStep(
  pod: v1.Pod,
  container: v1.Container,
  now: ContainerStatus,
): Step | 'failed' {
  if (isRunning(now)) return WAIT;
  if (now.state === 'CONTAINER_EXITED' && !hasFailed(now)) return THROUGH;
  return isToRun(pod, container, now) ? AGAIN : 'failed';
}

/** Decides what to do with a sidecar. The next container waits for the sidecar
 *  to start, but not for it to stay healthy. */
function sidecarStep(
  pod: v1.Pod,
  container: v1.Container,
  now: ContainerStatus,
  probes: ProbeVerdicts,
): Step {
  if (!isRunning(now)) return AGAIN;
  const { name } = container;
  const problem = probes.problem(pod, now);
  if (problem === 'startup') {
    const message = `Init container ${name} failed startup probe`;
    return { ...AGAIN, kill: { now, container, message, probe: problem } };
  }
  if (!probes.isStarted(pod, now)) return WAIT;
  if (now.specHash !== specHash(container)) {
    const message = `Init container ${name} definition changed`;
    return { ...THROUGH, isAgain: true, kill: { now, container, message } };
  }
  if (problem === undefined) return THROUGH;
  const message = `Init container ${name} failed liveness probe`;
  const kill: Kill = { now, container, message, probe: problem };
  return { ...THROUGH, isAgain: restartsWhenKilled(pod, container), kill };
}
