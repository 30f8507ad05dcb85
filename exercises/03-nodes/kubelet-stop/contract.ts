// What kubelet.ts must export in this stage: the functions of the earlier
// stages, and one that terminates a Pod.

import type { Call, ComponentContext, Millis, v1 } from '#engine';
import type {
  ContainerId, Cri, Decision, Exit, KubeletContext, PodNow, ProbeKind, Report,
  SandboxId, Target,
} from '../kubelet-probe/contract.ts';

export * from '../kubelet-probe/contract.ts';

// ---- stage four ----

export interface LastCri extends Cri {
  /** Runs the container's preStop hook, if it has one. Resolves when the hook
   *  finishes, or after `withinMs`. */
  preStop(
    id: ContainerId, container: v1.Container, withinMs: Millis,
  ): Call<void>;
  /** Sends SIGTERM, or the stop signal that the image specifies (SIGQUIT for
   *  nginx), and then SIGKILL after `graceMs`. Resolves once the container has
   *  exited. If your kubelet crashes in between, SIGKILL is never sent. */
  stopContainer(
    id: ContainerId, container: v1.Container, graceMs: Millis,
  ): Call<void>;
  /** Stops the sandbox and releases the Pod's IP address. Does nothing if the
   *  sandbox is already stopped. */
  stopPodSandbox(id: SandboxId): Call<void>;
}

export interface LastContext extends ComponentContext {
  readonly cri: LastCri;
  /** Writes the Pod's status, and resolves once it is stored. */
  report(report: Report): Call<void>;
}

/** The functions that your file must export. */
export interface Learner {
  syncPod(pod: v1.Pod, ctx: KubeletContext): Promise<void>;
  /** `exits` lists every run of the container, oldest first. */
  afterExit(
    policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
  ): Decision;
  phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase;
  /** Called once for each probe of each started container. The API server has
   *  filled in the defaults of all the probe's fields. */
  probeLoop(
    kind: ProbeKind, probe: v1.Probe, target: Target, ctx: ComponentContext,
  ): Promise<void>;
  /** Called when the Pod has a deletionTimestamp, and then repeatedly until the
   *  Pod object is gone. */
  terminatePod(pod: v1.Pod, ctx: LastContext): Promise<void>;
}
