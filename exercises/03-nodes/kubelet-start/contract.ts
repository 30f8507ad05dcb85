// What kubelet.ts must export in this stage, and the types that it receives.

import type { Call, ComponentContext, v1 } from '#engine';

export type SandboxId = string;
export type ContainerId = string;

/** One of the Pod's containers, as the container runtime reports it. */
export interface Container {
  readonly id: ContainerId;
  readonly name: string;
  /** 'created' means that the container exists but was never started. */
  readonly state: 'created' | 'running' | 'exited';
  /** Set once the container has exited. 0 means success. */
  readonly exitCode?: number;
  /** Set once the container has exited: whether and when to replace it. The
   *  harness decides this from the restart policy, and calls your syncPod when
   *  the restart is due. */
  readonly restart?: 'now' | 'later' | 'never';
  /** Whether the container is running and can serve requests. */
  readonly isReady: boolean;
}

export interface PodNow {
  /** The Pod's sandbox, once it has been created. */
  readonly sandbox?: SandboxId;
  /** The newest container of each name. */
  readonly containers: readonly Container[];
}

/** Your node's container runtime, limited to the Pod that syncPod was called
 *  for. The runtime's state survives a restart of your kubelet. A failed call
 *  throws, and syncPod is called again 10 to 15 s later, even if you catch the
 *  error. */
export interface Cri {
  /** Returns the Pod's current sandbox and containers. */
  list(): Call<PodNow>;
  /** Creates the sandbox: the namespaces and IP address that the Pod's
   *  containers share. */
  runPodSandbox(): Call<SandboxId>;
  /** Whether the image is on your node. */
  hasImage(image: string): Call<boolean>;
  /** Pulls the container's image from the registry. */
  pullImage(container: v1.Container): Call<void>;
  /** Creates a container without starting it. Its image must be on the node. */
  createContainer(
    sandbox: SandboxId, container: v1.Container,
  ): Call<ContainerId>;
  startContainer(id: ContainerId, container: v1.Container): Call<void>;
}

export interface Report {
  readonly phase: v1.PodPhase;
  /** Whether the Pod can serve requests. Services only send traffic to ready
   *  Pods. */
  readonly ready: boolean;
}

export interface KubeletContext extends ComponentContext {
  readonly cri: Cri;
  /** Writes the Pod's status if it has changed. The harness adds the status of
   *  each container. */
  report(report: Report): void;
}

/** The function that your file must export. */
export interface Learner {
  syncPod(pod: v1.Pod, ctx: KubeletContext): Promise<void>;
}
