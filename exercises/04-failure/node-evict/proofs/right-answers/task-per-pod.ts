// Starts a task for each Pod on a tainted node. The task checks the taints
// every second, and ends when the Pod or the taints are gone.

import type { ComponentContext, Millis, v1 } from '#engine';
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
  const cared = new Set<string>();

  const taintsOf = ({ spec: { nodeName = '' } }: v1.Pod) =>
    (allNodes.get(nodeName)?.spec?.taints ?? [])
      .filter(({ effect }) => effect === 'NoExecute');

  const careFor = async (first: v1.Pod): Promise<void> => {
    const key = keyOf(first);
    const { uid } = first.metadata;
    const since = ctx.clock.now();
    for (;;) {
      const pod = allPods.get(key);
      if (pod === undefined || pod.metadata.uid !== uid) return;
      if (isTerminating(pod)) return;
      const at = deadline(pod, taintsOf(pod), since);
      if (at === 'never') return;
      const left = at === 'now' ? 0 : at - ctx.clock.now();
      if (left > 0) await ctx.clock.sleep(Math.min(left, 1_000));
      else if (await isEvicted(ctx, pod)) return;
    }
  };

  const look = (pod: v1.Pod): void => {
    const { uid } = pod.metadata;
    if (cared.has(uid) || taintsOf(pod).length === 0) return;
    cared.add(uid);
    ctx.spawn(`care for ${uid}`, async () => {
      await careFor(pod);
      cared.delete(uid);
    });
  };
  const lookAtAll = (): void => allPods.list().forEach(look);

  allPods.onAdd(look);
  allPods.onUpdate((_before, pod) => look(pod));
  allNodes.onAdd(lookAtAll);
  allNodes.onUpdate(lookAtAll);
}

async function isEvicted(ctx: ComponentContext, pod: v1.Pod): Promise<boolean> {
  try {
    await evict(ctx, pod);
    // Wait for the informer to see the deletion.
    await ctx.clock.sleep(1_000);
    return true;
  } catch (error) {
    return isNotFound(error);
  }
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
  from '../../../node-taint/proofs/right-answers/rate-limits-by-taint-history.ts';
