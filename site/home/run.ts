// Leads from the page to its shop: a worker plays it with the presses so far.
import { Reel } from '../board/reel.ts';
import { turnsOf } from '../harbour/shop.ts';
import { workerFailure } from '../client/load-failure.ts';
import { startWorker } from '../worker/start-worker.ts';
import { stretchesOf } from './chapters.ts';
import type { Stretch } from './chapters.ts';
import type { Press, RunSaid, RunWanted } from './messages.ts';
import { BEGINS_MS } from './opening.ts';

/** Length of the first film: enough to notice a machine that was cut off. */
const SOON_MS = 60_000;
/** Length of the whole: 50 s of silence, 5 minutes, and some more. */
const LATER_MS = 400_000;
/** Goes on for so long after the last thing that happened. */
const LAST_MS = 16_000;

/** Holds what was played of the shop. */
export interface Run {
  readonly reel: Reel;
  readonly presses: readonly Press[];
  /** Empty while nobody has pressed a switch. */
  readonly stretches: readonly Stretch[];
  readonly isWhole: boolean;
}

function runOf(
  reel: Reel, presses: readonly Press[], isWhole: boolean,
): Run {
  const last = presses.at(-1);
  if (last === undefined) return { reel, presses, stretches: [], isWhole };
  const { film } = reel;
  const lastTurn = turnsOf(film, BEGINS_MS, film.to).at(-1) ?? last.at;
  const end = Math.min(film.to, lastTurn + LAST_MS);
  const all = stretchesOf(reel, BEGINS_MS, end);
  // Leaves out the last one, because its length is not known yet.
  const isCut = !isWhole && all.at(-1)!.from > last.at;
  return { reel, presses, isWhole, stretches: isCut ? all.slice(0, -1) : all };
}

export class Runner {
  readonly #worker = startWorker('shop');
  #presses: readonly Press[] = [];
  #id = 0;

  constructor(show: (run: Run) => void, fail: (why: string) => void) {
    this.#worker.addEventListener('message', ({ data }) => {
      const said = data as RunSaid;
      if (said.id !== this.#id) return;
      if ('failed' in said) fail(said.failed);
      else show(runOf(new Reel(said.film), this.#presses, said.isWhole));
    });
    this.#worker.addEventListener('error', (event) => {
      fail(workerFailure(event).message);
    });
  }

  /** Plays with these presses, and on from `at`. */
  play(presses: readonly Press[], at: number): void {
    this.#presses = presses;
    this.#id += 1;
    const until = presses.length === 0
      ? [at + SOON_MS] : [at + SOON_MS, at + LATER_MS];
    const wanted: RunWanted = { id: this.#id, presses, until };
    this.#worker.postMessage(wanted);
  }
}
