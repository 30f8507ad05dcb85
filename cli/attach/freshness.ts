// How old is what a component knows of the cluster? Each cache of its is a
// list and the watches after it. While one of them is not kept up to date no
// write may leave, and after 10 s all that a controller knows is given up. A
// kubelet goes on with what it knows: its containers are its own.
// Upstream: a kube-controller-manager that could not renew its Lease for 10 s
// ends itself (OnStoppedLeading in cmd/kube-controller-manager/app) and is
// started again with empty caches; a kubelet has no such end.

import { groupResource } from '../../engine/entry/client.ts';
import type { ApiRequest, Micros } from '../../engine/entry/client.ts';
import type { HostClock } from './wall-clock.ts';

/** Why a component has to begin anew. */
export type Loss =
  /** A cache was not kept up to date for as long as is bearable. */
  | { readonly kind: 'deaf' }
  /** This process, or the machine that it is on, stood still. */
  | { readonly kind: 'asleep'; readonly pause: Micros }
  /** Its Lease may be somebody else's by now. */
  | { readonly kind: 'replaced' };

const SECOND: Micros = 1_000_000;
/** Upstream's --leader-elect-renew-deadline. */
export const BEARABLE: Micros = 10 * SECOND;
/** What a watch has missed comes right after it is open again. */
const CATCH_UP: Micros = SECOND;

interface Cache {
  /** 'nodes' */
  readonly what: string;
  /** Whether its first list has arrived. */
  readonly isFilled: boolean;
  /** Since when it hears of no change; undefined while it does. */
  readonly deafSince: Micros | undefined;
  /** When it had time to catch up after it had been deaf. */
  readonly caughtUpAt: Micros;
}

export class Freshness {
  readonly #clock: HostClock;
  readonly #lose: (loss: Loss) => void;
  readonly #isLasting: boolean;
  readonly #caches = new Map<string, Cache>();
  #loss: Loss | undefined;
  /** When this process was last seen to run, by both of its clocks: of a
   *  machine that sleeps, some systems stop the one and some neither. */
  #ranAt: Micros;
  #ranAtWall: Micros;
  #stopLooking = (): void => {};

  /** `lose` is called at most once. Who is lasting does without a server,
   *  once it knows what it has to do. */
  constructor(
    clock: HostClock,
    lose: (loss: Loss) => void,
    isLasting = false,
  ) {
    this.#clock = clock;
    this.#lose = lose;
    this.#isLasting = isLasting;
    this.#ranAt = clock.now();
    this.#ranAtWall = clock.wall();
    this.#lookAgain();
  }

  /** Whether it was given up. */
  get isLost(): boolean {
    this.look();
    return this.#loss !== undefined;
  }

  /** Nobody needs to know any more. */
  stop(): void {
    this.#stopLooking();
  }

  /** Whether the first list of every cache has arrived. */
  get isFilled(): boolean {
    return [...this.#caches.values()].every(({ isFilled }) => isFilled);
  }

  /** Why a write that was decided at this moment may rest on an old state;
   *  undefined if it cannot. */
  get doubt(): string | undefined {
    this.look();
    if (this.#loss !== undefined) return 'what was known is too old';
    const now = this.#clock.now();
    const deaf = [...this.#caches.values()].find(({ deafSince, caughtUpAt }) =>
      deafSince !== undefined || caughtUpAt > now);
    return deaf && `the watch of ${deaf.what} was down`;
  }

  // ---- what happens to a cache ----

  /** A list is asked for that fills a cache, or fills it anew. */
  listing(request: ApiRequest): void {
    const known = this.#caches.get(keyOf(request));
    if (known === undefined) this.#set(request, { isFilled: false });
    // A list does not tell a kubelet that a Pod gave its name to another one.
    else if (known.isFilled && this.#isLasting) this.#give({ kind: 'deaf' });
    else if (known.isFilled) this.#deafen(request);
  }

  listed(request: ApiRequest, isDone: boolean): void {
    if (isDone) this.#set(request, { isFilled: true, deafSince: undefined });
    else this.#deafen(request);
  }

  watching(request: ApiRequest, isOpen: boolean): void {
    if (!isOpen) return this.#deafen(request);
    if (this.#caches.get(keyOf(request))?.deafSince === undefined) return;
    const caughtUpAt = this.#clock.now() + CATCH_UP;
    this.#set(request, { deafSince: undefined, caughtUpAt });
  }

  /** A watch broke. One that ended in order is opened again at once, and
   *  that shows whether the server is still there. */
  broke(request: ApiRequest): void {
    this.#deafen(request);
  }

  /** The component wants no more of it. */
  dropped(request: ApiRequest): void {
    this.#caches.delete(keyOf(request));
  }

  #deafen(request: ApiRequest): void {
    const known = this.#caches.get(keyOf(request));
    const deafSince = known?.deafSince ?? this.#clock.now();
    this.#set(request, { deafSince });
  }

  #set(request: ApiRequest, change: Partial<Cache>): void {
    const key = keyOf(request);
    const before = this.#caches.get(key) ?? {
      what: request.resource, isFilled: true, deafSince: undefined,
      caughtUpAt: 0,
    };
    this.#caches.set(key, { ...before, ...change });
  }

  // ---- time ----

  #lookAgain(): void {
    this.#stopLooking = this.#clock.after(SECOND, () => {
      this.look();
      if (this.#loss === undefined) this.#lookAgain();
    });
  }

  /** Finds out whether it has to be given up. */
  look(): void {
    if (this.#loss !== undefined) return;
    const now = this.#clock.now();
    const wall = this.#clock.wall();
    const pause = Math.max(now - this.#ranAt, wall - this.#ranAtWall);
    this.#ranAt = now;
    this.#ranAtWall = wall;
    if (pause >= BEARABLE) return this.#give({ kind: 'asleep', pause });
    const isDeaf = [...this.#caches.values()].some(({ deafSince = now }) =>
      now - deafSince >= BEARABLE);
    const isBorne = this.#isLasting && this.isFilled;
    if (isDeaf && !isBorne) this.#give({ kind: 'deaf' });
  }

  #give(loss: Loss): void {
    if (this.#loss !== undefined) return;
    this.#loss = loss;
    this.stop();
    this.#lose(loss);
  }
}

/** The same for a list and for the watches after it. */
function keyOf(request: ApiRequest): string {
  const { namespace = '', options = {} } = request;
  const { labelSelector = '', fieldSelector = '' } = options;
  return JSON.stringify(
    [groupResource(request), namespace, labelSelector, fieldSelector]);
}
