// The load balancer in front of the API servers. Each client has one
// connection, like client-go over HTTP/2, and stays with the same server until
// that connection breaks.
// Upstream: HAProxy in TCP mode, with `option httpchk GET /readyz`, its default
// check interval and `on-marked-down shutdown-sessions`. Unlike HAProxy, this
// balancer never fails and adds no latency. If no server is ready, it fails
// open, as cloud load balancers do.

import type { Outcome } from '../../kernel/host-call.ts';
import type { Instance, Switch } from '../../kernel/instance.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { KEEPALIVE_MICROS } from '../../kernel/network.ts';
import { MICROS_PER_SECOND } from '../../kernel/time.ts';
import type { Micros } from '../../kernel/time.ts';
import type { HttpResponse } from '../../machinery/contract/component.ts';
import type { EntryBody } from '../../machinery/contract/journal.ts';

const CHECK_MICROS: Micros = 2 * MICROS_PER_SECOND;
/** The number of consecutive failed checks that marks a server as down. */
const FALL = 3;
const READYZ = { http: { method: 'GET', path: '/readyz' } };

interface Session {
  readonly server: Instance;
  /** How many times the server and the client had been started when they
   *  connected. A different count means that one of them has restarted. */
  readonly serverRun: number;
  readonly clientRun: number;
  /** When the current network partition separated the client from the server,
   *  or undefined if they are not partitioned. */
  cutSince: Micros | undefined;
}

export class Balancer implements Switch {
  readonly #kernel: Kernel<EntryBody>;
  readonly #servers: readonly string[];
  /** The number of consecutive health checks that each server has not
   *  passed. */
  readonly #failures = new Map<string, number>();
  readonly #sessions = new Map<Instance, Session>();
  #turn = 0;

  constructor(kernel: Kernel<EntryBody>, servers: readonly string[]) {
    this.#kernel = kernel;
    this.#servers = servers;
  }

  /** Starts the periodic health checks, which never stop. */
  start(): void {
    const { agenda, now } = this.#kernel;
    agenda.add(now + CHECK_MICROS, () => {
      this.#closeDeadSessions();
      for (const name of this.#servers) this.#check(name);
      this.start();
    }, true);
  }

  addressFor(client: Instance): string {
    const session = this.#sessions.get(client);
    if (session !== undefined && this.#isOpen(client, session)) {
      return session.server.name;
    }
    const server = this.#choose(client);
    if (this.#listens(server)) {
      this.#sessions.set(client, {
        server, serverRun: server.run, clientRun: client.run,
        cutSince: undefined,
      });
    } else this.#sessions.delete(client);
    return server.name;
  }

  /** Whether a client's connection to its API server still looks open. It does
   *  if the server's machine lost power, because the client is not notified. */
  #isOpen(client: Instance, session: Session): boolean {
    const { server, serverRun, clientRun } = session;
    return client.run === clientRun && server.run === serverRun
      && (server.isAlive || !server.machine.isUp);
  }

  /** Picks a server round-robin. A component on the same machine as an API
   *  server prefers that server, as it does with kubeadm. */
  #choose(client: Instance): Instance {
    const all = this.#servers.map((name) => this.#kernel.instance(name));
    const reached = all.filter((server) =>
      this.#listens(server) && !this.#isCut(client, server));
    const ready = reached.filter(({ name }) => this.#isReady(name));
    const among = [ready, reached, all].find(({ length }) => length > 0)!;
    const beside = among.find(({ machine }) => machine === client.machine);
    if (beside !== undefined) return beside;
    this.#turn += 1;
    return among[this.#turn % among.length]!;
  }

  #check(name: string): void {
    const kernel = this.#kernel;
    const server = kernel.instance(name);
    this.#failures.set(name, (this.#failures.get(name) ?? 0) + 1);
    if (server.state !== 'running' || !this.#listens(server)) return;
    const done = (outcome: Outcome): void => {
      const isWell = outcome.ok && (outcome.value as HttpResponse).code === 200;
      if (isWell) this.#failures.delete(name);
    };
    kernel.agenda.add(kernel.now, () => kernel.ask(name, READYZ, done), true);
  }

  /** Closes connections to servers that are marked down, and connections that
   *  client-go would drop because its pings go unanswered. */
  #closeDeadSessions(): void {
    const { now } = this.#kernel;
    for (const [client, session] of this.#sessions) {
      const { server } = session;
      session.cutSince = this.#isCut(client, server)
        ? session.cutSince ?? now : undefined;
      const isSilent = now - (session.cutSince ?? now) >= KEEPALIVE_MICROS;
      if (!isSilent && !this.#hasBetter(client, server)) continue;
      this.#sessions.delete(client);
      this.#kernel.exchange.breakCalls(client, server.name);
    }
  }

  #hasBetter(client: Instance, server: Instance): boolean {
    return !this.#isReady(server.name) && this.#servers.some((name) =>
      !this.#failures.has(name)
        && !this.#isCut(client, this.#kernel.instance(name)));
  }

  #isReady(name: string): boolean {
    return (this.#failures.get(name) ?? 0) < FALL;
  }

  #listens({ name }: Instance): boolean {
    return this.#kernel.listeners.has(name);
  }

  #isCut(client: Instance, server: Instance): boolean {
    const { network } = this.#kernel;
    return network.isCut(client, server) || network.isCut(server, client);
  }
}
