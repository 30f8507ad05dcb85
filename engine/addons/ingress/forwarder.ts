// Proxies a request to a backend's endpoints in round-robin order. Requests are
// sent from the controller Pod's IP address, through its node's network stack.
// Upstream: nginx's proxy module, with the defaults and the balancer of
// ingress-nginx. Unlike upstream, each attempt opens a new connection.

import type { Process } from '../../kernel/process.ts';
import { defined } from '../../machinery/api/defined.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Ingress } from '../../machinery/api/ingress.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type { ServerContext } from '../../machinery/contract/component.ts';
import type { NetworkHop } from '../../machinery/packets/trace-hops.ts';
import { after } from '../../machinery/packets/packet.ts';
import type { Delivery, Packet } from '../../machinery/packets/packet.ts';
import type { PodRequest, ConnectResult }
  from '../../world/programs/network/connect.ts';
import { hopAt, ownAnswer } from './error-pages.ts';
import type { RouterPod } from './error-pages.ts';
import { annotationOf } from './options.ts';
import type { Route } from './routes.ts';
import type { Upstream } from './upstreams.ts';

const CONNECT_SECONDS = 5;
const READ_SECONDS = 60;
/** The maximum number of attempts per request (proxy-next-upstream-tries). */
const TRIES = 3;
/** The router gives up this long before the client times out. That leaves time
 *  to report the request's path so far to the simulation's event log. */
const REPORT_MS: Millis = 20;
/** Extra time after an attempt's timeout, so that the node can report where the
 *  packet was lost. */
const MACHINE_MS: Millis = 1;

type Tried = Omit<ConnectResult, 'address'>;

export class Forwarder {
  readonly #ctx: ServerContext;
  /** The round-robin counter for each backend, keyed by Service and port. */
  readonly #turns = new Map<string, number>();

  constructor(ctx: ServerContext) {
    this.#ctx = ctx;
  }

  /** Proxies the request, and retries on the next endpoint if the connection
   *  fails or times out. Any HTTP response is returned as is, even an error. */
  *forward(
    place: RouterPod,
    { ingress, match: { service, port } }: Route,
    upstreams: readonly Upstream[],
    { http, timeoutMs, workMs = 0 }: Packet,
  ): Process<Delivery> {
    const { clock } = this.#ctx;
    const end = clock.now() + Math.max(timeoutMs - REPORT_MS, timeoutMs / 2);
    const hops: NetworkHop[] = [];
    for (let attempt = 1; ; attempt += 1) {
      const { name: endpoint, ...to } =
        upstreams[this.#turn(`${service}:${port}`) % upstreams.length]!;
      const left = end - clock.now();
      const limit = limitOf(ingress, workMs);
      const tried = yield* this.#send(place, defined({
        ...to, http, workMs, timeoutMs: Math.min(limit, left),
      }));
      hops.push(hopAt(place, {
        what: 'endpoint', endpoint, service, among: upstreams.length, attempt,
      }), ...tried.hops);
      const { outcome, status, body } = tried;
      if (outcome === 'ok') return defined({ outcome, status, body, hops });
      if (clock.now() >= end || (outcome === 'timeout' && left < limit)) {
        hops.push(hopAt(place, { what: 'no answer', status: 499 }));
        return { outcome: 'timeout', hops };
      }
      if (attempt < TRIES) continue;
      const code = outcome === 'timeout' ? 504 : 502;
      return after(hops,
        ownAnswer(code, hopAt(place, { what: 'no answer', status: code })));
    }
  }

  #turn(backend: string): number {
    const turn = this.#turns.get(backend) ?? 0;
    this.#turns.set(backend, turn + 1);
    return turn;
  }

  *#send(
    { node, pod }: RouterPod,
    request: PodRequest['request'],
  ): Process<Tried> {
    const message: PodRequest = { fromPod: pod, request };
    try {
      const tried = (yield* this.#ctx.network.call(`shim/${node}`, message, {
        timeoutMs: request.timeoutMs + MACHINE_MS,
      })) as ConnectResult | null;
      return tried ?? { outcome: 'reset', hops: [] };
    } catch (error) {
      if (!isApiError(error)) throw error;
      return { outcome: 'timeout', hops: [] };
    }
  }
}

/** Returns the timeout for one attempt. The simulation models the connection
 *  and the request as a single packet. The backend's processing time is
 *  therefore added to the connect timeout, unless the processing would exceed
 *  nginx's read timeout. */
function limitOf(ingress: Ingress, workMs: Millis): Millis {
  const timeOf = (text: string | undefined, seconds: number): Millis =>
    1_000 * (/^[1-9]\d{0,5}$/.test(text ?? '') ? Number(text) : seconds);
  const readMs =
    timeOf(annotationOf(ingress, 'proxy-read-timeout'), READ_SECONDS);
  const connectMs =
    timeOf(annotationOf(ingress, 'proxy-connect-timeout'), CONNECT_SECONDS);
  return workMs > readMs ? readMs : connectMs + workMs;
}
