// The cluster page's connection to the web worker that runs the simulation. It
// matches responses to requests and opens sandbox iframes for the worker.
import { workerFailure } from '../client/load-failure.ts';
import type { RequestQuery } from '../widgets/request-tracing/request-log.ts';
import { Frames } from '../worker/frames.ts';
import { startWorker } from '../worker/start-worker.ts';
import type { FromCluster, PageUpdate, ToCluster } from './worker-messages.ts';

type Answer = Extract<FromCluster, {
  readonly kind:
    'entered' | 'completed' | 'story' | 'journal' | 'why' | 'request';
}>;

export interface ChannelListener {
  shown(news: PageUpdate): void;
  /** Called when the simulation has failed permanently and a new cluster must
   *  be started. */
  failed(message: string): void;
}

type Question =
  | { readonly kind: 'enter'; readonly text: string; readonly input: string }
  | {
    readonly kind: 'complete';
    readonly line: string;
    readonly files: readonly string[];
  }
  | { readonly kind: 'ask-story' }
  | { readonly kind: 'ask-journal' }
  | { readonly kind: 'ask-why'; readonly index: number }
  | { readonly kind: 'ask-request'; readonly wanted: RequestQuery };

/** Maps each request kind to its response type. */
interface Answers {
  enter: Extract<Answer, { kind: 'entered' }>;
  complete: Extract<Answer, { kind: 'completed' }>;
  'ask-story': Extract<Answer, { kind: 'story' }>;
  'ask-journal': Extract<Answer, { kind: 'journal' }>;
  'ask-why': Extract<Answer, { kind: 'why' }>;
  'ask-request': Extract<Answer, { kind: 'request' }>;
}

export class Channel {
  readonly #worker: Worker;
  readonly #frames = new Frames();
  readonly #waiting = new Map<number, (answer: never) => void>();
  #asked = 0;

  constructor({ shown, failed }: ChannelListener) {
    this.#worker = startWorker('cluster');
    this.#worker.addEventListener('message', ({ data }) => {
      const said = data as FromCluster;
      switch (said.kind) {
        case 'shown': shown(said); break;
        case 'failed': failed(said.message); break;
        case 'open-frame':
          this.#openFrame(said.id).catch((error: unknown) => {
            failed((error as Error).message);
          });
          break;
        case 'close-frame': this.#frames.close(said.id); break;
        default:
          this.#waiting.get(said.id)?.(said as never);
          this.#waiting.delete(said.id);
      }
    });
    this.#worker.addEventListener('error', (event) => {
      failed(workerFailure(event).message);
    });
  }

  post(message: ToCluster, transfer: Transferable[] = []): void {
    this.#worker.postMessage(message, transfer);
  }

  ask<Q extends Question>(question: Q): Promise<Answers[Q['kind']]> {
    this.#asked += 1;
    const id = this.#asked;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      this.post({ ...question, id });
    });
  }

  /** Terminates the worker and its sandbox iframes, even if the worker is
   *  busy. */
  close(): void {
    this.#worker.terminate();
    this.#frames.closeAll();
  }

  async #openFrame(id: number): Promise<void> {
    const port = await this.#frames.open(id);
    this.post({ kind: 'frame', id }, [port]);
  }
}
