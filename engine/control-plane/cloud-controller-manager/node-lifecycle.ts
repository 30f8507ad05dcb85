// The cloud node lifecycle controller. For each Node that is not ready, it asks
// the cloud provider about the Node's VM. If the VM is gone, the controller
// deletes the Node. If the VM is stopped, it taints the Node.
// Upstream: cloud-provider/controllers/nodelifecycle. The behavior matches
// upstream's, except that a taint update that hits a conflict waits for the
// next iteration.

import type { Process } from '../../kernel/process.ts';
import { readyStatus } from '../../machinery/api/conditions.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { nodes } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { SHUTDOWN } from '../../machinery/api/well-known.ts';
import { durationOf } from '../../machinery/contract/flags.ts';
import { attempt } from './log-errors.ts';
import type { CloudContext } from './cloud-provider.ts';

export function cloudNodeLifecycleController(ctx: CloudContext): void {
  const periodMs = durationOf(ctx.flags, 'node-monitor-period');
  const known = ctx.informer(nodes);
  ctx.spawn('monitoring', function* () {
    yield* known.synced;
    for (;;) {
      for (const node of known.list()) {
        const doing = `checking node ${node.metadata.name}`;
        yield* attempt(ctx, doing, monitor(ctx, node));
      }
      yield* ctx.clock.sleep(periodMs, { idle: true });
    }
  });
}

// #region instance-gone
/** Checks one node, calling the provider only if the node is not ready. If the
 *  provider does not respond, the call fails and the Node is kept. */
function* monitor(ctx: CloudContext, node: v1.Node): Process {
  if (readyStatus(node) === 'True') {
    return yield* setShutdownTaint(ctx, node, false);
  }
  const exists = yield* ctx.cloud.instanceExists(node);
  if (!exists) return yield* deleteNode(ctx, node);
  if (yield* ctx.cloud.instanceShutdown(node)) {
    yield* setShutdownTaint(ctx, node, true);
  }
}
// #endregion instance-gone

function* deleteNode({ client }: CloudContext, node: v1.Node): Process {
  const { name } = node.metadata;
  client.events.event(node, 'Normal', 'DeletingNode',
    `Deleting node ${name} because it does not exist in the cloud provider`);
  try {
    yield* client.nodes.delete(name);
  } catch (error) {
    if (!isApiError(error)) throw error;
    client.events.event(node, 'Warning', 'DeletingNodeFailed',
      `Failed deleting node ${name}: ${error.message}`);
  }
}

/** Adds or removes the shutdown taint. Rereads the Node first, because the
 *  patch replaces the whole taint list. */
function* setShutdownTaint(
  { client }: CloudContext,
  seen: v1.Node,
  isWanted: boolean,
): Process {
  if (hasShutdownTaint(seen) === isWanted) return;
  const node = yield* client.nodes.get(seen.metadata.name);
  if (hasShutdownTaint(node) === isWanted) return;
  const { name, resourceVersion } = node.metadata;
  const others = (node.spec.taints ?? []).filter(({ key }) => key !== SHUTDOWN);
  const taints = isWanted
    ? [...others, { key: SHUTDOWN, effect: 'NoSchedule' }] : others;
  yield* client.nodes.patch(name, {
    strategic: { metadata: { resourceVersion }, spec: { taints } },
  });
}

function hasShutdownTaint({ spec }: v1.Node): boolean {
  return spec.taints?.some(({ key }) => key === SHUTDOWN) ?? false;
}
