// The data model of the ferry shop illustration. shopAt() derives a Shop from a
// recorded run (run-history/format.ts). draw.ts draws the Shop, and alt-text.ts
// describes it for screen readers.
//
// A Shop separates the state in the API server (`believes`, `heardAgo`,
// `sellsAt`) from the actual state (`darkFor`, the booths, the passengers).
import type { RunHistory, PodThing, FilmItem } from '../run-history/format.ts';
import { countUntil, lastBeat } from '../run-history/reader.ts';
import type { FilmReader, FilmItems } from '../run-history/reader.ts';
import type { Millis } from '../../engine/index.ts';
import type { BoothState } from '../art/ferry-shop.ts';
import { crowdAt } from './passenger-positions.ts';
import type { Crowd } from './passenger-positions.ts';

export interface Machine {
  /** The node's name, such as 'node-2'. */
  readonly node: string;
  /** The node's number. Nodes are numbered from 1 in the order in which they
   *  joined the cluster. */
  readonly number: number;
  /** The time since the machine lost power. Absent while it is on. */
  readonly darkFor?: Millis;
  /** The status of the node's Ready condition in the API server. */
  readonly believes: 'True' | 'False' | 'Unknown';
  /** The time since the node's last Lease renewal. */
  readonly heardAgo?: Millis;
  /** The Pods bound to the node, oldest first. */
  readonly booths: readonly Booth[];
}

/** A Pod, drawn as a ticket booth. */
export interface Booth {
  /** A stable label in order of creation: 'A' for the run's first Pod, and so
   *  on. */
  readonly letter: string;
  /** The Pod's object name, such as 'pod/tickets-bcb67b665-fn58d'. */
  readonly pod: string;
  readonly state: BoothState;
  /** True while the Pod is a ready endpoint in an EndpointSlice. */
  readonly isSentTo: boolean;
  /** The number of failed requests to draw at this Pod while it still receives
   *  traffic. */
  readonly inVain: number;
}

export interface Shop extends Crowd {
  readonly at: Millis;
  readonly machines: readonly Machine[];
  /** The letters of the Pods that currently receive traffic. */
  readonly sellsAt: readonly string[];
}

/** A cache of each recorded run's Pod names, in order of creation. */
const podsOf = new WeakMap<RunHistory, readonly string[]>();

function letterOf(film: RunHistory, pod: string): string {
  const pods = podsOf.get(film) ?? [...new Set(film.changes
    .map(([, name]) => name).filter((name) => name.startsWith('pod/')))];
  podsOf.set(film, pods);
  const index = pods.indexOf(pod);
  const letter = String.fromCharCode(65 + index % 26);
  return index < 26 ? letter : `${letter}${Math.floor(index / 26) + 1}`;
}

/** Names the Pods that are ready in an EndpointSlice, and so get requests. */
function endsOf(things: FilmItems): ReadonlySet<string> {
  return new Set([...things.values()].flatMap((thing) => (
    thing.kind === 'slice' ? thing.ends : [])).flatMap(({ pod, isReady }) => (
    pod !== undefined && isReady ? pod : [])));
}

function stateOf({ fill }: PodThing, isDark: boolean): BoothState {
  if (isDark) return 'dark';
  switch (fill) {
    case 'ready': return 'open';
    case 'running': case 'terminating': return 'opens';
    default: return 'todo';
  }
}

function isPod(thing: FilmItem): thing is PodThing {
  return thing.kind === 'pod';
}

/** Returns the shop's state at time t. The result depends only on the recorded
 *  run and t. */
export function shopAt(reel: FilmReader, t: Millis): Shop {
  const { film } = reel;
  const things = reel.at(t);
  const ends = endsOf(things);
  const darkSince = (node: string): Millis | undefined => {
    const down = things.get(`down/${node}`);
    return down?.kind === 'down' && down.what === 'crash'
      ? down.since : undefined;
  };
  const booths = [...things].flatMap(([pod, thing]) => {
    if (!isPod(thing) || thing.node === undefined) return [];
    const since = darkSince(thing.node);
    return {
      pod, node: thing.node, letter: letterOf(film, pod),
      state: stateOf(thing, since !== undefined), isSentTo: ends.has(pod),
      ...(since !== undefined && { darkSince: since }),
    };
  });
  const crowd = crowdAt(film.users, booths, t);
  const machines = [...things].flatMap(([name, thing]) => {
    if (thing.kind !== 'node') return [];
    const node = name.slice('node/'.length);
    const [since, beat] = [darkSince(node), lastBeat(film, node, t)];
    return {
      node, believes: thing.ready ?? 'Unknown',
      ...(since !== undefined && { darkFor: t - since }),
      ...(beat !== undefined && { heardAgo: t - beat }),
      booths: booths.filter((booth) => booth.node === node)
        .map(({ letter, pod, state, isSentTo }): Booth => ({
          letter, pod, state, isSentTo,
          inVain: crowd.passengers.filter((each) => (
            each.fate === 'in-vain' && each.booth === letter)).length,
        })),
    };
  });
  return {
    at: t, ...crowd,
    machines: machines.map((machine, index): Machine => (
      { ...machine, number: index + 1 })),
    sellsAt: booths.filter(({ isSentTo }) => isSentTo)
      .map(({ letter }) => letter).sort(),
  };
}

/** Returns the times in (from, to] at which a cluster object changes. */
export function turnsOf(
  { changes }: RunHistory, from: Millis, to: Millis,
): readonly Millis[] {
  const first = countUntil(
    changes.length, (index) => changes[index]![0] > from,
  );
  const turns = changes.slice(first).map(([t]) => t).filter((t) => t <= to);
  return [...new Set(turns)];
}
