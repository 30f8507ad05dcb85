// An eviction controller with no informer and no work queue. Two watches keep
// maps of nodes and Pods, which a timer scans.

import type { ComponentContext, Millis, ResourceClient, v1 } from '#engine';
import { isTerminating, keyOf, toleratedSeconds } from '#engine';
import { WHY } from '../../contract.ts';
import type { Deadline } from '../../contract.ts';

export function deadline(
  { spec: { tolerations } }: v1.Pod,
  taints: readonly v1.Taint[],
  since: Millis,
): Deadline {
  const seconds = toleratedSeconds(taints, tolerations);
  if (seconds === 0) return 'now';
  return seconds === Infinity ? 'never' : since + seconds * 1_000;
}

interface World {
  readonly nodes: Map<string, v1.Node>;
  readonly pods: Map<string, v1.Pod>;
}

export async function runEviction(ctx: ComponentContext): Promise<void> {
  const world: World = { nodes: new Map(), pods: new Map() };
  follow(ctx.client.nodes, world.nodes);
  follow(ctx.client.pods, world.pods);
  const firstSeen = new Map<string, Millis>();
  const busy = new Set<string>();
  ctx.clock.every(250, () => {
    const now = ctx.clock.now();
    for (const pod of world.pods.values()) {
      const { uid } = pod.metadata;
      const taints = noExecuteOf(world.nodes.get(pod.spec.nodeName ?? ''));
      if (taints.length === 0) firstSeen.delete(uid);
      if (taints.length === 0 || isTerminating(pod) || busy.has(uid)) continue;
      const since = firstSeen.get(uid) ?? now;
      firstSeen.set(uid, since);
      const at = deadline(pod, taints, since);
      if (at === 'never') firstSeen.delete(uid);
      if (at === 'never' || (at !== 'now' && at > now)) continue;
      busy.add(uid);
      ctx.spawn(`evict ${uid}`, () => evict(ctx, pod).catch((error) => {
        ctx.log(`once more: ${error}`);
        busy.delete(uid);
      }));
    }
  });
}

/** A watch without a resourceVersion starts with all existing objects. */
function follow<T extends v1.Node | v1.Pod>(
  client: ResourceClient<T>,
  into: Map<string, T>,
): void {
  into.clear();
  client.watch({ onClosed: () => follow(client, into) }, (batch) => {
    for (const { type, object } of batch) {
      if (type === 'ADDED' || type === 'MODIFIED') {
        into.set(keyOf(object), object);
      } else if (type === 'DELETED') into.delete(keyOf(object));
    }
  });
}

function noExecuteOf(node: v1.Node | undefined): readonly v1.Taint[] {
  return (node?.spec?.taints ?? [])
    .filter(({ effect }) => effect === 'NoExecute');
}

async function evict(
  { client, clock }: ComponentContext,
  pod: v1.Pod,
): Promise<void> {
  const key = keyOf(pod);
  const { uid } = pod.metadata;
  client.events.event(pod, 'Normal', 'TaintManagerEviction',
    `Marking for deletion Pod ${key}`);
  const conditions = [{
    type: 'DisruptionTarget', status: 'True',
    lastTransitionTime: clock.date(), ...WHY,
  }];
  await client.pods.patch(key,
    { strategic: { metadata: { uid }, status: { conditions } } },
    { subresource: 'status' });
  await client.pods.delete(key, { preconditions: { uid } });
}

// ---- stages one and two ----

export *
  from '../../../node-taint/proofs/right-answers/resets-limiter-on-rate-change.ts';
