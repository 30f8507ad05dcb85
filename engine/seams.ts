// The door for exercises' harnesses: components of the engine in which a part
// is left to a learner. It is apart from realm.ts, because a realm holds what
// its harness imports, and most need none of this.

import type { Work } from './kernel/realm.ts';
import type { Component, ComponentContext, Reconcile }
  from './machinery/contract/component.ts';
import { ReplicaSetController, replicaSetController }
  from './control-plane/controller-manager/replicaset/replicaset.ts';
import { defined } from './machinery/api/defined.ts';
import { elected } from './machinery/leader-election/run-when-leading.ts';
import type { Elect } from './machinery/leader-election/run-when-leading.ts';
import { withCustomQueues } from './machinery/context/custom-queue.ts';
import type { MakeQueue } from './machinery/context/custom-queue.ts';
import { deploymentController, deploymentControllerBy }
  from './control-plane/controller-manager/deployment/deployment.ts';
import { customRollingStep }
  from './control-plane/controller-manager/deployment/custom-rolling-step.ts';
import type { RollingStepHook }
  from './control-plane/controller-manager/deployment/custom-rolling-step.ts';
import { schedulerBy } from './control-plane/scheduler/custom-scheduler.ts';
import type { SchedulerDecisions }
  from './control-plane/scheduler/custom-scheduler.ts';
import { customTermination, customSync } from './node/kubelet/custom-sync.ts';
import type { PodSyncHooks } from './node/kubelet/custom-sync.ts';
import { kubelet } from './node/kubelet/kubelet.ts';
import type { KubeletExtensions, ProbeHook }
  from './node/kubelet/extension-points.ts';
import type { PodSteps } from './node/kubelet/pod-sync-steps.ts';
import type { GivenContext } from './node/kubelet/context.ts';

export type { FindService } from './addons/dns/answer.ts';
export { nameServerBy } from './addons/dns/server.ts';
export { deploymentController }
  from './control-plane/controller-manager/deployment/deployment.ts';
export { replicaSetController }
  from './control-plane/controller-manager/replicaset/replicaset.ts';
export { etcdWithOwnStore, etcdWithStore }
  from './cluster/custom-etcd-store.ts';
export { UNLIKE_TWIN } from './cluster/shadow-etcd.ts';
export { createStore as createOwnStore } from './control-plane/etcd/index.ts';
export type { MvccStore as EtcdStore } from './control-plane/etcd/index.ts';
export type { SetNow }
  from './control-plane/controller-manager/deployment/rolling.ts';
export type { SchedulerDecisions, NodeWithPods, Victims }
  from './control-plane/scheduler/custom-scheduler.ts';
export type { Candidacy, Elect }
  from './machinery/leader-election/run-when-leading.ts';
export { Backoff } from './machinery/base/backoff.ts';
export { withCustomInformers } from './machinery/context/custom-informer.ts';
export type { CustomInformerSpec }
  from './machinery/context/custom-informer.ts';
export { REFLECTOR_BACKOFF } from './machinery/cache/reflector.ts';
export type { CustomQueue } from './machinery/context/custom-queue.ts';
export type { Action, ServiceRules, Target }
  from './machinery/packets/service-rules.ts';
export { compile as compileRules, kubeProxyBy }
  from './node/kube-proxy/index.ts';
export type { Compile } from './node/kube-proxy/index.ts';
export { afterExit } from './node/kubelet/restart-backoff.ts';
export type { AfterExit, Exit, Restart }
  from './node/kubelet/restart-backoff.ts';
export type { ProbeTarget } from './node/kubelet/extension-points.ts';
export type { PodContainer, PodNow, PodSteps }
  from './node/kubelet/pod-sync-steps.ts';

export interface KubeletHooks extends PodSyncHooks {
  /** Probes, and the end of a Pod, are the kubelet's own unless given here. */
  readonly probe?: ProbeHook;
  readonly endPod?: (steps: PodSteps) => Work<void>;
}

/** A kubelet that leaves to `given` what becomes of a Pod's containers. */
export function kubeletWith(
  { probe, endPod, ...given }: KubeletHooks,
): Component {
  return (ctx) => kubelet(ctx as GivenContext, defined({
    syncPod: customSync(given), probe,
    endPod: endPod === undefined ? undefined : customTermination(endPod),
  }) as KubeletExtensions);
}

/** Gives a ReplicaSet controller that watches, queues and wakes as the engine's
 *  own does. `begin` is called at each start, and returns what decides about a
 *  set. */
export function replicaSetControllerWith(
  begin: (ctx: ComponentContext) => Reconcile,
): Component {
  return (ctx) => new ReplicaSetController(ctx).start(begin(ctx));
}

/** Makes a Deployment controller that asks `step` how many Pods each set shall
 *  have while a rolling update goes on. */
export function deploymentControllerWith(
  { step }: { readonly step: RollingStepHook },
): Component {
  return deploymentControllerBy(customRollingStep(step));
}

/** Gives the engine's own controller of the slot in which it starts, on queues
 *  that `make` makes: the Deployment controller in its slot, and the ReplicaSet
 *  controller in any other. */
export function controllerOnQueues(make: MakeQueue): Component {
  return (ctx) => (ctx.name === 'deployment-controller'
    ? deploymentController : replicaSetController)(withCustomQueues(ctx, make));
}

/** Makes a scheduler that asks `begin`'s decisions for each Pod, and queues,
 *  books, binds and evicts as the engine's own does. */
export function schedulerWithDecisions(
  begin: (ctx: ComponentContext) => SchedulerDecisions,
): Component {
  return schedulerBy(begin);
}

/** Makes a controller manager for a cluster with replicas. It starts its
 *  controllers when `elect` says that it leads, and exits when `elect` ends. */
export function managerWithElection(elect: Elect): Component {
  return elected(() => {}, elect) as Component;
}
