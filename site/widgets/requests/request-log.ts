// Finds the request that a reader has pressed, and tells its way. This file
// needs the engine, so only workers read it.
import { RequestTracer } from '../../../engine/index.ts';
import type {
  EntryOf, JournalEntry, Millis, Trace,
} from '../../../engine/index.ts';

/** Request by its entry in the journal, or the one sent nearest to a time. */
export type Wanted =
  | { readonly index: number }
  | {
    readonly near: Millis;
    readonly client?: string;
    /** Fate that is preferred, if any request has it. */
    readonly isLost?: boolean;
  };

export type Neighbour = 'earlierLost' | 'laterLost' | 'earlier' | 'later';

export interface Followed {
  readonly client: string;
  /** Time of sending, by the cluster's clock and by the figure's. */
  readonly sent: Millis;
  readonly clock: Millis;
  readonly trace: Trace;
  /** Entries of the requests before and after it, where there are any. */
  readonly beside: Readonly<Partial<Record<Neighbour, number>>>;
  /** Number of a lost request among its client's lost ones, from 1, their
   *  count, and how many of them were sent to the same Pod. */
  readonly lost?: {
    readonly number: number;
    readonly count: number;
    readonly alike: number;
  };
}

type Routed = EntryOf<'routed'>;

function isLost({ outcome }: Routed): boolean {
  return outcome !== 'ok';
}

/** Keeps those that pass, or all if none does. */
function preferred(
  all: readonly Routed[], passes: (each: Routed) => boolean,
): readonly Routed[] {
  const some = all.filter(passes);
  return some.length > 0 ? some : all;
}

function chosenOf(all: readonly Routed[], wanted: Wanted): Routed | undefined {
  if ('index' in wanted) return all.find(({ index }) => index === wanted.index);
  const own = preferred(all, ({ client }) => client === wanted.client);
  const gap = ({ sentAt }: Routed): number => (
    Math.abs(sentAt / 1_000 - wanted.near));
  return preferred(own, (each) => isLost(each) === wanted.isLost)
    .reduce<Routed | undefined>((best, each) => (
      best === undefined || gap(each) < gap(best) ? each : best), undefined);
}

export class RequestLog {
  readonly #tracer = new RequestTracer();
  readonly #requests: Routed[] = [];
  readonly #origin: Millis;
  #length = 0;

  /** `origin`: time at which the figure's clock shows 0. The times in reasons
   *  count from it. */
  constructor(origin: Millis = 0) {
    this.#origin = origin;
  }

  /** Number of entries that it has read. */
  get length(): number {
    return this.#length;
  }

  /** Takes the entries that follow those read before. */
  read(entries: Iterable<JournalEntry>): void {
    for (const entry of entries) {
      this.#length += 1;
      if (entry.kind !== 'routed') {
        this.#tracer.read({ ...entry, at: this.#shifted(entry.at) });
      } else this.#requests.push(entry);
    }
  }

  /** Looks among the requests that `isShown` lets pass. */
  follow(
    wanted: Wanted, isShown: (request: Routed) => boolean,
  ): Followed | undefined {
    const all = this.#requests.filter(isShown)
      .sort((a, b) => a.sentAt - b.sentAt);
    const found = chosenOf(all, wanted);
    if (found === undefined) return undefined;
    const { client, sentAt, at, endpoint } = found;
    const place = all.indexOf(found);
    const [before, after] = [all.slice(0, place), all.slice(place + 1)];
    const lost = all.filter((each) => each.client === client && isLost(each));
    return {
      client, sent: sentAt / 1_000, clock: this.#shifted(sentAt) / 1_000,
      trace: this.#tracer.trace({
        ...found, at: this.#shifted(at), sentAt: this.#shifted(sentAt),
      }),
      beside: {
        earlier: before.at(-1)?.index, later: after[0]?.index,
        earlierLost: before.findLast(isLost)?.index,
        laterLost: after.find(isLost)?.index,
      },
      ...(isLost(found) && {
        lost: {
          number: lost.indexOf(found) + 1, count: lost.length,
          alike: endpoint === undefined ? 0
            : lost.filter((each) => each.endpoint === endpoint).length,
        },
      }),
    };
  }

  #shifted(micros: number): number {
    return micros - this.#origin * 1_000;
  }
}
