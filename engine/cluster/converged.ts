// Detects when a cluster has converged: its actual state matches the desired
// state, and no known pending change will disturb that.

import type { HostCall } from '../kernel/host-call.ts';
import type { Instance } from '../kernel/instance.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { MICROS_PER_SECOND } from '../kernel/time.ts';
import type { Micros } from '../kernel/time.ts';
import { isPodReady } from '../machinery/api/conditions.ts';
import { keyOf } from '../machinery/api/key.ts';
import type { ApiObject, OwnerReference } from '../machinery/api/meta.ts';
import { controllerOf } from '../machinery/api/owners.ts';
import { isActive } from '../machinery/api/pods.ts';
import { groupResource, resourceOfKind, WORKLOADS }
  from '../machinery/api/resource.ts';
import type { Resource } from '../machinery/api/resource.ts';
import type * as v1 from '../machinery/api/v1.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';
import type { StoredState } from '../machinery/contract/stored-state.ts';
import type { Command } from './kubectl-commands.ts';
import { apiRequestOf } from './untrusted.ts';

/** The time that a kubelet needs after it recovers to report its Pods'
 *  status. */
const REPORTED_MICROS: Micros = 3 * MICROS_PER_SECOND;

/** The node components that must be running for Pod status to be reliable. */
const RUN_PODS = /^(kubelet|container-runtime|shim)\//;

/** Recent activity that must settle before the cluster counts as converged. */
interface RecentActivity {
  readonly commands: readonly Command[];
  /** The last time that a component was started or reconnected. */
  readonly backAt: Micros;
}

/** Decides whether the cluster has converged: all kubectl commands have been
 *  answered, every workload has reached its desired state, and every Pod is
 *  ready, finished or being deleted. A Pod's readiness is not trusted while its
 *  node is down or partitioned. */
export class ConvergedWatch {
  readonly #kernel: Kernel<EntryBody>;
  readonly #state: StoredState;
  #commands: readonly Command[];
  readonly #believedAt: Micros;
  readonly #servers: readonly Instance[];
  #seen = -1;
  #isMet = false;
  /** A Pod that appears ready although a component on its node is down or
   *  partitioned. `down` is that component. */
  #doubt: { readonly pod: v1.Pod; readonly down: Instance } | undefined;

  constructor(
    kernel: Kernel<EntryBody>,
    state: StoredState,
    { commands, backAt }: RecentActivity,
  ) {
    this.#kernel = kernel;
    this.#state = state;
    this.#servers = [...kernel.instances.values()].filter(({ name }) =>
      name.split('/')[0] === 'kube-apiserver');
    this.#commands = commands;
    this.#believedAt = backAt + REPORTED_MICROS;
  }

  /** Returns whether the cluster has converged. Throws with kubectl's error
   *  message if a command failed. */
  readonly isThere = (): boolean => {
    if (!this.#areCommandsAnswered()) return false;
    const { writes } = this.#state;
    // Recheck the workloads and Pods only if etcd has been written to since the
    // last call.
    if (writes !== this.#seen) {
      this.#seen = writes;
      this.#isMet = this.#areWorkloadsMet() && this.#arePodsMet();
    }
    return this.#isMet && this.#kernel.now >= this.#believedAt
      && !this.#isInDoubt();
  };

  nextLook(end: Micros): Micros {
    return this.#kernel.now < this.#believedAt
      ? Math.min(end, this.#believedAt) : end;
  }

  /** Whether every kubectl command has been answered, except commands that wait
   *  or watch. */
  #areCommandsAnswered(): boolean {
    if (this.#commands.length === 0) return true;
    for (const { line, run: { result } } of this.#commands) {
      // A nonzero exit code with no error message is not a failure. Commands
      // such as `kubectl diff` report their result that way.
      if (result === undefined || result.code === 0 || result.stderr === '') {
        continue;
      }
      throw new Error(`${line}: ${result.stderr.trim()}`);
    }
    const kubectl = this.#kernel.instance('kubectl');
    if (kubectl.calls.values().some(isShort)) return false;
    this.#commands = [];
    return true;
  }

  #areWorkloadsMet(): boolean {
    return WORKLOADS.every((resource) =>
      this.#state.list(groupResource(resource)).every((object) =>
        resource.workload.isMet(object) && this.#isWanted(object)));
  }

  #arePodsMet(): boolean {
    const pods = this.#state.list('pods') as readonly v1.Pod[];
    return pods.every((pod) =>
      !isActive(pod) || isPodReady(pod) || isSpared(pod))
      && pods.every((pod) => this.#isWanted(pod));
  }

  /** Returns false if the object's controlling owner no longer exists, in which
   *  case the garbage collector is about to delete the object. */
  #isWanted(object: ApiObject): boolean {
    const owner = controllerOf(object);
    const kind = kindOf(owner);
    if (owner === undefined || kind === undefined) return true;
    const { namespace } = object.metadata;
    const key = kind.namespaced ? `${namespace}/${owner.name}` : owner.name;
    return this.#state.get(groupResource(kind), key)?.metadata.uid
      === owner.uid;
  }

  /** Whether any Pod appears ready although its node is down or partitioned. */
  #isInDoubt(): boolean {
    const { pod, down } = this.#doubt ?? {};
    if (pod && this.#state.get('pods', keyOf(pod)) === pod
      && this.#isSilent(down!)) return true;
    const silent = new Map([...this.#kernel.instances.values()]
      .filter((instance) => this.#isSilent(instance))
      .map((instance) => [instance.machine.name, instance]));
    this.#doubt = undefined;
    if (silent.size === 0) return false;
    for (const each of this.#state.list('pods') as readonly v1.Pod[]) {
      const found = silent.get(each.spec.nodeName ?? '');
      if (found === undefined || !isActive(each) || !isPodReady(each)) continue;
      this.#doubt = { pod: each, down: found };
      return true;
    }
    return false;
  }

  /** Whether the instance is a node component that has stopped or cannot reach
   *  any API server. */
  #isSilent(instance: Instance): boolean {
    const { network } = this.#kernel;
    const isOfPods = RUN_PODS.test(instance.name);
    return isOfPods && instance.run > 0 && (instance.state !== 'running'
      || this.#servers.every((server) => network.isCut(instance, server)));
  }
}

function kindOf(owner: OwnerReference | undefined): Resource | undefined {
  return owner && resourceOfKind(owner.apiVersion, owner.kind);
}

/** Whether the Pod's workload can reach its desired state without this Pod. For
 *  example, a DaemonSet needs no Pod on a dead node, but does not delete a Pod
 *  that is already there. */
function isSpared(pod: v1.Pod): boolean {
  const { workload } = kindOf(controllerOf(pod)) ?? {};
  return workload !== undefined && !workload.isScaled;
}

/** True for every request except exec and logs, which can run for hours. */
function isShort(call: HostCall): boolean {
  const { subresource = '' } = apiRequestOf(call) ?? {};
  return subresource !== 'exec' && subresource !== 'log';
}
