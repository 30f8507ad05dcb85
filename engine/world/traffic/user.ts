// A simulated user, who sends requests to the application. Each request's
// outcome and network path are recorded in the simulation's event log.
// Upstream: a load generator such as fortio.

import type { Process } from '../../kernel/process.ts';
import type { Random } from '../../kernel/random.ts';
import { defined } from '../../machinery/api/defined.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Key, Millis } from '../../machinery/api/meta.ts';
import type { Recording, ServerContext }
  from '../../machinery/contract/component.ts';
import type { RoutedEntry } from '../../machinery/contract/journal.ts';
import type { GivesUpHop, NetworkHop }
  from '../../machinery/packets/trace-hops.ts';
import { after } from '../../machinery/packets/packet.ts';
import type { PacketMessage, OpenConnection }
  from '../../machinery/packets/packet.ts';
import { actionOf } from '../../machinery/packets/service-rule-table.ts';
import type { PodRequest, ConnectResult } from '../programs/network/connect.ts';
import type { EntryPoint, EntryResult, FrontendRequest }
  from './load-balancer.ts';
import type { TrafficRequest } from './request.ts';

export type TrafficContext = ServerContext & Recording;

/** The name under which the simulation provides the load balancer that picks
 *  how a request enters the cluster. */
export const FRONT = 'front';

const RATE = 10;
const HTTPS = 443;
const TIMEOUT_MS: Millis = 1_000;
/** How long to keep waiting, after a simulated request has timed out, for its
 *  node to report where it was lost. This is long enough to cover DNS
 *  retries. */
const REPORT_MS: Millis = 60_000;
const OUTSIDE_REPORT_MS: Millis = 100;

/** The failures that the user experiences as a timeout rather than an immediate
 *  error. */
const UNANSWERED: readonly GivesUpHop['why'][] = [
  'no node', 'no target', 'no listener', 'kept out',
];

/** The result of one attempt. Requests from a Pod also report the resolved
 *  address. */
type Try = Omit<ConnectResult, 'address'> & { readonly address?: string };

interface Kept {
  readonly door: EntryPoint;
  readonly connection: OpenConnection;
  /** When the connection stops being reused. */
  readonly until: Millis;
}

export class User {
  readonly #ctx: TrafficContext;
  /** This user's traffic settings. A redirect to HTTPS updates them for all
   *  later requests. */
  #request: TrafficRequest;
  /** This user's IP address outside the cluster. */
  readonly #source: string;
  readonly #random: Random;
  #standing: Kept | undefined;

  constructor(ctx: TrafficContext, request: TrafficRequest, source: string) {
    this.#ctx = ctx;
    this.#request = request;
    this.#source = source;
    const { traffic: name, once } = request;
    this.#random = ctx.random.fork(once ? `${name} ${ctx.clock.now()}` : name);
  }

  /** Sends requests while `isOn()` holds. Each pause is jittered to between 0.5
   *  and 1.5 times the average interval. */
  *run(isOn: () => boolean): Process {
    const { clock, spawn } = this.#ctx;
    const { rate = RATE } = this.#request;
    for (;;) {
      const pause = (0.5 + this.#random.next()) * 1_000 / rate;
      yield* clock.sleep(pause, { idle: true });
      if (!isOn()) return;
      spawn('a request', () => this.ask());
    }
  }

  *ask(): Process {
    const { clock, record } = this.#ctx;
    const { traffic: client, to, host, retries = 0 } = this.#request;
    const sentAt = Math.round(clock.now() * 1_000);
    let last = yield* this.#follow();
    let { hops } = last;
    let attempts = 1;
    for (; outcomeOf(last) !== 'ok' && attempts <= retries; attempts += 1) {
      last = yield* this.#follow();
      hops = [...hops, { hop: 'retries' }, ...last.hops];
    }
    record(defined({
      kind: 'routed', client, service: to ?? backendOf(last.hops), host,
      sentAt, attempts, outcome: outcomeOf(last),
      endpoint: endpointOf(last.hops), hops,
    }));
  }

  /** Makes one attempt, following a redirect to HTTPS. Like a browser, the user
   *  remembers the redirect for later requests. */
  *#follow(): Process<Try> {
    const first = yield* this.#try();
    if (first.location === undefined || this.#request.host === undefined) {
      return first;
    }
    this.#request = { ...this.#request, isTls: true, port: HTTPS };
    this.#standing = undefined;
    return after(first.hops, yield* this.#try());
  }

  /** Sends one request. If the keep-alive connection turns out to be closed,
   *  opens a new connection. That does not count as a failure, because a real
   *  client would already have seen the close. */
  *#try(): Process<Try> {
    const { clock, network } = this.#ctx;
    const luck = this.#random.next();
    const standing = this.#standing;
    let closed: readonly NetworkHop[] = [];
    if (standing !== undefined && clock.now() < standing.until) {
      const tried = yield* this.#send(standing.door, luck, standing.connection);
      const isUsable = tried.outcome === 'ok';
      if (!isUsable && this.#standing === standing) this.#standing = undefined;
      if (tried.outcome !== 'closed') return tried;
      closed = tried.hops;
    }
    const wish: FrontendRequest = { ...this.#request, source: this.#source };
    const door = (yield* network.call(FRONT, wish)) as EntryResult;
    if (typeof door === 'string') return yield* this.#giveUp(door);
    const tried = yield* this.#send(door, luck);
    const { keepAliveMs = 0 } = this.#request;
    const { outcome, connection, address: asked = door.host } = tried;
    if (outcome === 'ok' && connection !== undefined && keepAliveMs > 0) {
      const until = clock.now() + keepAliveMs;
      this.#standing = { door, connection: { ...connection, asked }, until };
    }
    return after(closed, tried);
  }

  *#giveUp(why: GivesUpHop['why']): Process<Try> {
    const hops = [{ hop: 'gives up', why } as const];
    if (!UNANSWERED.includes(why)) return { outcome: 'unknown', hops };
    const { timeoutMs = TIMEOUT_MS } = this.#request;
    yield* this.#ctx.clock.sleep(timeoutMs, { idle: true });
    return { outcome: 'timeout', hops };
  }

  *#send(
    door: EntryPoint, luck: number, standing?: OpenConnection,
  ): Process<Try> {
    const { clock } = this.#ctx;
    const { timeoutMs = TIMEOUT_MS } = this.#request;
    const end = clock.now() + timeoutMs;
    const tried = yield* this.#hand(door, luck, standing);
    const left = end - clock.now();
    if (tried.outcome === 'timeout' && left > 0) {
      yield* clock.sleep(left, { idle: true });
    }
    if (left >= 0 || tried.outcome === 'timeout') return tried;
    if (tried.outcome === 'unknown') return { ...tried, outcome: 'timeout' };
    const late = { hop: 'gives up', why: 'too late' } as const;
    return { outcome: 'timeout', hops: [...tried.hops, late] };
  }

