// Exports variants of the built-in components in which the learner's code
// replaces one part. Exercise harnesses use them to run that code. They are
// kept out of realm.ts because an exercise's sandbox includes every module that
// its harness imports, and many harnesses need none of these.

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
  /** The kubelet keeps its own probing and Pod termination unless these are
   *  set. */
  readonly probe?: ProbeHook;
  readonly endPod?: (steps: PodSteps) => Work<void>;
}

/** Returns a kubelet that calls these hooks to manage a Pod's containers. */
export function kubeletWith(
  { probe, endPod, ...given }: KubeletHooks,
): Component {
  return (ctx) => kubelet(ctx as GivenContext, defined({
    syncPod: customSync(given), probe,
    endPod: endPod === undefined ? undefined : customTermination(endPod),
  }) as KubeletExtensions);
}

/** Returns a ReplicaSet controller with the built-in informers and work queue.
 *  `begin` is called each time the controller starts, and returns the reconcile
 *  function. */
export function replicaSetControllerWith(
  begin: (ctx: ComponentContext) => Reconcile,
): Component {
  return (ctx) => new ReplicaSetController(ctx).start(begin(ctx));
}

/** Returns a Deployment controller that calls `step` during a rolling update,
 *  to get the number of replicas for each ReplicaSet. */
export function deploymentControllerWith(
  { step }: { readonly step: RollingStepHook },
): Component {
  return deploymentControllerBy(customRollingStep(step));
}

/** Returns a built-in controller that uses work queues created by `make`. It
 *  runs as the Deployment controller if it is installed under the name
 *  'deployment-controller', and as the ReplicaSet controller otherwise. */
export function controllerOnQueues(make: MakeQueue): Component {
  return (ctx) => (ctx.name === 'deployment-controller'
    ? deploymentController : replicaSetController)(withCustomQueues(ctx, make));
}

/** Returns a scheduler that chooses nodes with the functions that `begin`
 *  returns. The built-in code still queues, assumes, binds and evicts Pods. */
export function schedulerWithDecisions(
  begin: (ctx: ComponentContext) => SchedulerDecisions,
): Component {
  return schedulerBy(begin);
}

/** Returns a controller manager for an HA cluster. It starts its controllers
 *  when `elect` reports leadership, and exits when `elect` returns. */
export function managerWithElection(elect: Elect): Component {
  return elected(() => {}, elect) as Component;
}
