// Computes where the passengers in the ferry shop illustration are at a given
// time. Each passenger represents one user request. Real requests are too fast
// to see, so a passenger first waits in a queue and then walks to the ferry.
import type { UserRequest, Users } from '../run-history/format.ts';
import type { Millis } from '../../engine/index.ts';
import type { RequestStatus } from '../art/request-icons.ts';

export interface Passenger {
  /** The request's sequence number, which determines the passenger's
   *  appearance. */
  readonly who: number;
  readonly fate: RequestStatus;
  /** The letter that labels the Pod that received the request, or '' if no Pod
   *  did. */
  readonly booth: string;
  /** The passenger's position in the queue at the booth. It is fractional while
   *  the queue moves up. */
  readonly place: number;
  /** How far a served passenger has walked toward the ferry, from 0 to 1. */
  readonly way: number;
  /** The fade-in progress, from 0 to 1, as the passenger joins the queue. */
  readonly here: number;
}

export interface Crowd {
  readonly passengers: readonly Passenger[];
  /** The number of successful requests whose passengers have reached the
   *  ferry. */
  readonly onBoard: number;
  /** The number of failed requests so far. */
  readonly inVain: number;
}

/** What the illustration needs to know about a Pod, drawn as a ticket booth, to
 *  position the passengers (requests) sent to it. */
export interface BoothInfo {
  readonly pod: string;
  readonly letter: string;
  readonly isSentTo: boolean;
  readonly darkSince?: Millis;
}

const QUEUES_MS = 7_000;
const WALKS_MS = 4_000;
const JOINS_MS = 500;
const MOVES_UP_MS = 400;

function share(ms: Millis, of: Millis): number {
  return Math.max(0, Math.min(1, ms / of));
}

/** Returns when the passenger who represents a successful request leaves the
 *  Pod's booth. That is no later than when the Pod's node loses power, because
 *  the request was answered before then. */
function leavesAt(
  [sent]: UserRequest, { darkSince = Infinity }: BoothInfo,
): Millis {
  return Math.min(sent + QUEUES_MS, Math.max(sent, darkSince));
}

/** A placeholder Pod for requests that have no real Pod to go to. */
const NOWHERE: BoothInfo = {
  pod: '', letter: '', isSentTo: true, darkSince: -Infinity,
};

export function crowdAt(
  users: readonly Users[], places: readonly BoothInfo[], t: Millis,
): Crowd {
  const placeOf = new Map(places.map((place) => [place.pod, place]));
  if (!places.some(({ isSentTo }) => isSentTo)) placeOf.set('', NOWHERE);
  /** The number of passengers (requests) queuing at each Pod. A passenger who
   *  is just leaving counts as a fraction. */
  const standing = new Map<string, number>();
  const passengers: Passenger[] = [];
  let [onBoard, inVain] = [0, 0];
  for (const [who, ask] of users.flatMap(({ asks }) => asks).entries()) {
    const [sent, , pod, isAnswered] = ask;
    if (sent > t) continue;
    const place = placeOf.get(pod);
    const isLost = isAnswered === 0;
    const leaves = isLost ? Infinity : leavesAt(ask, place ?? NOWHERE);
    if (isLost) inVain += 1;
    if (t >= leaves + WALKS_MS) onBoard += 1;
    if (place === undefined || t >= leaves + WALKS_MS) continue;
    // Show failed requests only while traffic still goes to the dead Pod.
    const { letter: booth, isSentTo, darkSince = Infinity } = place;
    if (isLost && !(isSentTo && sent >= darkSince)) continue;
    const queue = `${pod} ${isLost}`;
    const before = standing.get(queue) ?? 0;
    standing.set(queue, before + 1 - share(t - leaves, MOVES_UP_MS));
    passengers.push({
      who, booth, place: before, here: share(t - sent, JOINS_MS),
      fate: isLost ? 'in-vain' : t >= leaves ? 'served' : 'waits',
      way: share(t - leaves, WALKS_MS),
    });
  }
  return { passengers, onBoard, inVain };
}
