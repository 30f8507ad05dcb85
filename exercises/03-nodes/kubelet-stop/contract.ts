// What kubelet.ts exports in this stage: those before, and the end of a Pod.

import type { Call, ComponentContext, Millis, v1 } from '#engine';
import type {
  ContainerId, Cri, Decision, Exit, KubeletContext, PodNow, ProbeKind, Report,
  SandboxId, Target,
} from '../kubelet-probe/contract.ts';

export * from '../kubelet-probe/contract.ts';

// ---- stage four ----

export interface LastCri extends Cri {
  /** Runs the container's preStop hook, if it has one, and ends with it, or
   *  when the time is up. */
  preStop(
    id: ContainerId, container: v1.Container, withinMs: Millis,
  ): Call<void>;
  /** Asks it to end, by SIGTERM or by the signal that its image names: nginx
   *  wants SIGQUIT. Sends SIGKILL after `graceMs`; answers once it has ended.
   *  If your kubelet is killed meanwhile, nobody sends SIGKILL. */
  stopContainer(
    id: ContainerId, container: v1.Container, graceMs: Millis,
  ): Call<void>;
  /** Gives the Pod's address back. Nothing happens to one that is stopped. */
  stopPodSandbox(id: SandboxId): Call<void>;
}

export interface LastContext extends ComponentContext {
  readonly cri: LastCri;
  /** Writes the Pod's status as before, and answers once it is stored. */
  report(report: Report): Call<void>;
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
  /** Called when the Pod has a deletionTimestamp, and again until its object is
   *  gone. */
  terminatePod(pod: v1.Pod, ctx: LastContext): Promise<void>;
}
