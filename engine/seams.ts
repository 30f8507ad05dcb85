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
import { withGivenQueues } from './machinery/context/custom-queue.ts';
import type { MakeQueue } from './machinery/context/custom-queue.ts';
import { deploymentController, deploymentControllerBy }
  from './control-plane/controller-manager/deployment/deployment.ts';
import { givenStep }
  from './control-plane/controller-manager/deployment/custom-rolling-step.ts';
import type { GivenStep }
  from './control-plane/controller-manager/deployment/custom-rolling-step.ts';
import { schedulerBy } from './control-plane/scheduler/custom-scheduler.ts';
import type { GivenDecisions }
  from './control-plane/scheduler/custom-scheduler.ts';
import { givenEnd, givenSync } from './node/kubelet/custom-sync.ts';
import type { GivenSync } from './node/kubelet/custom-sync.ts';
import { kubelet } from './node/kubelet/kubelet.ts';
import type { KubeletParts, ProbePart }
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
export type { GivenDecisions, GivenNode, Victims }
  from './control-plane/scheduler/custom-scheduler.ts';
export type { Candidacy, Elect }
  from './machinery/leader-election/run-when-leading.ts';
export { Backoff } from './machinery/base/backoff.ts';
export { withGivenInformers } from './machinery/context/custom-informer.ts';
export type { KeptInformer } from './machinery/context/custom-informer.ts';
export { REFLECTOR_BACKOFF } from './machinery/cache/reflector.ts';
export type { GivenQueue } from './machinery/context/custom-queue.ts';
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

export interface GivenParts extends GivenSync {
  /** Probes, and the end of a Pod, are the kubelet's own unless given here. */
  readonly probe?: ProbePart;
  readonly endPod?: (steps: PodSteps) => Work<void>;
}

/** A kubelet that leaves to `given` what becomes of a Pod's containers. */
export function kubeletWith(
  { probe, endPod, ...given }: GivenParts,
): Component {
  return (ctx) => kubelet(ctx as GivenContext, defined({
    syncPod: givenSync(given), probe,
    endPod: endPod === undefined ? undefined : givenEnd(endPod),
  }) as KubeletParts);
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
  { step }: { readonly step: GivenStep },
): Component {
  return deploymentControllerBy(givenStep(step));
}

/** Gives the engine's own controller of the slot in which it starts, on queues
 *  that `make` makes: the Deployment controller in its slot, and the ReplicaSet
 *  controller in any other. */
export function controllerOnQueues(make: MakeQueue): Component {
  return (ctx) => (ctx.name === 'deployment-controller'
    ? deploymentController : replicaSetController)(withGivenQueues(ctx, make));
}

/** Makes a scheduler that asks `begin`'s decisions for each Pod, and queues,
 *  books, binds and evicts as the engine's own does. */
export function schedulerWithDecisions(
  begin: (ctx: ComponentContext) => GivenDecisions,
): Component {
  return schedulerBy(begin);
}

/** Makes a controller manager for a cluster with replicas. It starts its
 *  controllers when `elect` says that it leads, and exits when `elect` ends. */
export function managerWithElection(elect: Elect): Component {
  return elected(() => {}, elect) as Component;
}
