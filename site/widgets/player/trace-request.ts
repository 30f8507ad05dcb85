// Traces one request of a lesson's run. Routes are not embedded in the page, so
// a web worker reruns the scenario and reads the route from the resulting event
// log.
import type { LessonRun } from '../../client/lesson-run.ts';
import { workerFailure } from '../../client/load-failure.ts';
import { RequestPanel, wantedBy } from '../request-tracing/panel.ts';
import type { TracedRequest, RequestQuery }
  from '../request-tracing/request-log.ts';
import { startWorker } from '../../worker/start-worker.ts';
import type { PlayerData } from './data.ts';

export interface TraceRequest {
  readonly id: number;
  readonly run: LessonRun;
  readonly seed: string;
  readonly wanted: RequestQuery;
}

export interface TraceResponse {
  readonly id: number;
  readonly followed?: TracedRequest;
  readonly failed?: string;
}

/** The web worker that traces requests, shared by all timeline players on the
 *  page. It caches the latest simulation run. */
let worker: Worker | undefined;
let asked = 0;

function follow(
  run: LessonRun, seed: string, wanted: RequestQuery,
): Promise<TracedRequest | undefined> {
  const own = worker ??= startWorker('requests');
  const id = asked += 1;
  const over = new AbortController();
  return new Promise<TracedRequest | undefined>((resolve, reject) => {
    own.addEventListener('error', (event) => {
      own.terminate();
      worker = undefined;
      reject(workerFailure(event));
    }, { signal: over.signal });
    own.addEventListener('message', ({ data }: MessageEvent<TraceResponse>) => {
      if (data.id !== id) return;
      if (data.failed === undefined) resolve(data.followed);
      else reject(new Error(data.failed));
    }, { signal: over.signal });
    own.postMessage({ id, run, seed, wanted } satisfies TraceRequest);
  }).finally(() => over.abort());
}

export class RequestTracing {
  readonly #panel: RequestPanel;

  constructor(player: HTMLElement) {
    this.#panel = new RequestPanel(player);
  }

  /** Opens the route of the user request that the reader clicked. `pressed` is
   *  the clicked `[data-ask]` element, and `step` is the player's current
   *  step. */
  async press(
    pressed: HTMLElement, event: MouseEvent, data: PlayerData, step: number,
  ): Promise<void> {
    const { again, seed, figure, from } = data;
    if (again === undefined) return;
    const told = figure.steps[step];
    const wanted = told?.isRequest && pressed.matches('.follow')
      ? { index: told.index } : wantedBy(pressed, event, told?.t ?? from);
    await this.#panel.open(wanted, (each) => follow(again, seed, each));
  }

  close(): void {
    this.#panel.close();
  }
}
