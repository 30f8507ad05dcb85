// Changes as the server tells them, until somebody has seen enough.
// Upstream: client-go/tools/watch. Different: who watches says how long.

import type { Process } from '../kernel/process.ts';
import { fromStatus } from '../machinery/api/errors.ts';
import type { Millis, Status } from '../machinery/api/meta.ts';
import type { HttpResponse } from '../machinery/contract/component.ts';
import { Signal } from '../machinery/base/signal.ts';
import type { Invocation } from './invocation.ts';
import { requestTimeout } from './objects.ts';

export interface Change {
  readonly type: string;
  readonly object: object;
}

interface WatchRequest {
  readonly path: string;
  readonly accept?: string;
  /** When the watch ends; by default after --request-timeout, or never. */
  readonly timeoutMs?: Millis | undefined;
}

/** Tells each change until `tell` says false, the time is up or the server
 *  ends the watch. Gives whether `tell` ended it. */
export function* changesFrom(
  { network, clock, args }: Invocation,
  { path, accept = 'application/json', timeoutMs = requestTimeout(args) }:
    WatchRequest,
  tell: (change: Change) => boolean,
): Process<boolean> {
  const changes: Change[] = [];
  const news = new Signal();
  let isOver = false;
  const end = (): void => {
    isOver = true;
    news.fire();
  };
  const http = { method: 'GET', path, headers: { Accept: accept } };
  const stream = network.open('api', { http }, {
    deliver: (items) => {
      changes.push(...items as readonly Change[]);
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
