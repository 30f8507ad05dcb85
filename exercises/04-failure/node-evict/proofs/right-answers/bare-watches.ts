// Uses no informer and no queue: two watches fill two maps, and one loop goes
// through them. It writes the Event itself.

import type {
  ComponentContext, Key, Millis, NodeName, ResourceClient, v1,
} from '#engine';
import {
  isTerminating, keyOf, readyStatus, toleratedSeconds,
} from '#engine';
import { isOurs, NOT_READY, UNREACHABLE, WHY } from '../../contract.ts';
import type {
  Deadline, Limiter, PerSecond, Ready, TaintKeys, View, Watchkeeper, ZoneCount,
  ZoneKey,
} from '../../contract.ts';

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

/** Without a resourceVersion a watch begins with all that is there. */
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

export const taintsFor = (ready: Ready): TaintKeys => {
  if (ready === 'True') return {};
  const key = ready === 'Unknown' ? UNREACHABLE : NOT_READY;
  return { noSchedule: key, noExecute: key };
};

export const zoneRate = (
  { ready, notReady }: ZoneCount,
  allDark: boolean,
): PerSecond => {
  const share = notReady / Math.max(1, ready + notReady);
  const isDisrupted = notReady >= 3 && share >= 0.55 && share < 1;
  const rate = isDisrupted ? (ready + notReady > 50 ? 0.01 : 0) : 0.1;
  return allDark ? 0 : rate;
};

interface Bucket {
  readonly rate: PerSecond;
  readonly emptiedAt: Millis;
}

export const createLimiter = (
  rateOf: (zone: ZoneKey) => PerSecond,
): Limiter => {
  const buckets = new Map<ZoneKey, Bucket>();
  const mayTaint = (zone: ZoneKey, now: Millis): boolean => {
    const rate = rateOf(zone);
    const old = buckets.get(zone);
    if (old !== undefined && old.rate !== rate) {
      buckets.set(zone, { rate, emptiedAt: now });
      return false;
    }
    const isFull = old === undefined || now - old.emptiedAt >= 1_000 / rate;
    if (rate === 0 || !isFull) return false;
    buckets.set(zone, { rate, emptiedAt: now });
    return true;
  };
  return { mayTaint };
};

export const withTaints = (
  before: readonly v1.Taint[],
  { noSchedule, noExecute }: TaintKeys,
  date: string,
): readonly v1.Taint[] => [
  ...before.filter((taint) => !isOurs(taint)),
  ...([['NoSchedule', noSchedule], ['NoExecute', noExecute]] as const)
    .flatMap(([effect, key]) => (key === undefined ? []
      : [{ key, effect, timeAdded: date }])),
];

export const createWatchkeeper = (graces: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper => {
  let heard: ReadonlyMap<NodeName, readonly [string, Millis]> = new Map();
  const pass = ({ nodes, leases, pods }: View, now: Millis) => {
    heard = new Map(nodes.map(({ metadata: { name } }) => {
      const text = leases.get(name)?.spec.renewTime ?? '';
      const old = heard.get(name);
      return [name, old?.[0] === text ? old : [text, now]];
    }));
    return nodes.filter((node) => {
      const ready = readyStatus(node);
      const grace = ready === undefined
        ? graces.startupGraceMs : graces.graceMs;
      const [, at] = heard.get(node.metadata.name)!;
      return ready !== 'Unknown' && now - at > grace;
    }).map(({ metadata: { name } }) =>
      ({ nodeName: name, unreadyPods: readyOn(name, pods) }));
  };
  return { pass };
};

function readyOn(name: NodeName, pods: readonly v1.Pod[]): Key[] {
  return pods.filter((pod) =>
    pod.spec.nodeName === name && readyStatus(pod) === 'True').map(keyOf);
}
