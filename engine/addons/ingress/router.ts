// Handles the requests that one Ingress controller Pod accepts: terminates TLS,
// finds the matching rule, and proxies the request to the backend.
// Upstream: the nginx in ingress-nginx's Pods. Unlike upstream, changes to
// objects take effect immediately, without a reload, and there is no access
// log.

import { withoutDot } from '../../machinery/dns/message.ts';
import type { Process } from '../../kernel/process.ts';
import { defined } from '../../machinery/api/defined.ts';
import type { Ingress } from '../../machinery/api/ingress.ts';
import { keyOf } from '../../machinery/api/key.ts';
import { coversHost } from '../../machinery/contract/ingress-names.ts';
import type { IngressHop, IngressStep }
  from '../../machinery/packets/ingress-hop.ts';
import { after } from '../../machinery/packets/packet.ts';
import type { Delivery, HttpPayload, Packet }
  from '../../machinery/packets/packet.ts';
import { hopAt, ownAnswer } from './error-pages.ts';
import type { RouterPod } from './error-pages.ts';
import type { Certificates } from './certificates.ts';
import type { Forwarder } from './forwarder.ts';
import { annotationOf } from './options.ts';
import { rewritten, routeFor, RouteTable } from './routes.ts';
import type { Route, Server } from './routes.ts';
import type { Upstreams } from './upstreams.ts';

/** Dependencies that all routers on one node share. */
export interface RouterDependencies {
  readonly certificates: Certificates;
  readonly upstreams: Upstreams;
  readonly forwarder: Forwarder;
}

const TLS_PORT = 443;

export class Router {
  readonly #parts: RouterDependencies;
  readonly #place: RouterPod;
  readonly #table: RouteTable;
  /** Ingresses of other classes, used only to explain a 404. */
  readonly #ignored: readonly Ingress[];

  constructor(
    parts: RouterDependencies,
    place: RouterPod,
    served: readonly Ingress[],
    ignored: readonly Ingress[],
  ) {
    this.#parts = parts;
    this.#place = place;
    this.#table = new RouteTable(served);
    this.#ignored = ignored;
  }

  *answer(packet: Packet): Process<Delivery> {
    const { http, port } = packet;
    if (http === undefined) return { outcome: 'ok', hops: [] };
    const isTls = http.isTls === true;
    if (isTls !== (port === TLS_PORT)) {
      const hop = this.#hop({ what: 'wrong port', isTls });
      return isTls ? { outcome: 'reset', tlsProblem: 'not spoken', hops: [hop] }
        : ownAnswer(400, hop);
    }
    if (!isTls) return yield* this.#route(packet, http);
    const name = plainHost(http.serverName ?? http.host);
    const shown =
      this.#parts.certificates.shownFor(this.#table.serverFor(name), name);
    if (shown.problem === undefined || http.isInsecure) {
      return after([this.#hop(shown)], yield* this.#route(packet, http));
    }
    const hops = [this.#hop({ ...shown, isRefused: true })];
    return { outcome: 'reset', tlsProblem: 'untrusted', hops };
  }

  *#route(packet: Packet, http: HttpPayload): Process<Delivery> {
    const host = plainHost(http.host);
    const server = this.#table.serverFor(host);
    const route = routeFor(server, http.path);
    if (!http.isTls && this.#wantsTls(server, host, route)) {
      const location = `https://${host}${http.path}`;
      const hop = this.#hop({ what: 'redirect', location });
      return { ...ownAnswer(308, hop), location };
    }
    if (route === undefined) return this.#notFound(server, host, http.path);
    const { match } = route;
    const path = rewritten(route, http.path);
    const matched = this.#hop({
      what: 'rule', match, ...path !== http.path && { rewritten: path },
    });
    const found = this.#parts.upstreams.of(match);
    return after([matched], typeof found === 'string'
      ? ownAnswer(503, this.#hop({ what: 'no endpoints', match, why: found }))
      : yield* this.#parts.forwarder.forward(this.#place, route, found,
        { ...packet, http: { path, host } }));
  }

  /** Returns whether to redirect HTTP to HTTPS. By default, it is redirected if
   *  an Ingress configures TLS for the host, even if the Secret is invalid. */
  #wantsTls(server: Server, host: string, route: Route | undefined): boolean {
    const ingress = route?.ingress ?? server.ingresses[0];
    if (ingress === undefined) return false;
    if (annotationOf(ingress, 'force-ssl-redirect') === 'true') return true;
    const { problem } = this.#parts.certificates.shownFor(server, host);
    return problem !== 'not asked for'
      && annotationOf(ingress, 'ssl-redirect') !== 'false';
  }

  #notFound({ routes }: Server, host: string, path: string): Delivery {
    const ignored = this.#ignored.find(({ spec }) => spec.rules?.some((rule) =>
      !rule.host || coversHost(rule.host, host)));
    return ownAnswer(404, this.#hop(defined({
      what: 'no rule', host, path, ignored: ignored && keyOf(ignored),
      tried: routes.map(({ match }) => `${match.pathType} ${match.path}`),
    })));
  }

  #hop(step: IngressStep): IngressHop {
    return hopAt(this.#place, step);
  }
}

/** Normalizes a host name for matching: lowercase, with no trailing dot. */
function plainHost(host = ''): string {
  return withoutDot(host.toLowerCase());
}
