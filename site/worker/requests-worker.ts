// The web worker that traces requests in a lesson's run. It simulates the run
// once and reuses it for later queries.
import { lessonEntries } from '../client/lesson-run.ts';
import type { TraceResponse, TraceRequest }
  from '../widgets/player/trace-request.ts';
import { RequestLog } from '../widgets/request-tracing/request-log.ts';
import { isWithin } from '../client/traffic.ts';

let played: { readonly key: string; readonly log: Promise<RequestLog> }
  | undefined;

async function logOf({ run, seed }: TraceRequest): Promise<RequestLog> {
  const log = new RequestLog((run.from ?? 0) * 1_000);
  log.read(await lessonEntries(run, { seed }));
  return log;
}

export async function hear({ data }: MessageEvent): Promise<void> {
  const asked = data as TraceRequest;
  const { id, run, seed, wanted } = asked;
  const key = JSON.stringify([run.scenario, run.from, seed]);
  if (played?.key !== key) played = { key, log: logOf(asked) };
  const { from = 0, to = Infinity } = run;
  const span = { from: from * 1_000, to: to * 1_000 };
  try {
    // Search the requests in the period that the figure shows. Also allow one
    // requested by index, because it may have been sent before that period.
    const followed = (await played.log).follow(wanted, (each) => (
      isWithin(span, each)
        || ('index' in wanted && each.index === wanted.index)));
    postMessage({ id, followed } satisfies TraceResponse);
  } catch (error) {
    const failed = error instanceof Error ? error.message : String(error);
    postMessage({ id, failed } satisfies TraceResponse);
  }
}
