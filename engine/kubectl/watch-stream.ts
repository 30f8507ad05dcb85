// Streams watch events from the API server until the caller stops.
// Upstream: client-go/tools/watch. Unlike upstream, the caller sets the
// timeout.

import type { Process } from '../kernel/process.ts';
import { fromStatus } from '../machinery/api/errors.ts';
import type { Millis, Status } from '../machinery/api/meta.ts';
import type { HttpResponse } from '../machinery/contract/component.ts';
import { Signal } from '../machinery/base/signal.ts';
import type { Invocation } from './invocation.ts';
import { requestTimeout } from './read-objects.ts';

export interface StreamEvent {
  readonly type: string;
  readonly object: object;
}

interface WatchRequest {
  readonly path: string;
  readonly accept?: string;
  /** How long to watch. Defaults to --request-timeout, or no limit. */
  readonly timeoutMs?: Millis | undefined;
}

/** Passes each watch event to `tell`. Stops when `tell` returns false, the
 *  timeout expires or the server closes the watch. Returns true only in the
 *  first case. */
export function* changesFrom(
  { network, clock, args }: Invocation,
  { path, accept = 'application/json', timeoutMs = requestTimeout(args) }:
    WatchRequest,
  tell: (change: StreamEvent) => boolean,
): Process<boolean> {
  const changes: StreamEvent[] = [];
  const news = new Signal();
  let isOver = false;
  const end = (): void => {
    isOver = true;
    news.fire();
  };
  const http = { method: 'GET', path, headers: { Accept: accept } };
  const stream = network.open('api', { http }, {
    deliver: (items) => {
      changes.push(...items as readonly StreamEvent[]);
      news.fire();
    },
    closed: end,
  });
  const timer = timeoutMs === undefined
    ? undefined : clock.after(timeoutMs, end);
  try {
    const { code, body } = (yield* stream.opened) as HttpResponse;
    if (code >= 400) throw fromStatus(body as Status);
    while (true) {
      for (const change of changes.splice(0)) {
        if (change.type === 'ERROR') return false;
        if (!tell(change)) return true;
      }
      if (isOver) return false;
      yield* news.wait();
    }
  } finally {
    timer?.cancel();
    stream.close();
  }
}
