// Asks a web worker to simulate the home page demo, including the times at
// which the user switched nodes off or on, and delivers the results.
import { FilmReader } from '../run-history/reader.ts';
import { turnsOf } from '../ferry-shop/shop-state.ts';
import { workerFailure } from '../client/load-failure.ts';
import { startWorker } from '../worker/start-worker.ts';
import { stretchesOf } from './demo-phases.ts';
import type { Phase } from './demo-phases.ts';
import type { Press, RunResponse, RunRequest } from './worker-messages.ts';
import { BEGINS_MS } from './start-times.ts';

/** The worker first delivers a partial result that covers this much simulated
 *  time after a node is switched off or on. That is long enough for Kubernetes
 *  to notice a failed node. */
const SOON_MS = 60_000;
/** How much simulated time the full result covers: 50 s to notice a failed
 *  node, 5 minutes until its Pods are evicted, and a margin. */
const LATER_MS = 400_000;
/** The demo ends this much simulated time after the last change to a cluster
 *  object. */
const LAST_MS = 16_000;

/** The part of the demo that has been simulated so far. */
export interface Run {
  readonly reel: FilmReader;
  readonly presses: readonly Press[];
  /** The demo's phases, such as "node down but not yet noticed". Empty until
   *  the user switches a node off. */
  readonly stretches: readonly Phase[];
  readonly isWhole: boolean;
}

function runOf(
  reel: FilmReader, presses: readonly Press[], isWhole: boolean,
): Run {
  const last = presses.at(-1);
  if (last === undefined) return { reel, presses, stretches: [], isWhole };
  const { film } = reel;
  const lastTurn = turnsOf(film, BEGINS_MS, film.to).at(-1) ?? last.at;
  const end = Math.min(film.to, lastTurn + LAST_MS);
  const all = stretchesOf(reel, BEGINS_MS, end);
  // In a partial run, omit the last phase, whose length is not known yet.
  const isCut = !isWhole && all.at(-1)!.from > last.at;
  return { reel, presses, isWhole, stretches: isCut ? all.slice(0, -1) : all };
}

export class Runner {
  readonly #worker = startWorker('shop');
  #presses: readonly Press[] = [];
  #id = 0;

  constructor(show: (run: Run) => void, fail: (why: string) => void) {
    this.#worker.addEventListener('message', ({ data }) => {
      const said = data as RunResponse;
      if (said.id !== this.#id) return;
      if ('failed' in said) fail(said.failed);
      else show(runOf(new FilmReader(said.film), this.#presses, said.isWhole));
    });
    this.#worker.addEventListener('error', (event) => {
      fail(workerFailure(event).message);
    });
  }

  /** Starts simulating the demo with the user's power switch `presses` for the
   *  nodes, continuing past the time `at`. */
  play(presses: readonly Press[], at: number): void {
    this.#presses = presses;
    this.#id += 1;
    const until = presses.length === 0
      ? [at + SOON_MS] : [at + SOON_MS, at + LATER_MS];
    const wanted: RunRequest = { id: this.#id, presses, until };
    this.#worker.postMessage(wanted);
  }
}
