// Keeps one log of the taints allowed in all zones, and a table of rates. It
// adds or removes one taint at a time.

import type { Key, Millis, NodeName, v1 } from '#engine';
import { keyOf, readyStatus } from '#engine';
import { NOT_READY, UNREACHABLE } from '../../contract.ts';
import type {
  Limiter, PerSecond, Ready, Silence, TaintKey, TaintKeys, Watchkeeper,
  ZoneCount, ZoneKey,
} from '../../contract.ts';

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
