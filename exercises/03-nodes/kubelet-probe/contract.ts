// What kubelet.ts exports in this stage: those before, and the loop that probes
// a container.

import type { Call, ComponentContext, Millis, v1 } from '#engine';
import type { Decision, Exit, KubeletContext, PodNow }
  from '../kubelet-restart/contract.ts';

export * from '../kubelet-restart/contract.ts';

// ---- stage three ----

export type ProbeKind = 'startup' | 'liveness' | 'readiness';
export type ProbeResult = 'success' | 'failure';

/** One container, as long as it runs. */
export interface Target {
  /** Asks it once. */
  ask(): Call<ProbeResult>;
  /** What others are to think of it from now on. By readiness it gets requests
   *  or not. A 'failure' of liveness or startup ends it, and the restart policy
   *  says whether it starts again. */
  tell(result: ProbeResult): void;
  /** Whether its startup probe has passed. True if it has none. */
  readonly hasStarted: boolean;
  /** It has ended, or there is no use in asking it any more. */
  readonly isOver: boolean;
}

/** What the harness finds in your file. */
export interface Learner {
  syncPod(pod: v1.Pod, ctx: KubeletContext): Promise<void>;
  /** `exits` are all runs of the container, the oldest first. */
  afterExit(
    policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
  ): Decision;
  phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase;
  /** Called once for each probe of each container that was started. The server
   *  has filled in all fields of the probe. */
  probeLoop(
    kind: ProbeKind, probe: v1.Probe, target: Target, ctx: ComponentContext,
  ): Promise<void>;
}
