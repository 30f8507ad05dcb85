// Packets: what machines send each other for their Pods, and what comes back.
// Upstream: IP, TCP and UDP. Different: one message stands for a connection
// with its request, and the reply for all that the client learns.

import type { Key, Millis, Protocol } from '../api/meta.ts';
import type { Message } from '../contract/component.ts';
import type { NetworkHop } from './hops.ts';

export interface Packet {
  /** Address of the sender. */
  readonly source: string;
  readonly ip: string;
  readonly port: number;
  /** TCP if absent. */
  readonly protocol?: Protocol;
  /** Request of HTTP; absent if only the connection is tried. */
  readonly http?: HttpAsk;
  /** Request of another protocol, such as a question to a name server. */
  readonly data?: Message;
  /** Time for which the sender waits. */
  readonly timeoutMs: Millis;
  /** Number from 0 up to 1 from which rules draw. The sender brings it, so that
   *  one connection more leaves the ways of all others as they are. */
  readonly luck: number;
  /** Time that the program needs for its answer; none if absent. */
  readonly workMs?: Millis;
  /** Connection that stands already; no rule is asked about it again. */
  readonly standing?: Standing;
}

export interface HttpAsk {
  /** Path with its query: '/tickets?day=1'. */
  readonly path: string;
  /** Header Host, without the port. */
  readonly host?: string;
  readonly isTls?: true;
  /** Name that the client wants a certificate for; by default `host`. */
  readonly serverName?: string;
  /** Set if the client takes any certificate. */
  readonly isInsecure?: true;
}

/** Far end of a connection that was accepted. */
export interface Connection {
  readonly ip: string;
  readonly port: number;
  /** Id of the container that accepted it. */
  readonly container: string;
  readonly pod: Key;
}

/** Connection as its client keeps it. */
export interface Standing extends Connection {
  /** Address that the client has connected to, before any rule changed it. */
  readonly asked: string;
}

export interface Delivery {
  /** 'timeout' says that nothing will come, and may be known before the
   *  sender's time is over. 'reset': the program ended before it answered.
   *  'closed': the standing connection had been closed before the request. */
  readonly outcome: 'ok' | 'refused' | 'timeout' | 'reset' | 'closed';
  readonly status?: number;
  readonly body?: string;
  /** Header Location of a redirect. */
  readonly location?: string;
  /** Reason for a 'reset' before the request: the client does not trust the
   *  certificate, or the port speaks no TLS. */
  readonly tlsProblem?: 'untrusted' | 'not spoken';
  /** Answer to the packet's `data`. */
  readonly data?: Message;
  readonly connection?: Connection;
  readonly hops: readonly NetworkHop[];
}

/** Message to a machine, which answers it with a Delivery. */
export interface PacketMessage {
  readonly packet: Packet;
}

/** Message from a machine to the component that does the work of a container's
 *  program, which answers it with a Delivery. */
export interface ServedMessage {
  readonly served: Packet;
  /** Pod of the container that has accepted the packet. */
  readonly pod: Key;
}

/** Gives the same delivery, with hops that came before its own. */
export function after<T extends Pick<Delivery, 'hops'>>(
  hops: readonly NetworkHop[],
  delivery: T,
): T {
  return { ...delivery, hops: [...hops, ...delivery.hops] };
}
