// Looks at all Pods twice a second, and starts no clock at all. It reads a Pod
// again before it writes, and means one state of it by its resourceVersion.

import type { ComponentContext, Key, Millis, NodeName, v1 } from '#engine';
import {
  isNotFound, isTerminating, keyOf, nodes, pods, readyStatus, tolerates,
} from '#engine';
import { isOurs, NOT_READY, UNREACHABLE, WHY } from '../../contract.ts';
import type {
  Deadline, Limiter, PerSecond, Ready, TaintKeys, Watchkeeper, ZoneCount,
  ZoneKey,
} from '../../contract.ts';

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

/** False if it has to be tried again. */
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
    // It may have been written before, and the delete have failed.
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

export function taintsFor(ready: Ready): TaintKeys {
  const keys = {
    True: undefined, False: NOT_READY, Unknown: UNREACHABLE,
  } as const;
  const key = keys[ready];
  return { noSchedule: key, noExecute: key };
}

export function zoneRate(
  { ready, notReady }: ZoneCount,
  allDark: boolean,
): PerSecond {
  const state = ready === 0 ? 'full'
    : notReady > 2 && notReady / (ready + notReady) >= 0.55 ? 'partial'
      : 'normal';
  if (allDark) return 0;
  if (state !== 'partial') return 0.1;
  return ready + notReady > 50 ? 0.01 : 0;
}

export function createLimiter(rateOf: (zone: ZoneKey) => PerSecond): Limiter {
  const buckets = new Map<ZoneKey, { tokens: number; at: Millis }>();
  return {
    mayTaint(zone, now) {
      const rate = rateOf(zone);
      const { tokens, at } = buckets.get(zone) ?? { tokens: 1, at: now };
      const filled = Math.min(1, tokens + (now - at) / 1_000 * rate);
      // Fractions add up to a little less than one.
      const isFull = rate > 0 && filled > 0.999_999;
      buckets.set(zone, { tokens: isFull ? 0 : filled, at: now });
      return isFull;
    },
  };
}

export function withTaints(
  before: readonly v1.Taint[],
  { noSchedule, noExecute }: TaintKeys,
  date: string,
): readonly v1.Taint[] {
  const wanted: v1.Taint[] = [];
  if (noSchedule) {
    wanted.push({ key: noSchedule, effect: 'NoSchedule', timeAdded: date });
  }
  if (noExecute) {
    wanted.push({ key: noExecute, effect: 'NoExecute', timeAdded: date });
  }
  return [...before.filter((taint) => !isOurs(taint)), ...wanted];
}

export function createWatchkeeper({ graceMs, startupGraceMs }: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper {
  const left = new Map<NodeName, Millis>();
  const said = new Map<NodeName, string | undefined>();
  let last: Millis | undefined;
  return {
    pass({ nodes, leases, pods }, now) {
      const gone = now - (last ?? now);
      last = now;
      const silent = nodes.filter((node) => {
        const { name } = node.metadata;
        const renewTime = leases.get(name)?.spec.renewTime;
        const isNews = !left.has(name) || said.get(name) !== renewTime;
        const full = readyStatus(node) === undefined ? startupGraceMs : graceMs;
        left.set(name, isNews ? full : left.get(name)! - gone);
        said.set(name, renewTime);
        return left.get(name)! < 0 && readyStatus(node) !== 'Unknown';
      });
      return silent.map(({ metadata: { name: nodeName } }) => ({
        nodeName,
        unreadyPods: pods.filter((pod) => pod.spec.nodeName === nodeName
          && readyStatus(pod) === 'True').map(keyOf),
      }));
    },
  };
}
