// Writes the controller's addresses into the status of its Ingresses.
// Upstream: internal/ingress/status of ingress-nginx. Here, the oldest ready
// Pod writes the status, whereas upstream elects a leader with a Lease. Also
// unlike upstream, the status is written on every change instead of once a
// minute, and the addresses remain after the last Pod terminates.

import type { Process } from '../../kernel/process.ts';
import { isPodReady } from '../../machinery/api/conditions.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import type { Ingress, IngressLoadBalancerIngress as Address }
  from '../../machinery/api/ingress.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key } from '../../machinery/api/meta.ts';
import { ingressclasses, ingresses, pods, services }
  from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { byAge, isControllerPod, optionsOf, serves } from './options.ts';

export function publishAddresses(ctx: ComponentContext, node: string): void {
  const queue = ctx.queue('ingress status');
  const all = ctx.informer(ingresses);
  const classes = ctx.informer(ingressclasses);
  const published = ctx.informer(services);
  const controllers = ctx.informer(pods)
    .indexBy((pod) => (isControllerPod(pod) ? 'controller' : undefined));
  const addAll = (): void => {
    for (const ingress of all.list()) queue.add(keyOf(ingress));
  };
  onChange(all, (ingress) => queue.add(keyOf(ingress)));
  onChange(classes, addAll);
  onChange(published, addAll);
  onChange(ctx.informer(pods), (pod) => {
    if (isControllerPod(pod)) addAll();
  });
  ctx.reconcile(queue, 1, function* (key: Key): Process {
    const ingress = all.get(key);
    if (ingress === undefined) return;
    const ready = controllers.list('controller').filter((pod) =>
      isPodReady(pod) && serves(optionsOf(pod), classes, ingress)).sort(byAge);
    if (ready[0]?.spec.nodeName !== node) return;
    const { publishService } = optionsOf(ready[0]);
    yield* write(ctx, ingress, publishService === '' ? ofNodes(ready)
      : ofService(published.get(publishService)));
  });
}

/** Calls `run` with each object that is added, changed or deleted. */
export function onChange<T extends ApiObject>(
  informer: Informer<T>,
  run: (object: T) => void,
): void {
  informer.onAdd(run);
  informer.onUpdate((_, object) => run(object));
  informer.onDelete(run);
}

function* write(
  { client }: ComponentContext,
  ingress: Ingress,
  addresses: readonly Address[],
): Process {
  if (isEqual(ingress.status.loadBalancer?.ingress ?? [], addresses)) return;
  yield* client.resource(ingresses).updateStatus({
    ...ingress, status: { loadBalancer: { ingress: addresses } },
  });
  client.events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync');
}

function ofNodes(ready: readonly v1.Pod[]): readonly Address[] {
  return [...new Set(ready.flatMap(({ status }) => status?.hostIP ?? []))]
    .sort().map((ip) => ({ ip }));
}

function ofService(service: v1.Service | undefined): readonly Address[] {
  if (service === undefined) return [];
  const { type, clusterIP = 'None', externalIPs = [] } = service.spec;
  const external = externalIPs.map((ip) => ({ ip }));
  if (type === 'LoadBalancer') {
    const balancers = (service.status.loadBalancer?.ingress ?? [])
      .map(({ ip, hostname = '' }) => (ip ? { ip } : { hostname }));
    return [...balancers, ...external];
  }
  if (type === 'NodePort' && external.length > 0) return external;
  return clusterIP === 'None' ? [] : [{ ip: clusterIP }];
}
