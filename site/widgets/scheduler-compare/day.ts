// One day of Pods that come and go, placed by two strategies. The same scenario
// has been played with each, and this compares who was where, hour by hour.
import { keyOf, parseQuantity } from '../../../engine/index.ts';
import type { JournalEntry, v1 } from '../../../engine/index.ts';

/** Pod, as long as it has something to do. */
export interface Guest {
  readonly name: string;
  readonly cpus: number;
  /** Absent while no machine has been found. */
  readonly node?: string;
  /** Set if it has come, or got its machine, in this hour. */
  readonly isNew?: true;
}

export interface Machine {
  readonly name: string;
  readonly cpus: number;
}

/** Hour at which something changes in one of the two clusters. */
export interface Hour {
  /** 20 of 20:00. */
  readonly hour: number;
  /** Pods of both clusters, in the order in which they got their machines. */
  readonly sides: readonly [readonly Guest[], readonly Guest[]];
}

export interface Day {
  readonly machines: readonly Machine[];
  readonly hours: readonly Hour[];
}

/** Time that an hour of the day takes in the run: a minute. */
const HOUR_US = 60_000_000;

/** Hours in the life of a Pod, in one of the clusters. */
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

function guestsAt(lives: readonly Life[], hour: number): readonly Guest[] {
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

/** Compares two runs of one scenario. */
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
