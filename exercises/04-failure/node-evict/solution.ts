// The node controller, stage three: whoever does not tolerate a NoExecute
// taint, or no longer, has to go. Each Pod has a clock of its own.
// Real thing: pkg/controller/tainteviction. There a timer per Pod is made and
// cancelled; here a key comes back when it is time, and looks again.

import type { ComponentContext, Key, Millis, v1 } from '#engine';
import { isNotFound, isTerminating, keyOf, nodes, pods, tolerates }
  from '#engine';
import { WHY } from './contract.ts';
import type { Deadline } from './contract.ts';

// ---- stage three: eviction ----

// #region deadline
export function deadline(
  pod: v1.Pod,
  taints: readonly v1.Taint[],
  since: Millis,
): Deadline {
  let shortest = Infinity;
  for (const taint of taints) {
    const own = pod.spec.tolerations?.find((each) => tolerates(each, taint));
    if (own === undefined) return 'now';
    shortest = Math.min(shortest, own.tolerationSeconds ?? Infinity);
  }
  return shortest === Infinity ? 'never' : since + shortest * 1_000;
}
// #endregion deadline

interface Clock {
  readonly uid: string;
  readonly since: Millis;
  readonly isEvicted: boolean;
}

export async function runEviction(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const podsOn = allPods.indexBy(({ spec }) => spec.nodeName);
  const queue = ctx.queue('evictions');
  const wake = (pod: v1.Pod): void => queue.add(keyOf(pod));
  const wakeAllOn = ({ metadata: { name } }: v1.Node): void =>
    podsOn.list(name).forEach(wake);
  allPods.onAdd(wake);
  allPods.onUpdate((_before, pod) => wake(pod));
  allPods.onDelete(wake);
  allNodes.onAdd(wakeAllOn);
  allNodes.onUpdate((_before, node) => wakeAllOn(node));

  // #region eviction
  const clocks = new Map<Key, Clock>();
  ctx.reconcile(queue, 8, async (key) => {
    const pod = allPods.get(key);
    const node = allNodes.get(pod?.spec.nodeName ?? '');
    const taints = (node?.spec?.taints ?? [])
      .filter(({ effect }) => effect === 'NoExecute');
    if (pod === undefined || isTerminating(pod) || taints.length === 0) {
      clocks.delete(key);
      return {};
    }
    const { uid } = pod.metadata;
    const now = ctx.clock.now();
    const old = clocks.get(key);
    // The watch may tell of its deletion later than the reply did.
    if (old?.uid === uid && old.isEvicted) return {};
    const since = old?.uid === uid ? old.since : now;
    clocks.set(key, { uid, since, isEvicted: false });
    const at = deadline(pod, taints, since);
    if (at === 'never') {
      clocks.delete(key);
      return {};
    }
    if (at !== 'now' && at > now) return { requeueAfterMs: at - now };
    await evict(ctx, pod);
    clocks.set(key, { uid, since, isEvicted: true });
    return {};
  });
  // #endregion eviction
}

async function evict(ctx: ComponentContext, pod: v1.Pod): Promise<void> {
  const { client, clock } = ctx;
  const key = keyOf(pod);
  const { uid } = pod.metadata;
  const condition = {
    type: 'DisruptionTarget', status: 'True',
    lastTransitionTime: clock.date(), ...WHY,
  };
  client.events.event(pod, 'Normal', 'TaintManagerEviction',
    `Marking for deletion Pod ${key}`);
  try {
    await client.pods.patch(key, {
      strategic: { metadata: { uid }, status: { conditions: [condition] } },
    }, { subresource: 'status' });
    await client.pods.delete(key, { preconditions: { uid } });
  } catch (error) {
    // It is gone. After a conflict another Pod may have its name, or somebody
    // has only written at the same time: the next look tells.
    if (!isNotFound(error)) throw error;
  }
}

export * from '../node-taint/solution.ts';
