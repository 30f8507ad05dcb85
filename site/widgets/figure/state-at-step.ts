// Computes what a figure shows at a given step, as a pure function of its data.
import type { Millis } from '../../../engine/index.ts';
import type {
  Card, FigureData, MachinePod, MachineData, ReplicaState, Step, FigureItem,
} from './figure-data.ts';
import { SEATS } from './component-names.ts';

export interface Scene {
  readonly data: FigureData;
  readonly number: number;
  readonly step: Step;
  /** The simulated time. During playback it advances toward the next step. */
  readonly now: Millis;
  readonly things: ReadonlyMap<string, FigureItem>;
  /** The state at the previous step, used to highlight changes. */
  readonly before: ReadonlyMap<string, FigureItem>;
  /** Set if the figure is interactive, in which case its components, machines
   *  and Pods are drawn as buttons. */
  readonly press?: {
    /** The component, node or Pod whose action menu is open, such as
     *  'node/node-1', or '' for none. */
    readonly open: string;
  };
}

/** Returns the figure's items at a step, least recently changed first. */
function thingsAt(
  { changes }: FigureData, step: number,
): Map<string, FigureItem> {
  const things = new Map<string, FigureItem>();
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

/** A cache for longestWaits(). */
const waits = new WeakMap<FigureData, readonly number[]>();

/** Returns the longest sequence of restart delays of any container, in
 *  seconds. */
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

function ofKind<T extends FigureItem>(
  { things }: Scene, kind: T['kind'],
): readonly Named<T>[] {
  return [...things].filter((each): each is [string, T] =>
    each[1].kind === kind);
}

/** Returns the control plane replicas, sorted by machine and then by
 *  component. */
export function seatsOf(scene: Scene): readonly ReplicaState[] {
  const slots = Object.keys(SEATS);
  return ofKind<ReplicaState>(scene, 'seat').map(([, seat]) => seat)
    .sort((a, b) => a.machine.localeCompare(b.machine, 'en')
      || slots.indexOf(a.slot) - slots.indexOf(b.slot));
}

/** Returns the worker nodes, sorted by name so that their positions are stable.
 *  Control plane machines are drawn separately, above the figure. */
export function roomsOf(scene: Scene): readonly Named<MachineData>[] {
  return ofKind<MachineData>(scene, 'room')
    .map(([name, room]) => [name.slice('room/'.length), room] as const)
    .filter(([name]) => !scene.things.has(`seat/etcd/${name}`))
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}

/** Returns true if a machine is powered off, cut off or has no working
 *  kubelet. */
export function isInTrouble(
  { darkSince, isCutOff, kubelet }: MachineData,
): boolean {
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
