// What kubelet.ts must export in this stage: syncPod from stage one, and the
// functions that decide what happens after a container exits.

import type { Millis, v1 } from '#engine';
import type { ContainerId, KubeletContext, SandboxId }
  from '../kubelet-start/contract.ts';

// ---- stage one ----

export * from '../kubelet-start/contract.ts';

// ---- stage two ----

/** One of the Pod's containers, as the container runtime reports it. */
export interface Container {
  readonly id: ContainerId;
  readonly name: string;
  /** 'created' means that the container exists but was never started. */
  readonly state: 'created' | 'running' | 'exited';
  /** Set once the container has exited. 0 means success. */
  readonly exitCode?: number;
  /** Set once the container has exited: whether and when to replace it, as
   *  decided by your afterExit. */
  readonly restart?: 'now' | 'later' | 'never';
  /** How many earlier containers of this Pod had the same name. */
  readonly restartCount: number;
  /** Whether the container is running and can serve requests. */
  readonly isReady: boolean;
}

export interface PodNow {
  /** The Pod's sandbox, once it has been created. */
  readonly sandbox?: SandboxId;
  /** The newest container of each name. */
  readonly containers: readonly Container[];
}

/** One finished run of a container. The times are by your kubelet's clock. */
export interface Exit {
  /** The exit code. 0 means success. */
  readonly code: number;
  readonly startedAt: Millis;
  readonly finishedAt: Millis;
}

export type Decision =
  | { readonly do: 'start' }
  | { readonly do: 'wait'; readonly until: Millis }
  | { readonly do: 'leave' };

/** The functions that your file must export. */
export interface Learner {
  syncPod(pod: v1.Pod, ctx: KubeletContext): Promise<void>;
  /** `exits` lists every run of the container, oldest first. */
  afterExit(
    policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
  ): Decision;
  phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase;
}