  /** Sends one HTTP request to the node at which it enters the cluster, and
   *  returns the outcome and network path that the node reports. */
  *#hand(
    { node, host, port, balancer }: EntryPoint,
    luck: number,
    standing: OpenConnection | undefined,
  ): Process<Try> {
    const {
      fromPod, path = '/', latencyMs: workMs, timeoutMs = TIMEOUT_MS, isTls,
    } = this.#request;
    const http = {
      path, host: this.#request.host ?? host, ...isTls && { isTls },
    };
    const asked = defined({ port, http, timeoutMs, luck, workMs, standing });
    const isOutside = fromPod === undefined;
    const message: PacketMessage | PodRequest = isOutside
      ? { packet: { ...asked, source: this.#source, ip: host } }
      : { fromPod, request: { ...asked, host } };
    const sends: readonly NetworkHop[] = isOutside
      ? [defined({ hop: 'sends', node, ip: host, port, balancer })] : [];
    try {
      const tried = (yield* this.#ctx.network.call(`shim/${node}`, message, {
        timeoutMs: timeoutMs + (isOutside ? OUTSIDE_REPORT_MS : REPORT_MS),
      })) as Try | null;
      if (tried !== null) return after(sends, tried);
    } catch (error) {
      if (!isApiError(error)) throw error;
    }
    if (!isOutside) return yield* this.#giveUp('no client');
    const lost: NetworkHop = {
      hop: 'lost', node: '', ip: host, port, why: 'silent', silent: node,
    };
    return { outcome: 'timeout', hops: [...sends, lost] };
  }
}

/** Classifies an attempt's result. A 404 from the application counts as
 *  success, but any response generated by the Ingress controller means that the
 *  request never reached the application. */
function outcomeOf(tried: Try): RoutedEntry['outcome'] {
  const { outcome, status = 200, hops } = tried;
  if (outcome === 'refused' || outcome === 'timeout') return outcome;
  const isOfApp = hops.at(-1)?.hop !== 'ingress';
  return outcome === 'ok' && status < 500 && isOfApp ? 'ok' : 'error';
}

/** Returns the Service of the Ingress rule that matched, or '' if none did. */
function backendOf(hops: readonly NetworkHop[]): Key {
  for (const hop of hops) {
    if (hop.hop === 'ingress' && hop.what === 'rule') return hop.match.service;
  }
  return '';
}

/** Returns the name of the Pod that the request was last sent to. */
function endpointOf(hops: readonly NetworkHop[]): string | undefined {
  for (const hop of hops.toReversed()) {
    if ((hop.hop === 'arrives' || hop.hop === 'stands') && hop.pod) {
      return hop.pod.slice(hop.pod.indexOf('/') + 1);
    }
    if (hop.hop === 'ingress' && hop.what !== 'no answer') {
      return hop.what === 'endpoint' ? hop.endpoint : undefined;
    }
    if (hop.hop !== 'rule') continue;
    const action = actionOf(hop);
    return typeof action === 'string' ? undefined
      : action[hop.chosen ?? -1]?.pod;
  }
  return undefined;
}
