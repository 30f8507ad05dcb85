// What kubelet.ts exports in this stage: the one before, and what becomes of
// containers that have ended.

import type { Millis, v1 } from '#engine';
import type { ContainerId, KubeletContext, SandboxId }
  from '../kubelet-start/contract.ts';

// ---- stage one ----

export * from '../kubelet-start/contract.ts';

// ---- stage two ----

/** A container of the Pod, as the runtime has it. */
export interface Container {
  readonly id: ContainerId;
  readonly name: string;
  /** 'created': it exists, and was never started. */
  readonly state: 'created' | 'running' | 'exited';
  /** Of one that has ended: 0 if all went well. */
  readonly exitCode?: number;
  /** Of one that has ended: whether another is to take its place. That is what
   *  your afterExit has decided. */
  readonly restart?: 'now' | 'later' | 'never';
  /** How many of its name there were before. */
  readonly restartCount: number;
  /** It runs, and can serve. */
  readonly isReady: boolean;
}

export interface PodNow {
  /** The Pod's sandbox, once it stands. */
  readonly sandbox?: SandboxId;
  /** The newest of each name. */
  readonly containers: readonly Container[];
}

/** One run of a container, by your own clock. */
export interface Exit {
  /** 0 if all went well. */
  readonly code: number;
  readonly startedAt: Millis;
  readonly finishedAt: Millis;
}

export type Decision =
  | { readonly do: 'start' }
  | { readonly do: 'wait'; readonly until: Millis }
  | { readonly do: 'leave' };

/** What the harness finds in your file. */
export interface Learner {
  syncPod(pod: v1.Pod, ctx: KubeletContext): Promise<void>;
  /** `exits` are all runs of the container, the oldest first. */
  afterExit(
    policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
  ): Decision;
  phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase;
}
