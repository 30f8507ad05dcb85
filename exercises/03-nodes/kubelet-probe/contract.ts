// What kubelet.ts must export in this stage: the functions of the earlier
// stages, and the loop that probes a container.

import type { Call, ComponentContext, Millis, v1 } from '#engine';
import type { Decision, Exit, KubeletContext, PodNow }
  from '../kubelet-restart/contract.ts';

export * from '../kubelet-restart/contract.ts';

// ---- stage three ----

export type ProbeKind = 'startup' | 'liveness' | 'readiness';
export type ProbeResult = 'success' | 'failure';

/** The running container that a probe checks. */
export interface Target {
  /** Runs the probe once. */
  ask(): Call<ProbeResult>;
  /** Reports the probe's result to the kubelet. Readiness decides whether the
   *  container gets traffic. A liveness or startup 'failure' kills the
   *  container, and the restart policy decides whether it starts again. */
  tell(result: ProbeResult): void;
  /** Whether the container's startup probe has passed. True if it has none. */
  readonly hasStarted: boolean;
  /** True once the container has exited or no longer needs this probe. */
  readonly isOver: boolean;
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
}
