// The cloud node controller. It initializes a new Node with metadata from the
// cloud provider, then removes the taint that keeps Pods off uninitialized
// Nodes.
// Upstream: cloud-provider/controllers/node/node_controller.go. The writes and
// Event match upstream's. In this simulator, the provider is called again after
// a conflict.

import type { Process } from '../../kernel/process.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import type { Millis, NodeName } from '../../machinery/api/meta.ts';
import { nodes } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { REGION, UNINITIALIZED, ZONE }
  from '../../machinery/api/well-known.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { attempt } from './log-errors.ts';
import type { CloudContext, InstanceMetadata } from './cloud-provider.ts';

/** Default of upstream's --concurrent-node-syncs. */
const WORKERS = 1;
/** Default of upstream's --node-status-update-frequency. */
const ADDRESSES_MS: Millis = 300_000;

/** Each row holds a field of the instance metadata, the deprecated beta label
 *  for that field, and the stable label that has the same value. */
const LABELS = [
  ['instanceType', 'beta.kubernetes.io/instance-type',
    'node.kubernetes.io/instance-type'],
  ['zone', 'failure-domain.beta.kubernetes.io/zone', ZONE],
  ['region', 'failure-domain.beta.kubernetes.io/region', REGION],
] as const;

export function cloudNodeController(ctx: CloudContext): void {
  new NodeInitializer(ctx).start();
}

class NodeInitializer {
  readonly #ctx: CloudContext;
  readonly #nodes: Informer<v1.Node>;

  constructor(ctx: CloudContext) {
    this.#ctx = ctx;
    this.#nodes = ctx.informer(nodes);
  }

  start(): void {
    const queue = this.#ctx.queue('Nodes');
    const see = (node: v1.Node): void => {
      if (!isUninitialized(node) && strayLabels(node).length === 0) return;
      queue.add(node.metadata.name);
    };
    this.#nodes.onAdd(see);
    this.#nodes.onUpdate((_before, node) => see(node));
    this.#ctx.reconcile(queue, WORKERS, (name) => this.#sync(name));
    this.#ctx.spawn('addresses', () => this.#refreshAddresses());
  }

  *#sync(name: NodeName): Process {
    const node = this.#nodes.get(name);
    if (node === undefined) return;
    if (isUninitialized(node)) return yield* this.#initialize(node);
    const stray = strayLabels(node);
    if (stray.length === 0) return;
    yield* this.#ctx.client.nodes.patch(name, {
      merge: { metadata: { labels: Object.fromEntries(stray) } },
    });
  }

  // #region initialize
  /** Sets the labels and removes the taint in one update, so that no Pod is
   *  scheduled before the node's zone is known. */
  *#initialize(seen: v1.Node): Process {
    const { cloud, client } = this.#ctx;
    const { name } = seen.metadata;
    const instance = yield* cloud.instanceMetadata(seen);
    // Reread the Node, because other controllers may have updated it during the
    // call.
    const latest = this.#nodes.get(name);
    if (latest === undefined) return;
    const node = yield* client.nodes.update(initialized(latest, instance));
    yield* attempt(this.#ctx, `patching the addresses of node ${name}`,
      this.#writeAddresses(node, instance));
    client.events.event(node, 'Normal', 'Synced', 'Node synced successfully');
  }
  // #endregion initialize

  *#refreshAddresses(): Process {
    yield* this.#nodes.synced;
    for (;;) {
      for (const node of this.#nodes.list()) {
        if (isUninitialized(node)) continue;
        const doing = `getting the addresses of node ${node.metadata.name}`;
        yield* attempt(this.#ctx, doing, this.#refresh(node));
      }
      yield* this.#ctx.clock.sleep(ADDRESSES_MS, { idle: true });
    }
  }

  *#refresh(node: v1.Node): Process {
    const instance = yield* this.#ctx.cloud.instanceMetadata(node);
    yield* this.#writeAddresses(node, instance);
  }

  *#writeAddresses(
    { metadata, status }: v1.Node,
    { nodeAddresses: addresses }: InstanceMetadata,
  ): Process {
    if (isEqual(status.addresses, addresses)) return;
    yield* this.#ctx.client.nodes.patch(metadata.name, {
      merge: { status: { addresses } },
    }, { subresource: 'status' });
  }
}

function isUninitialized({ spec }: v1.Node): boolean {
  return spec.taints?.some(({ key }) => key === UNINITIALIZED) ?? false;
}

/** Returns the stable labels that differ from their beta labels, with the
 *  values that they should have. */
function strayLabels({ metadata }: v1.Node): (readonly [string, string])[] {
  const { labels = {} } = metadata;
  return LABELS.flatMap(([, old, stable]) => {
    const value = labels[old];
    return value === undefined || value === labels[stable]
      ? [] : [[stable, value] as const];
  });
}

function initialized(node: v1.Node, instance: InstanceMetadata): v1.Node {
  const { taints = [], providerID = instance.providerID, ...spec } = node.spec;
  const left = taints.filter(({ key }) => key !== UNINITIALIZED);
  const labels = {
    ...node.metadata.labels,
    ...Object.fromEntries(LABELS.flatMap(([fact, ...names]) =>
      names.map((label) => [label, instance[fact]]))),
  };
  return {
    ...node,
    metadata: { ...node.metadata, labels },
    spec: { ...spec, providerID, ...left.length > 0 && { taints: left } },
  };
}
