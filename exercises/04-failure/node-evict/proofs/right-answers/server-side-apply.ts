// Wakes every Pod on any news of a node, looks at the Pod itself before it
// acts, and writes the condition by server-side apply.

import type {
  ComponentContext, coordinationv1, Key, Millis, NodeName, v1,
} from '#engine';
import {
  isConflict, isNotFound, isTerminating, keyOf, nodes, pods, readyStatus,
  tolerates,
} from '#engine';
import { isOurs, NOT_READY, UNREACHABLE, WHY } from '../../contract.ts';
import type {
  Deadline, Limiter, PerSecond, Ready, Silence, TaintKeys, View, Watchkeeper,
  ZoneCount, ZoneKey,
} from '../../contract.ts';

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

  /** By uid: since when a Pod's time runs. */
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

// ---- stage two: taints ----

type Effect = v1.Taint['effect'];

export function taintsFor(ready: Ready): TaintKeys {
  if (ready === 'True') return {};
  const key = ready === 'False' ? NOT_READY : UNREACHABLE;
  return { noSchedule: key, noExecute: key };
}

export function zoneRate(zone: ZoneCount, allDark: boolean): PerSecond {
  if (allDark) return 0;
  const { ready, notReady } = zone;
  const all = ready + notReady;
  const isMostlyDark = ready > 0 && notReady > 2 && notReady / all >= 0.55;
  if (!isMostlyDark) return 0.1;
  return all > 50 ? 0.01 : 0;
}

export function createLimiter(rateOf: (zone: ZoneKey) => PerSecond): Limiter {
  const lastAt = new Map<ZoneKey, Millis>();
  return {
    mayTaint(zone, now) {
      const rate = rateOf(zone);
      const waited = now - (lastAt.get(zone) ?? -Infinity);
      if (rate === 0 || waited < 1_000 / rate) return false;
      lastAt.set(zone, now);
      return true;
    },
  };
}

export function withTaints(
  before: readonly v1.Taint[],
  { noSchedule, noExecute }: TaintKeys,
  date: string,
): readonly v1.Taint[] {
  const taints = before.filter((taint) => !isOurs(taint));
  const add = (key: string | undefined, effect: Effect): void => {
    if (key === undefined) return;
    const old = before.find((each) =>
      each.key === key && each.effect === effect);
    taints.push(old ?? { key, effect, timeAdded: date });
  };
  add(noSchedule, 'NoSchedule');
  add(noExecute, 'NoExecute');
  return taints;
}

// ---- stage one: who has fallen silent ----

interface Sighting {
  readonly renewTime: string; // what the Lease said,
  readonly seenAt: Millis; //    and when we saw that
}

export function createWatchkeeper({ graceMs, startupGraceMs }: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper {
  const sightings = new Map<NodeName, Sighting>();
  return {
    pass({ nodes, leases, pods }: View, now: Millis) {
      const silences: Silence[] = [];
      for (const node of nodes) {
        const { name } = node.metadata;
        const sighting = look(leases.get(name), sightings.get(name), now);
        sightings.set(name, sighting);
        const was = readyStatus(node);
        const grace = was === undefined ? startupGraceMs : graceMs;
        if (now - sighting.seenAt <= grace || was === 'Unknown') continue;
        silences.push({ nodeName: name, unreadyPods: readyOn(name, pods) });
      }
      return silences;
    },
  };
}

function look(
  lease: coordinationv1.Lease | undefined,
  before: Sighting | undefined,
  now: Millis,
): Sighting {
  const renewTime = lease?.spec.renewTime ?? 'never';
  return before?.renewTime === renewTime ? before : { renewTime, seenAt: now };
}

function readyOn(name: NodeName, pods: readonly v1.Pod[]): Key[] {
  return pods.filter((pod) =>
    pod.spec.nodeName === name && readyStatus(pod) === 'True').map(keyOf);
}
