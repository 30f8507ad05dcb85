// The page's handle on a grading web worker. It also creates the sandbox
// iframes in which learner code runs, because a worker cannot create iframes.
import { workerFailure } from '../client/load-failure.ts';
import { Frames } from './frames.ts';
import type { FromWorker, ToWorker } from './messages.ts';
import { startWorker } from './start-worker.ts';

export interface WorkerListener {
  hear(said: FromWorker): void;
  /** Called when the worker has failed and cannot be used any more. */
  fail(error: Error): void;
}

export class GraderWorker {
  readonly #worker: Worker;
  readonly #frames = new Frames();

  constructor({ hear, fail }: WorkerListener) {
    this.#worker = startWorker('judge');
    this.#worker.addEventListener('message', ({ data }) => {
      const said = data as FromWorker;
      if (said.kind === 'close-frame') this.#frames.close(said.id);
      else if (said.kind === 'open-frame') {
        this.#openFrame(said.id).catch(fail);
      } else hear(said);
    });
    this.#worker.addEventListener('error', (event) => {
      fail(workerFailure(event));
    });
  }

  post(message: ToWorker, transfer: Transferable[] = []): void {
    this.#worker.postMessage(message, transfer);
  }

  /** Terminates the worker and its sandbox iframes, even if code is running. */
  close(): void {
    this.#worker.terminate();
    this.#frames.closeAll();
  }

  async #openFrame(id: number): Promise<void> {
    const port = await this.#frames.open(id);
    this.post({ kind: 'frame', id }, [port]);
  }
}
