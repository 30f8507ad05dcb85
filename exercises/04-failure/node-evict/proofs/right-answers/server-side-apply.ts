// Queues every Pod when any node changes, reads the Pod from the API server
// before evicting it, and writes the condition with server-side apply.

import type { ComponentContext, Key, Millis, v1 } from '#engine';
import { isConflict, isNotFound, isTerminating, keyOf, nodes, pods, tolerates }
  from '#engine';
import { WHY } from '../../contract.ts';
import type { Deadline } from '../../contract.ts';

// ---- stage three: eviction ----

export function deadline(
  { spec: { tolerations = [] } }: v1.Pod,
  taints: readonly v1.Taint[],
  since: Millis,
): Deadline {
  const used = taints.map((taint) =>
    tolerations.find((each) => tolerates(each, taint)));
  if (used.includes(undefined)) return 'now';
  const times = used.flatMap((each) => each?.tolerationSeconds ?? []);
  return times.length === 0 ? 'never' : since + Math.min(...times) * 1_000;
}

export async function runEviction(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const queue = ctx.queue('pods');
  const wakeAll = (): void =>
    allPods.list().forEach((pod) => queue.add(keyOf(pod)));
  allPods.onAdd((pod) => queue.add(keyOf(pod)));
  allPods.onUpdate((_before, pod) => queue.add(keyOf(pod)));
  allNodes.onAdd(wakeAll);
  allNodes.onUpdate(wakeAll);

  /** When each Pod's toleration period began, by uid. */
  const begun = new Map<string, Millis>();
  ctx.reconcile(queue, 4, async (key) => {
    const pod = allPods.get(key);
    if (pod === undefined || isTerminating(pod)) return {};
    const { uid } = pod.metadata;
    const taints = (allNodes.get(pod.spec.nodeName ?? '')?.spec?.taints ?? [])
      .filter(({ effect }) => effect === 'NoExecute');
    const now = ctx.clock.now();
    const since = begun.get(uid) ?? now;
    const at = taints.length === 0 ? 'never' : deadline(pod, taints, since);
    if (at === 'never') begun.delete(uid);
    else begun.set(uid, since);
    if (at === 'never') return {};
    if (at !== 'now' && at > now) return { requeueAfterMs: at - now };
    try {
      await evict(ctx, key, uid);
    } catch (error) {
      if (isConflict(error)) return { requeueAfterMs: 10 };
      if (!isNotFound(error)) throw error;
    }
    return {};
  });
}

async function evict(
  { client, clock }: ComponentContext, key: Key, uid: string,
): Promise<void> {
  const { metadata } = await client.pods.get(key);
  if (metadata.uid !== uid || metadata.deletionTimestamp !== undefined) return;
  const { name, namespace } = metadata;
  const condition = {
    type: 'DisruptionTarget', status: 'True',
    lastTransitionTime: clock.date(), ...WHY,
  };
  const marked = await client.pods.patch(key, {
    apply: {
      apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, uid },
      status: { conditions: [condition] },
    },
  }, { subresource: 'status', fieldManager: 'evictor', force: true });
  client.events.event(marked, 'Normal', 'TaintManagerEviction',
    `Marking for deletion Pod ${key}`);
  const { resourceVersion } = marked.metadata;
  await client.pods.delete(key, { preconditions: { uid, resourceVersion } });
}

export * from '../../../node-taint/solution.ts';
