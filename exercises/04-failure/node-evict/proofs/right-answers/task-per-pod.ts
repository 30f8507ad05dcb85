// Starts a task for each Pod on a tainted node. It sleeps a second at a time,
// looks whether the taints are still there, and ends with the Pod or the taint.

import type { ComponentContext, Key, Millis, NodeName, v1 } from '#engine';
import {
  isNotFound, isTerminating, keyOf, nodes, pods, readyStatus, tolerates,
} from '#engine';
import { NOT_READY, UNREACHABLE, WHY } from '../../contract.ts';
import type {
  Deadline, Limiter, PerSecond, Ready, Silence, TaintKey, TaintKeys,
  Watchkeeper, ZoneCount, ZoneKey,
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
    // Until the informer has heard of it.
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

export function taintsFor(ready: Ready): TaintKeys {
  if (ready === 'False') return both(NOT_READY);
  if (ready === 'Unknown') return both(UNREACHABLE);
  return both(undefined);
}

function both(key: TaintKey | undefined): TaintKeys {
  return { noSchedule: key, noExecute: key };
}

const RATES: readonly {
  readonly isIt: (zone: ZoneCount) => boolean;
  readonly rate: PerSecond;
}[] = [
  { isIt: ({ ready }) => ready === 0, rate: 0.1 },
  { isIt: ({ notReady }) => notReady < 3, rate: 0.1 },
  { isIt: (zone) => zone.notReady / size(zone) < 0.55, rate: 0.1 },
  { isIt: (zone) => size(zone) > 50, rate: 0.01 },
];

function size({ ready, notReady }: ZoneCount): number {
  return ready + notReady;
}

export function zoneRate(zone: ZoneCount, allDark: boolean): PerSecond {
  if (allDark) return 0;
  return RATES.find(({ isIt }) => isIt(zone))?.rate ?? 0;
}

export function createLimiter(rateOf: (zone: ZoneKey) => PerSecond): Limiter {
  const given: { zone: ZoneKey; at: Millis }[] = [];
  return {
    mayTaint(zone, now) {
      const rate = rateOf(zone);
      if (rate <= 0) return false;
      const isRecent = given.some((yes) =>
        yes.zone === zone && (now - yes.at) * rate < 1_000);
      if (!isRecent) given.push({ zone, at: now });
      return !isRecent;
    },
  };
}

export function withTaints(
  before: readonly v1.Taint[],
  { noSchedule, noExecute }: TaintKeys,
  date: string,
): readonly v1.Taint[] {
  let taints = before;
  for (const key of [NOT_READY, UNREACHABLE] as const) {
    taints = set(taints, key, 'NoSchedule', key === noSchedule, date);
    taints = set(taints, key, 'NoExecute', key === noExecute, date);
  }
  return taints;
}

function set(
  taints: readonly v1.Taint[],
  key: TaintKey,
  effect: 'NoSchedule' | 'NoExecute',
  isWanted: boolean,
  timeAdded: string,
): readonly v1.Taint[] {
  const isIt = (taint: v1.Taint): boolean =>
    taint.key === key && taint.effect === effect;
  if (taints.some(isIt) === isWanted) return taints;
  return isWanted ? [...taints, { key, effect, timeAdded }]
    : taints.filter((taint) => !isIt(taint));
}

export function createWatchkeeper(options: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper {
  const heard: Record<NodeName, { text: string; at: Millis }> = {};
  return {
    pass({ nodes, leases, pods }, now) {
      const silences: Silence[] = [];
      for (const node of nodes) {
        const { name } = node.metadata;
        const text = leases.get(name)?.spec.renewTime ?? '';
        if (heard[name]?.text !== text) heard[name] = { text, at: now };
        const ready = readyStatus(node);
        const grace = ready ? options.graceMs : options.startupGraceMs;
        if (ready === 'Unknown' || now - heard[name]!.at <= grace) continue;
        silences.push({ nodeName: name, unreadyPods: readyOn(name, pods) });
      }
      return silences;
    },
  };
}

function readyOn(name: NodeName, pods: readonly v1.Pod[]): Key[] {
  const there = pods.filter(({ spec }) => spec.nodeName === name);
  return there.filter((pod) => readyStatus(pod) === 'True').map(keyOf);
}
