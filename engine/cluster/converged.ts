// Tells when a cluster has converged: it has what was asked for, and nothing
// that is known already will change that.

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
import type { Command } from './commands.ts';
import { apiRequestOf } from './untrusted.ts';

/** Time in which a kubelet that is back reports what became of its Pods. */
const REPORTED_MICROS: Micros = 3 * MICROS_PER_SECOND;

/** Components without which nobody knows how a node's Pods are. */
const RUN_PODS = /^(kubelet|container-runtime|shim)\//;

/** Commands under way, and when a part of the cluster last came back. */
interface Deeds {
  readonly commands: readonly Command[];
  /** Time at which a part was last started or reconnected. */
  readonly backAt: Micros;
}

/** Converged: all commands have been answered, every workload has what it asks
 *  for, and every Pod is ready, finished or being deleted. While a node is down
 *  or cut off, nobody believes that its Pods are ready. */
export class ConvergedWatch {
  readonly #kernel: Kernel<EntryBody>;
  readonly #state: StoredState;
  #commands: readonly Command[];
  readonly #believedAt: Micros;
  readonly #servers: readonly Instance[];
  #seen = -1;
  #isMet = false;
  /** Pod that seems ready, and what on its node is down or cut off. */
  #doubt: { readonly pod: v1.Pod; readonly down: Instance } | undefined;

  constructor(
    kernel: Kernel<EntryBody>,
    state: StoredState,
    { commands, backAt }: Deeds,
  ) {
    this.#kernel = kernel;
    this.#state = state;
    this.#servers = [...kernel.instances.values()].filter(({ name }) =>
      name.split('/')[0] === 'kube-apiserver');
    this.#commands = commands;
    this.#believedAt = backAt + REPORTED_MICROS;
  }

  /** Throws an Error with kubectl's words if a command was refused. */
  readonly isThere = (): boolean => {
    if (!this.#areCommandsAnswered()) return false;
    const { writes } = this.#state;
    // Objects are looked at only if something was stored since the last time.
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

  /** Tells whether all commands but those that wait or watch are answered. */
  #areCommandsAnswered(): boolean {
    if (this.#commands.length === 0) return true;
    for (const { line, run: { result } } of this.#commands) {
      // Commands such as diff say by their code alone what they have found.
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

  /** Tells whether the object's controller, if it has one, is still there.
   *  Otherwise the garbage collector is going to delete the object. */
  #isWanted(object: ApiObject): boolean {
    const owner = controllerOf(object);
    const kind = kindOf(owner);
    if (owner === undefined || kind === undefined) return true;
    const { namespace } = object.metadata;
    const key = kind.namespaced ? `${namespace}/${owner.name}` : owner.name;
    return this.#state.get(groupResource(kind), key)?.metadata.uid
      === owner.uid;
  }

  /** Tells whether a Pod seems ready whose node is down or cut off. */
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

  /** Tells whether an instance has stopped or cannot reach the API server. */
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

/** Tells whether the Pod's workload may have what it asks for without this Pod:
 *  a DaemonSet asks for none on a dead node, and does not delete the one that
 *  is there. */
function isSpared(pod: v1.Pod): boolean {
  const { workload } = kindOf(controllerOf(pod)) ?? {};
  return workload !== undefined && !workload.isScaled;
}

/** True for all requests but exec and logs, which may go on for hours. */
function isShort(call: HostCall): boolean {
  const { subresource = '' } = apiRequestOf(call) ?? {};
  return subresource !== 'exec' && subresource !== 'log';
}
