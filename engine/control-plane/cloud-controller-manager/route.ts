// The route controller. It creates a cloud route to each node's Pod CIDR, and
// reports the outcome in the Node's NetworkUnavailable condition.
// Upstream: cloud-provider/controllers/route/route_controller.go, without the
// feature gate for watch-based reconciliation. In this simulator, stale routes
// are deleted before new ones are created, and all of the provider's routes
// belong to this cluster.

import type { Process } from '../../kernel/process.ts';
import { conditionOf } from '../../machinery/api/conditions.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { nodes } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { durationOf } from '../../machinery/contract/flags.ts';
import type { Lister } from '../../machinery/cache/informer.ts';
import { parallelize } from '../../machinery/workqueue/parallelize.ts';
import { attempt } from './log-errors.ts';
import type { CloudContext, Route } from './cloud-provider.ts';

const OPERATIONS_MAX = 200;
const CONDITION = 'NetworkUnavailable';
const CREATED = {
  status: 'False', reason: 'RouteCreated',
  message: 'RouteController created a route',
};
const NOT_CREATED = {
  status: 'True', reason: 'NoRouteCreated',
  message: 'RouteController failed to create a route',
};

export function nodeRouteController(ctx: CloudContext): void {
  const { clock } = ctx;
  const periodMs = durationOf(ctx.flags, 'route-reconciliation-period');
  const known = ctx.informer(nodes);
  ctx.spawn('routes', function* () {
    yield* known.synced;
    for (;;) {
      const next = clock.now() + periodMs;
      yield* attempt(ctx, 'listing routes', reconcile(ctx, known));
      yield* clock.sleep(Math.max(0, next - clock.now()), { idle: true });
    }
  });
}

function* reconcile(ctx: CloudContext, known: Lister<v1.Node>): Process {
  const routes = yield* ctx.cloud.listRoutes();
  const stale: Route[] = [];
  const routed = new Set<string>();
  for (const route of routes) {
    const { targetNode, destinationCIDR, blackhole } = route;
    const isWanted = known.get(targetNode)?.spec.podCIDR === destinationCIDR;
    if (isWanted) routed.add(targetNode);
    if (!isWanted || blackhole) stale.push(route);
  }
  yield* parallelize(ctx, 'deleting', OPERATIONS_MAX, stale, (route) => attempt(
    ctx, `deleting the route to ${route.destinationCIDR}`, remove(ctx, route)));
  const due = known.list().filter((node) => node.spec.podCIDR !== undefined
    && !(routed.has(node.metadata.name) && says(node, CREATED)));
  yield* parallelize(ctx, 'creating', OPERATIONS_MAX, due, (node) => attempt(
    ctx, `updating node ${node.metadata.name}`,
    connect(ctx, node, routed.has(node.metadata.name))));
}

function* remove({ cloud }: CloudContext, route: Route): Process {
  yield* cloud.deleteRoute(route);
}

function* connect(ctx: CloudContext, node: v1.Node, isThere: boolean): Process {
  const outcome = isThere || (yield* create(ctx, node)) ? CREATED : NOT_CREATED;
  if (says(node, outcome)) return;
  const now = ctx.clock.date();
  const conditions = [{
    type: CONDITION, ...outcome,
    lastHeartbeatTime: now, lastTransitionTime: now,
  }];
  yield* ctx.client.nodes.patch(node.metadata.name, {
    strategic: { status: { conditions } },
  }, { subresource: 'status' });
}

/** Creates the node's route and returns whether that succeeded. */
function* create(ctx: CloudContext, node: v1.Node): Process<boolean> {
  const { metadata: { name, uid }, spec: { podCIDR = '' } } = node;
  const began = ctx.clock.now();
  try {
    yield* ctx.cloud.createRoute({
      targetNode: name, destinationCIDR: podCIDR,
    });
    return true;
  } catch (error) {
    if (!isApiError(error)) throw error;
    const took = Math.round(ctx.clock.now() - began);
    ctx.client.events.event(node, 'Warning', 'FailedToCreateRoute',
      `Could not create route ${uid} ${podCIDR} for node ${name} after ${
        took}ms: ${error.message}`);
    return false;
  }
}

function says(node: v1.Node, { status, reason }: typeof CREATED): boolean {
  const condition = conditionOf(node, CONDITION);
  return condition?.status === status && condition.reason === reason;
}
