// The Ingress controller, which does the work of all ingress-nginx Pods on one
// node. The Pods' containers accept requests and pass them to this controller,
// so it gets no requests unless such a Pod is running.
// Upstream: kubernetes/ingress-nginx. Unlike upstream, the controller Pods on a
// node share one set of informers and need no RBAC roles.

import type { Process } from '../../kernel/process.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key } from '../../machinery/api/meta.ts';
import {
  endpointslices, ingressclasses, ingresses, pods, secrets, services,
} from '../../machinery/api/resource.ts';
import type { ServerContext } from '../../machinery/contract/component.ts';
import type { Delivery, ServedMessage }
  from '../../machinery/packets/packet.ts';
import { Certificates } from './certificates.ts';
import { Forwarder } from './forwarder.ts';
import { optionsOf, serves } from './options.ts';
import { Router } from './router.ts';
import { onChange, publishAddresses } from './status.ts';
import { Upstreams } from './upstreams.ts';

/** Starts the Ingress controller. Its address on the simulated network is
 *  `ctx.name`. */
export function ingressController(ctx: ServerContext): void {
  const node = ctx.name.slice(ctx.name.indexOf('/') + 1);
  const all = ctx.informer(ingresses);
  const classes = ctx.informer(ingressclasses);
  const known = ctx.informer(pods);
  const needed = [
    all, classes, known, ctx.informer(secrets), ctx.informer(services),
    ctx.informer(endpointslices),
  ];
  const parts = {
    certificates: new Certificates(ctx.informer(secrets)),
    upstreams: new Upstreams(ctx), forwarder: new Forwarder(ctx),
  };
  /** One router per controller Pod, created on that Pod's first request. */
  const routers = new Map<Key, Router>();
  onChange(all, () => routers.clear());
  onChange(classes, () => routers.clear());
  known.onDelete((pod) => routers.delete(keyOf(pod)));

  const routerOf = (pod: Key): Router | undefined => {
    const found = known.get(pod);
    if (found === undefined || routers.has(pod)) return routers.get(pod);
    const options = optionsOf(found);
    const which = (isServed: boolean): ReturnType<typeof all.list> => all.list()
      .filter((each) => serves(options, classes, each) === isServed);
    const router = new Router(parts, { node, pod }, which(true), which(false));
    routers.set(pod, router);
    return router;
  };

  ctx.network.listen(ctx.name, function* (message): Process<Delivery> {
    const { served, pod } = message as ServedMessage;
    // Wait for all informers to sync. Otherwise, a valid route could return 404
    // or 503.
    for (const { synced } of needed) yield* synced;
    const router = routerOf(pod);
    return router === undefined
      ? { outcome: 'refused', hops: [] } : yield* router.answer(served);
  });
  publishAddresses(ctx, node);
}
