// Starts a timer for each Pod when its node is tainted, and cancels it when
// the taint goes, as upstream does.

import type {
  ComponentContext, Key, Millis, NodeName, Timer, v1,
} from '#engine';
import {
  isInvalid, isNotFound, isTerminating, keyOf, nodes, pods,
  readyStatus, toleratedSeconds,
} from '#engine';
import { isOurs, NOT_READY, UNREACHABLE, WHY } from '../../contract.ts';
import type {
  Deadline, Limiter, PerSecond, Ready, Silence, TaintKeys, View, Watchkeeper,
  ZoneCount, ZoneKey,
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

const ATTEMPTS = 5;

export async function runEviction(ctx: ComponentContext): Promise<void> {
  new Evictions(ctx).start();
}

class Evictions {
  readonly #ctx: ComponentContext;
  readonly #nodes;
  readonly #pods;
  readonly #timers = new Map<string, Timer>();
  readonly #evicted = new Set<string>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#nodes = ctx.informer(nodes);
    this.#pods = ctx.informer(pods);
  }

  start(): void {
    this.#pods.onAdd((pod) => this.#look(pod));
    this.#pods.onUpdate((_before, pod) => this.#look(pod));
    this.#pods.onDelete((pod) => this.#cancel(pod));
    const lookOn = ({ metadata: { name } }: v1.Node): void => {
      for (const pod of this.#pods.list()) {
        if (pod.spec.nodeName === name) this.#look(pod);
      }
    };
    this.#nodes.onAdd(lookOn);
    this.#nodes.onUpdate((_before, node) => lookOn(node));
  }

  #look(pod: v1.Pod): void {
    const { uid } = pod.metadata;
    const taints = (this.#nodes.get(pod.spec.nodeName ?? '')?.spec?.taints
      ?? []).filter(({ effect }) => effect === 'NoExecute');
    const now = this.#ctx.clock.now();
    const at = taints.length === 0 || isTerminating(pod)
      ? 'never' : deadline(pod, taints, now);
    if (at === 'never') this.#cancel(pod);
    else if (at === 'now') this.#begin(pod);
    else if (!this.#timers.has(uid) && !this.#evicted.has(uid)) {
      const begin = (): void => this.#begin(pod);
      this.#timers.set(uid, this.#ctx.clock.after(at - now, begin));
    }
  }

  #cancel({ metadata: { uid } }: v1.Pod): void {
    this.#timers.get(uid)?.cancel();
    this.#timers.delete(uid);
  }

  #begin(pod: v1.Pod): void {
    const { uid } = pod.metadata;
    this.#cancel(pod);
    if (this.#evicted.has(uid)) return;
    this.#evicted.add(uid);
    this.#ctx.spawn(`evict ${uid}`, () => this.#evict(pod));
  }

  async #evict(pod: v1.Pod): Promise<void> {
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      try {
        await evict(this.#ctx, pod);
        return;
      } catch (error) {
        // Invalid: another Pod has its name, and that has another uid.
        if (isNotFound(error) || isInvalid(error)) return;
        this.#ctx.log(String(error));
      }
    }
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
  switch (ready) {
    case 'False': return { noSchedule: NOT_READY, noExecute: NOT_READY };
    case 'Unknown': return { noSchedule: UNREACHABLE, noExecute: UNREACHABLE };
    default: return {};
  }
}

export function zoneRate(zone: ZoneCount, allDark: boolean): PerSecond {
  const all = zone.ready + zone.notReady;
  if (allDark) return 0;
  if (zone.ready === 0) return 0.1;
  if (zone.notReady <= 2) return 0.1;
  if (zone.notReady * 100 < all * 55) return 0.1;
  return all <= 50 ? 0 : 0.01;
}

class Gate {
  #openFrom: Millis = 0;

  pass(now: Millis, rate: PerSecond): boolean {
    if (rate === 0 || now < this.#openFrom) return false;
    this.#openFrom = now + 1_000 / rate;
    return true;
  }
}

export function createLimiter(rateOf: (zone: ZoneKey) => PerSecond): Limiter {
  const gates: Record<ZoneKey, Gate> = {};
  return {
    mayTaint: (zone, now) =>
      (gates[zone] ??= new Gate()).pass(now, rateOf(zone)),
  };
}

export function withTaints(
  before: readonly v1.Taint[],
  keys: TaintKeys,
  date: string,
): readonly v1.Taint[] {
  const taints = new Map(before.map((taint) =>
    [`${taint.key} ${taint.effect}`, taint]));
  const wanted = {
    NoSchedule: keys.noSchedule, NoExecute: keys.noExecute,
  } as const;
  for (const [name, taint] of taints) {
    const key = taint.effect === 'NoSchedule' || taint.effect === 'NoExecute'
      ? wanted[taint.effect] : undefined;
    if (isOurs(taint) && taint.key !== key) taints.delete(name);
  }
  for (const effect of ['NoSchedule', 'NoExecute'] as const) {
    const key = wanted[effect];
    const name = `${key} ${effect}`;
    if (key === undefined || taints.has(name)) continue;
    taints.set(name, { key, effect, timeAdded: date });
  }
  return [...taints.values()];
}

class Ears implements Watchkeeper {
  readonly #versions = new Map<NodeName, string>();
  readonly #endsAt = new Map<NodeName, Millis>();
  readonly #graceMs: Millis;
  readonly #startupGraceMs: Millis;

  constructor(graceMs: Millis, startupGraceMs: Millis) {
    this.#graceMs = graceMs;
    this.#startupGraceMs = startupGraceMs;
  }

  pass(view: View, now: Millis): readonly Silence[] {
    return view.nodes
      .filter((node) => this.#isOver(node, view, now))
      .filter((node) => readyStatus(node) !== 'Unknown')
      .map(({ metadata: { name } }) =>
        ({ nodeName: name, unreadyPods: readyOn(name, view.pods) }));
  }

  #isOver(node: v1.Node, { leases }: View, now: Millis): boolean {
    const { name } = node.metadata;
    const version = leases.get(name)?.metadata.resourceVersion ?? '';
    if (this.#versions.get(name) !== version) {
      this.#versions.set(name, version);
      this.#endsAt.set(name, now + (readyStatus(node) === undefined
        ? this.#startupGraceMs : this.#graceMs));
    }
    return now > this.#endsAt.get(name)!;
  }
}

export function createWatchkeeper(options: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper {
  return new Ears(options.graceMs, options.startupGraceMs);
}

function readyOn(name: NodeName, pods: readonly v1.Pod[]): Key[] {
  return pods.filter((pod) =>
    pod.spec.nodeName === name && readyStatus(pod) === 'True').map(keyOf);
}
