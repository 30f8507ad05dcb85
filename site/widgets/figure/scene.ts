// Finds what a figure shows at a step: a pure function of its data.
import type { Millis } from '../../../engine/index.ts';
import type {
  Card, FigureData, MachinePod, Room, Seat, Step, Thing,
} from './figure.ts';
import { SEATS } from './names.ts';

export interface Scene {
  readonly data: FigureData;
  readonly number: number;
  readonly step: Step;
  /** Time of the cluster's clock, which runs on to the next step in play. */
  readonly now: Millis;
  readonly things: ReadonlyMap<string, Thing>;
  /** Things of the step before: what differs has changed. */
  readonly before: ReadonlyMap<string, Thing>;
  /** Set where people, rooms and Pods can be pressed. */
  readonly press?: {
    /** Object whose choices are open; '' for none. */
    readonly open: string;
  };
}

/** Gives the things in the order of their last changes. */
function thingsAt({ changes }: FigureData, step: number): Map<string, Thing> {
  const things = new Map<string, Thing>();
  for (const [from, name, thing] of changes) {
    if (from > step) break;
    things.delete(name);
    if (thing !== null) things.set(name, thing);
  }
  return things;
}

export function sceneAt(
  data: FigureData, number: number, now?: Millis,
): Scene | undefined {
  const step = data.steps[number];
  if (step === undefined) return undefined;
  return {
    data, number, step, now: now ?? step.t,
    things: thingsAt(data, number),
    before: thingsAt(data, Math.max(0, number - 1)),
  };
}

/** Longest rows of waits, by figure. */
const waits = new WeakMap<FigureData, readonly number[]>();

/** Finds the longest row of waits of any container, in seconds. */
export function longestWaits(data: FigureData): readonly number[] {
  let longest = waits.get(data);
  if (longest === undefined) {
    longest = data.changes.flatMap(([, , thing]) => (
      thing?.kind === 'pod' ? thing.containers : []))
      .reduce<readonly number[]>((most, { waits: all = [] }) => (
        all.length > most.length ? all : most), [])
      .map((ms) => ms / 1_000);
    waits.set(data, longest);
  }
  return longest;
}

export type Named<T> = readonly [name: string, thing: T];

function ofKind<T extends Thing>(
  { things }: Scene, kind: T['kind'],
): readonly Named<T>[] {
  return [...things].filter((each): each is [string, T] =>
    each[1].kind === kind);
}

/** Sorts replicas by machine, and then by slot. */
export function seatsOf(scene: Scene): readonly Seat[] {
  const slots = Object.keys(SEATS);
  return ofKind<Seat>(scene, 'seat').map(([, seat]) => seat).sort((a, b) =>
    a.machine.localeCompare(b.machine, 'en')
      || slots.indexOf(a.slot) - slots.indexOf(b.slot));
}

/** Sorts machines by name, so that they keep their places. Those of the control
 *  plane are left out: they stand in its band. */
export function roomsOf(scene: Scene): readonly Named<Room>[] {
  return ofKind<Room>(scene, 'room')
    .map(([name, room]) => [name.slice('room/'.length), room] as const)
    .filter(([name]) => !scene.things.has(`seat/etcd/${name}`))
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}

/** Tells whether a machine is dark, cut off or without its kubelet. */
export function isInTrouble({ darkSince, isCutOff, kubelet }: Room): boolean {
  return darkSince !== undefined || isCutOff === true || kubelet !== 'works';
}

export function podsOn(scene: Scene, node: string): readonly MachinePod[] {
  return ofKind<MachinePod>(scene, 'pod').map(([, pod]) => pod)
    .filter((pod) => pod.node === node)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}

export function cardsOf(scene: Scene): readonly Named<Card>[] {
  return ofKind<Card>(scene, 'card');
}
