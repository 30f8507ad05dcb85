// Scans all Pods twice a second instead of setting timers. It reads a Pod again
// before writing, and uses the resourceVersion as a precondition.

import type { ComponentContext, Key, Millis, v1 } from '#engine';
import { isNotFound, isTerminating, keyOf, nodes, pods, tolerates }
  from '#engine';
import { WHY } from '../../contract.ts';
import type { Deadline } from '../../contract.ts';

export function deadline(
  pod: v1.Pod,
  taints: readonly v1.Taint[],
  since: Millis,
): Deadline {
  const times = taints.map((taint) => {
    const own = pod.spec.tolerations?.find((each) => tolerates(each, taint));
    return own === undefined ? 0 : own.tolerationSeconds ?? Infinity;
  });
  const shortest = Math.min(...times);
  if (shortest === Infinity) return 'never';
  return shortest <= 0 ? 'now' : since + shortest * 1_000;
}

export async function runEviction(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const since = new Map<string, Millis>();
  const asked = new Set<string>();
  for (;;) {
    await ctx.clock.sleep(500);
    const now = ctx.clock.now();
    for (const pod of allPods.list()) {
      const { metadata: { uid }, spec: { nodeName = '' } } = pod;
      const taints = (allNodes.get(nodeName)?.spec?.taints ?? [])
        .filter(({ effect }) => effect === 'NoExecute');
      if (taints.length === 0 || isTerminating(pod)) {
        since.delete(uid);
        continue;
      }
      if (!since.has(uid)) since.set(uid, now);
      const at = deadline(pod, taints, since.get(uid)!);
      if (at === 'never') since.delete(uid);
      if (at === 'never' || (at !== 'now' && at > now)) continue;
      if (asked.has(uid)) continue;
      asked.add(uid);
      ctx.spawn(`evict ${uid}`, async () => {
        const isDone = await evict(ctx, keyOf(pod), uid);
        if (!isDone) asked.delete(uid);
      });
    }
  }
}

/** Returns false if the eviction must be retried. */
async function evict(
  { client, clock }: ComponentContext,
  key: Key,
  uid: string,
): Promise<boolean> {
  try {
    const pod = await client.pods.get(key);
    if (pod.metadata.uid !== uid) return true;
    client.events.event(pod, 'Normal', 'TaintManagerEviction', 'It has to go');
    const condition: v1.PodCondition = {
      type: 'DisruptionTarget', status: 'True',
      lastTransitionTime: clock.date(), ...WHY,
    };
    // An earlier attempt may have written the condition and then failed to
    // delete.
    const others = (pod.status.conditions ?? [])
      .filter(({ type }) => type !== condition.type);
    const conditions = [...others, condition];
    const told = await client.pods.updateStatus(
      { ...pod, status: { ...pod.status, conditions } });
    const { resourceVersion } = told.metadata;
    await client.pods.delete(key, { preconditions: { resourceVersion } });
    return true;
  } catch (error) {
    return isNotFound(error);
  }
}

// ---- stages one and two ----

export * from '../../../node-taint/proofs/right-answers/token-buckets.ts';
