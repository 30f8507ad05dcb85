// Answers what plugins ask about the rest of the cluster, as the scheduler's
// informers know it.
// Upstream: DefaultSelector of
// pkg/scheduler/framework/plugins/helper/spread.go, and a framework's listers.

import { controllerOf } from '../../machinery/api/owners.ts';
import * as resources from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import { matchesLabels, podSelectorOf } from '../../machinery/api/selectors.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import type { Knowledge } from './profile.ts';

export interface Known extends Knowledge {
  /** Informers that have to be there before the first Pod is placed. */
  readonly informers: readonly Pick<Informer<never>, 'synced'>[];
}

/** Answers of a scheduler whose plugins ask nothing. */
export const NOTHING_KNOWN: Known = {
  informers: [], namespaceLabels: () => undefined, selectorsOf: () => [],
};

/** Spreads the Pods of each Service, and of each object of these kinds. */
export function knowledgeOf(
  ctx: ComponentContext,
  spread: readonly Resource[],
): Known {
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
