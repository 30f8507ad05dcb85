// The network: messages take time. First in, first out on a connection; no
// order between connections. A cut link holds what is sent until it heals
// or the connection breaks, as TCP does.

import type { Agenda, Entry } from './agenda.ts';
import { Pace } from './latency.ts';
import type { Random } from './random.ts';
import { MICROS_PER_SECOND } from './time.ts';
import type { Micros } from './time.ts';

/** One end of a connection. */
export interface Endpoint {
  readonly name: string;
  readonly machine: Machine;
}

/** An end that calls others. */
export interface Caller extends Endpoint {
  /** Server -> the connection that this end's plain calls to it share. */
  readonly connections: Map<string, Connection>;
}

/** Processes of one machine share its clock, its power and its links. */
export interface Machine {
  readonly name: string;
  isUp: boolean;
  /** Its wall clock minus virtual time; skew acts on it alone. */
  wallOffset: Micros;
}

export interface Connection {
  readonly id: number;
  readonly toServer: Way;
  readonly toClient: Way;
  /** Messages that were sent while the link was cut, oldest first. */
  held: Held[] | undefined;
}

/** One direction of a connection. */
interface Way {
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** How long a message takes. */
  readonly pace: Pace;
  /** When the last message arrives. Later messages arrive no earlier. */
  lastAt: Micros;
}

interface Held {
  readonly toServer: boolean;
  readonly arrival: Entry;
  readonly extra: Micros;
}

/** How long a message takes. Draw from `random` or return a constant; either
 *  holds for a while (see pace.ts). */
export type Latency = (
  from: Endpoint,
  to: Endpoint,
  random: Random,
) => Micros;

/** How long a connection whose other end is silent is kept: HTTP/2 asks
 *  after 30 s and waits 15 s (client-go's ReadIdleTimeout, PingTimeout). */
export const KEEPALIVE_MICROS: Micros = 45 * MICROS_PER_SECOND;

export class Network {
  readonly #agenda: Agenda;
  readonly #time: { readonly now: Micros };
  readonly #latency: Latency;
  readonly #random: Random;
  #nextId = 1;
  /** Links that are cut, as pairs of predicates over endpoints. */
  #cuts: Cut[] = [];
  readonly #holding = new Set<Connection>();

  constructor(
    agenda: Agenda,
    time: { readonly now: Micros },
    latency: Latency,
    random: Random,
  ) {
    this.#agenda = agenda;
    this.#time = time;
    this.#latency = latency;
    this.#random = random;
  }

  /** The connection that a client's plain calls to a server share. */
  shared(client: Caller, server: Endpoint): Connection {
    let connection = client.connections.get(server.name);
    if (connection === undefined) {
      connection = this.connect(client, server);
      client.connections.set(server.name, connection);
    }
    return connection;
  }

  /** A connection of its own, as each stream has. What it is for tells its
   *  chance from that of other connections between the two, and should be
   *  said alike whenever it is opened anew. */
  connect(client: Endpoint, server: Endpoint, purpose = ''): Connection {
    const id = this.#nextId;
    this.#nextId += 1;
    const chance = this.#random.fork(
      `${client.name} ${server.name} ${purpose}`,
    );
    return {
      id,
      toServer: this.#way(client, server, chance.fork('there')),
      toClient: this.#way(server, client, chance.fork('back')),
      held: undefined,
    };
  }

  #way(from: Endpoint, to: Endpoint, chance: Random): Way {
    const pace = new Pace(chance, (random) => this.#latency(from, to, random));
    return { from, to, pace, lastAt: -Infinity }; // A warm boot is before 0.
  }

  /** Sends a message: puts its arrival on the agenda, or keeps it while the
   *  link is cut. */
  send(
    connection: Connection,
    toServer: boolean,
    arrival: Entry,
    extra: Micros = 0,
  ): void {
    const way = toServer ? connection.toServer : connection.toClient;
    if (this.isCut(way.from, way.to)) {
      connection.held ??= [];
      connection.held.push({ toServer, arrival, extra });
      this.#holding.add(connection);
      return;
    }
    const { now } = this.#time;
    way.lastAt = Math.max(now + way.pace.at(now) + extra, way.lastAt);
    arrival.line = connection.id;
    this.#agenda.enter(way.lastAt, arrival);
  }

  /** `a` and `b` say which endpoints stand on each side. One way: only what
   *  goes from a to b is held. */
  cut(cut: Cut): void {
    this.#cuts.push(cut);
  }

  /** Heals all links; what was held goes out now, in order. */
  heal(): void {
    this.#cuts = [];
    const holding = [...this.#holding];
    this.#holding.clear();
    for (const connection of holding) {
      const held = connection.held ?? [];
      connection.held = undefined;
      for (const { toServer, arrival, extra } of held) {
        this.send(connection, toServer, arrival, extra);
      }
    }
  }

  isCut(from: Endpoint, to: Endpoint): boolean {
    if (this.#cuts.length === 0) return false;
    return this.#cuts.some(({ a, b, oneWay }) =>
      (a(from) && b(to)) || (!oneWay && b(from) && a(to)));
  }
}

export interface Cut {
  readonly a: (end: Endpoint) => boolean;
  readonly b: (end: Endpoint) => boolean;
  readonly oneWay?: boolean;
}
