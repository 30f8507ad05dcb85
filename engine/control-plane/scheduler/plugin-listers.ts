// Gives plugins access to cluster state other than nodes and Pods, from the
// scheduler's informers.
// Upstream: DefaultSelector of
// pkg/scheduler/framework/plugins/helper/spread.go, and a framework's listers.

import { controllerOf } from '../../machinery/api/owners.ts';
import * as resources from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import { matchesLabels, podSelectorOf } from '../../machinery/api/selectors.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import type { Knowledge } from './profile.ts';

export interface ClusterListers extends Knowledge {
  /** The informers that must sync before the first Pod is scheduled. */
  readonly informers: readonly Pick<Informer<never>, 'synced'>[];
}

/** An empty implementation, for a scheduler whose plugins need no such
 *  state. */
export const NOTHING_KNOWN: ClusterListers = {
  informers: [], namespaceLabels: () => undefined, selectorsOf: () => [],
};

/** Starts the informers that plugins read from. `spread` lists the owner kinds,
 *  such as ReplicaSet, whose Pods are spread across nodes by default. The Pods
 *  of a Service are spread as well. */
export function knowledgeOf(
  ctx: ComponentContext,
  spread: readonly Resource[],
): ClusterListers {
  const namespaces = ctx.informer(resources.namespaces);
  const owners = new Map(spread.map((resource) =>
    [resource.kind, ctx.informer(resource)]));
  const services = ctx.informer(resources.services);
  return {
    informers: [namespaces, ...owners.values(), services],
    namespaceLabels: (name) => namespaces.get(name)?.metadata.labels,
    selectorsOf(pod) {
      const { namespace = '', labels = {} } = pod.metadata;
      const selectors = services.list({ namespace })
        .flatMap(({ spec: { selector } }) => (
          selector === undefined ? [] : [{ matchLabels: selector }]
        )).filter((selector) => matchesLabels(selector, labels));
      const { kind = '', name } = controllerOf(pod) ?? {};
      const owner = owners.get(kind)?.get(`${namespace}/${name}`);
      return owner === undefined
        ? selectors : [...selectors, podSelectorOf(owner)!];
    },
  };
}
