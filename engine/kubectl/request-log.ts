// The request log that `kubectl -v=6` prints: each request's URL, status code
// and latency.
// Upstream: client-go/transport/round_trippers.go, which logs through klog. The
// log lines match kubectl's, but levels above 6 add no more detail.

import type { Call } from '../kernel/call.ts';
import { isApiError } from '../machinery/api/errors.ts';
import type { Clock, HttpResponse } from '../machinery/contract/component.ts';
import type { ApiMessage, ApiRequest, Verb }
  from '../machinery/contract/request.ts';
import { SERVER } from './kubeconfig.ts';

/** The lowest -v level at which requests are logged. */
export const LOG_LEVEL = 6;

const METHODS: Readonly<Record<Verb, string>> = {
  create: 'POST', delete: 'DELETE', deletecollection: 'DELETE', get: 'GET',
  list: 'GET', patch: 'PATCH', update: 'PUT', watch: 'GET',
};

const CODES: Readonly<Record<number, string>> = {
  200: 'OK', 201: 'Created', 202: 'Accepted', 400: 'Bad Request',
  401: 'Unauthorized', 403: 'Forbidden', 404: 'Not Found', 409: 'Conflict',
  410: 'Gone', 422: 'Unprocessable Entity', 429: 'Too Many Requests',
  500: 'Internal Server Error', 503: 'Service Unavailable',
};

export class RequestLog {
  readonly #clock: Clock;
  readonly #write: (line: string) => void;

  constructor(clock: Clock, write: (line: string) => void) {
    this.#clock = clock;
    this.#write = write;
  }

  /** Logs one line when the request completes. */
  tell(message: ApiMessage, call: Call<unknown>): void {
    const start = this.#clock.now();
    const { verb, path } = 'http' in message
      ? { verb: message.http.method, path: message.http.path }
      : { verb: METHODS[message.api.verb], path: pathOf(message.api) };
    const end = (code: number): void => {
      const status = code === 0 ? '' : `${code} ${CODES[code] ?? ''}`.trim();
      const took = Math.floor(this.#clock.now() - start);
      const head = klogHead(this.#clock, 'I', 'round_trippers.go:632');
      this.#write(`${head} "Response" verb="${verb}" url="${SERVER}${
        path}" status="${status}" milliseconds=${took}`);
    };
    call.then((answer) => end('http' in message
      ? (answer as HttpResponse).code : verb === 'POST' ? 201 : 200),
    (error) => end(isApiError(error) ? error.code : 0));
  }
}

/** Formats a klog header: 'W0101 00:00:20.000000       1 helpers.go:719]'.
 *  `level` is I for info or W for warning. */
export function klogHead(
  clock: Clock,
  level: 'I' | 'W',
  place: string,
): string {
  const [, month, day, time] = /-(\d+)-(\d+)T([\d:]+)/.exec(clock.date())!;
  return `${level}${month}${day} ${time}.000000       1 ${place}]`;
}

function pathOf(request: ApiRequest): string {
  const {
    group, version, resource, subresource, namespace, name, options = {},
  } = request;
  const parts = [
    group === '' ? 'api' : `apis/${group}`, version,
    ...(namespace === undefined ? [] : ['namespaces', namespace]),
    resource, ...[name, subresource].filter((part) => part !== undefined),
  ];
  const query = Object.entries(options)
    .filter(([, value]) => typeof value !== 'object')
    .map(([key, value]) => `${key}=${encodeURIComponent(String(value))}`);
  if (request.verb === 'watch') query.push('watch=true');
  return `/${parts.join('/')}${query.length === 0 ? '' : '?'}${
    query.join('&')}`;
}
