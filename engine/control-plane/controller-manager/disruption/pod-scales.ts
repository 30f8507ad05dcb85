// Computes the expected number of Pods for a PDB from the replica counts of the
// Pods' controllers.
// Upstream: the podControllerFinders of pkg/controller/disruption. The behavior
// matches upstream's for kinds that have `spec.replicas`. Controllers of other
// kinds are not queried, even if their CRD has a scale subresource.

import type { Process } from '../../../kernel/process.ts';
import { all } from '../../../kernel/call.ts';
import { controllerOf } from '../../../machinery/api/owners.ts';
import type { ApiObject, OwnerReference }
  from '../../../machinery/api/meta.ts';
import {
  groupResource, pods, resourceOfKind, WORKLOADS,
} from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';

interface Expected {
  readonly expected: number;
  /** Pods without a controller. */
  readonly unmanaged: readonly v1.Pod[];
}

type Scaled = ApiObject & { readonly spec: { readonly replicas?: number } };

export class PodScales {
  readonly pods: Informer<v1.Pod>;
  /** An informer for each workload kind that has a replica count, keyed by
   *  kind. */
  readonly #deciders: ReadonlyMap<string, Informer<Scaled>>;

  /** `wake` is called with each Pod that is added, updated or deleted. */
  constructor(ctx: ComponentContext, wake: (pod: v1.Pod) => void) {
    this.#deciders = new Map(WORKLOADS
      .filter(({ workload }) => workload.isScaled)
      .map((resource) =>
        [resource.kind, ctx.informer(resource as Resource<Scaled>)]));
    this.pods = ctx.informer(pods);
    this.pods.onAdd(wake);
    this.pods.onUpdate((_, pod) => wake(pod));
    this.pods.onDelete(wake);
  }

  *synced(): Process {
    yield* all([this.pods, ...this.#deciders.values()]
      .map(({ synced }) => synced));
  }

  /** Sums the replica counts of the Pods' controllers, or returns an error
   *  message if one is unknown. */
  of(list: readonly v1.Pod[]): Expected | string {
    const scales = new Map<string, number>();
    const unmanaged: v1.Pod[] = [];
    for (const pod of list) {
      const owner = controllerOf(pod);
      if (owner === undefined) {
        unmanaged.push(pod);
        continue;
      }
      const scale = this.#scaleOf(pod, owner);
      if (scale === undefined) return this.#reasonFor(pod, owner);
      scales.set(...scale);
    }
    const expected = [...scales.values()].reduce((sum, each) => sum + each, 0);
    return { expected, unmanaged };
  }

  /** Returns the UID and replica count of the workload that scales a Pod. If
   *  the Pod's ReplicaSet belongs to a Deployment, that workload is the
   *  Deployment. */
  #scaleOf(
    pod: v1.Pod, controller: OwnerReference,
  ): [string, number] | undefined {
    let decider: Scaled | undefined;
    let owner: OwnerReference | undefined = controller;
    while (owner !== undefined) {
      const next = this.#find(pod, owner);
      if (next === undefined) break;
      decider = next;
      owner = controllerOf(next);
    }
    return decider && [decider.metadata.uid, decider.spec.replicas ?? 1];
  }

  #find({ metadata }: v1.Pod, owner: OwnerReference): Scaled | undefined {
    const found = this.#deciders.get(owner.kind)
      ?.get(`${metadata.namespace}/${owner.name}`);
    return found?.metadata.uid === owner.uid ? found : undefined;
  }

  #reasonFor(
    { metadata: { name } }: v1.Pod,
    { apiVersion, kind }: OwnerReference,
  ): string {
    const resource = this.#deciders.has(kind)
      ? undefined : resourceOfKind(apiVersion, kind);
    return resource === undefined
      ? `found no controllers for pod ${JSON.stringify(name)}`
      : `${groupResource(resource)} does not implement the scale subresource`;
  }
}
