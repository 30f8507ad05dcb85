// Compares Pod placement hour by hour in two runs of the same simulated day,
// each with a different scheduling strategy.
import { keyOf, parseQuantity } from '../../../engine/index.ts';
import type { JournalEntry, v1 } from '../../../engine/index.ts';

/** A Pod that has not yet finished. */
export interface DayPod {
  readonly name: string;
  readonly cpus: number;
  /** The Pod's node. Absent while it is unscheduled. */
  readonly node?: string;
  /** Set if the Pod was created or scheduled in this hour. */
  readonly isNew?: true;
}

export interface Machine {
  readonly name: string;
  readonly cpus: number;
}

/** An hour of the simulated day in which a Pod is created, is scheduled or
 *  finishes under either of the two compared scheduling strategies. */
export interface Hour {
  /** The hour of the day, such as 20 for 20:00. */
  readonly hour: number;
  /** The Pods under each of the two scheduling strategies, in the order in
   *  which they were scheduled. */
  readonly sides: readonly [readonly DayPod[], readonly DayPod[]];
}

export interface Day {
  readonly machines: readonly Machine[];
  readonly hours: readonly Hour[];
}

/** The scenario compresses a day's workload, so that one simulated minute is
 *  displayed as one hour. This is that minute in microseconds. */
const HOUR_US = 60_000_000;

/** The hours at which a Pod was created, scheduled and finished in one
 *  cluster. */
interface Life {
  readonly name: string;
  readonly cpus: number;
  readonly came: number;
  node?: string;
  placed?: number;
  left?: number;
}

function cpusOf({ spec: { containers } }: v1.Pod): number {
  return containers.reduce((sum, { resources }) => (
    sum + parseQuantity(resources?.requests?.['cpu'] ?? '0')), 0);
}

function isOver(pod: v1.Pod | undefined): boolean {
  return pod === undefined
    || /^(Succeeded|Failed)$/.test(pod.status?.phase ?? '');
}

function livesIn(entries: Iterable<JournalEntry>): readonly Life[] {
  const lives = new Map<string, Life>();
  for (const entry of entries) {
    if (entry.kind !== 'stored' || entry.resource !== 'pods') continue;
    const pod = entry.after as v1.Pod | undefined;
    const hour = Math.floor(entry.at / HOUR_US);
    let life = lives.get(entry.key);
    if (life === undefined) {
      if (pod === undefined) continue;
      const { name } = pod.metadata;
      lives.set(keyOf(pod), life = { name, cpus: cpusOf(pod), came: hour });
    }
    const node = pod?.spec.nodeName;
    if (node !== undefined && life.node === undefined) {
      Object.assign(life, { node, placed: hour });
    }
    if (isOver(pod)) life.left ??= hour;
  }
  return [...lives.values()];
}

function guestsAt(lives: readonly Life[], hour: number): readonly DayPod[] {
  return lives
    .filter(({ came, left = Infinity }) => came <= hour && hour < left)
    .sort((a, b) => (a.placed ?? Infinity) - (b.placed ?? Infinity))
    .map(({ name, cpus, came, node, placed = Infinity }) => ({
      name, cpus, ...(node !== undefined && placed <= hour ? { node } : {}),
      ...(placed === hour || came === hour ? { isNew: true as const } : {}),
    }));
}

function machinesIn(entries: Iterable<JournalEntry>): readonly Machine[] {
  const machines = new Map<string, Machine>();
  for (const entry of entries) {
    if (entry.kind !== 'stored' || entry.resource !== 'nodes') continue;
    const { metadata: { name }, status } = entry.after as v1.Node;
    const cpus = parseQuantity(status?.allocatable?.['cpu'] ?? '0');
    machines.set(name, { name, cpus });
  }
  return [...machines.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Builds the hourly Pod placements from the event logs of two runs of one
 *  scenario, each with a different scheduling strategy. */
export function dayOf(
  one: readonly JournalEntry[], other: readonly JournalEntry[],
): Day {
  const lives = [livesIn(one), livesIn(other)] as const;
  const hours = new Set(lives.flat().flatMap(({ came, placed, left }) => (
    [came, placed ?? came, left ?? came])));
  return {
    machines: machinesIn(one),
    hours: [...hours].sort((a, b) => a - b).map((hour) => ({
      hour, sides: [guestsAt(lives[0], hour), guestsAt(lives[1], hour)],
    })),
  };
}
