// The types for hops, which are the steps of one request through the network.
// The simulation's event log records hops, and timeline/trace/ turns them into
// text. Upstream: no equivalent. On a real cluster, you would need `nft monitor
// trace` and packet captures on each node.

import type { Key, Millis } from '../api/meta.ts';
import type { Question, Reply } from '../dns/message.ts';
import type { Direction } from './network-policy-filters.ts';
import type { IngressHop } from './ingress-hop.ts';
import type { Match } from './service-rule-table.ts';
import type { ProxyMode } from './service-rules.ts';

/** The client opens a connection or reuses an established one. */
export interface SendsHop {
  readonly hop: 'sends';
  /** The node whose kernel sees the packet first. */
  readonly node: string;
  /** The sending Pod. Absent for a client outside the cluster. */
  readonly pod?: Key;
  readonly ip: string;
  readonly port: number;
  /** The address of the cloud load balancer that chose the node. */
  readonly balancer?: string;
}

/** The resolver looks up a name. */
export interface AsksHop {
  readonly hop: 'asks';
  readonly node: string;
  readonly pod: Key;
  readonly name: string;
  /** The resolved addresses. Empty if the name does not exist. */
  readonly addresses: readonly string[];
  /** The DNS questions in the order in which they were sent. Absent in a
   *  cluster without DNS Pods. */
  readonly questions?: readonly AskedQuestion[];
  /** The hops taken by the packet that carried the last DNS query. */
  readonly way?: readonly NetworkHop[];
}

/** A question to a name server, and its result. */
export interface AskedQuestion extends Question {
  readonly server: string;
  /** NODATA means that the name exists but has no record of this type. */
  readonly result: Reply['code'] | 'NODATA' | 'refused' | 'timeout';
}

/** The node's kernel applies a Service's rules to a new connection. */
export interface RuleHop extends Match {
  readonly hop: 'rule';
  readonly node: string;
  readonly mode: ProxyMode;
  /** The packet's original source address, and the Service address it
   *  targeted. */
  readonly source: string;
  readonly aimedAt: string;
  /** When the kernel received these rules. */
  readonly since: Millis;
  /** The index of the chosen endpoint. Absent if none was chosen. */
  readonly chosen?: number;
  /** How the endpoint was chosen: the connection's random number for a random
   *  choice, 'affinity' for session affinity, or 'turn' for round-robin. */
  readonly by?: number | 'affinity' | 'turn';
}

/** Connection tracking sends a packet of an established connection to the same
 *  endpoint as the first packet. */
export interface StandsHop {
  readonly hop: 'stands';
  readonly node: string;
  readonly ip: string;
  readonly port: number;
  readonly pod: Key;
}

/** The firewall checks a new connection against an isolated Pod's filter. */
export interface PolicyHop {
  readonly hop: 'policy';
  readonly node: string;
  readonly pod: Key;
  readonly direction: Direction;
  /** The remote address, as this node sees it. */
  readonly peer: string;
  readonly port: number;
  readonly protocol: string;
  /** The NetworkPolicies that select the Pod. Empty if the node's network
   *  policy agent does not know about the Pod. */
  readonly policies: readonly string[];
  /** The name of the policy that allows the connection. Absent if none does. */
  readonly allowedBy?: string;
}

/** The packet leaves a node for the node that owns its destination address. */
export interface LeavesHop {
  readonly hop: 'leaves';
  readonly node: string;
  readonly ip: string;
  /** Set if the node replaced the source address with its own (SNAT). */
  readonly isMasqueraded?: true;
}

/** The packet arrives at the Pod or node that owns its destination address. */
export interface ArrivesHop {
  readonly hop: 'arrives';
  readonly node: string;
  readonly ip: string;
  readonly port: number;
  /** The receiving Pod. Absent if the port belongs to the node itself. */
  readonly pod?: Key;
  /** The container that listens on the port. Absent if none does. */
  readonly container?: string;
  /** If the Pod refused the connection, the ports that it does listen on, if
   *  any. */
  readonly open?: readonly number[];
  readonly outcome: 'ok' | 'refused' | 'reset' | 'closed';
  readonly status?: number;
}

/** The packet is dropped without notifying the sender. */
export interface LostHop {
  readonly hop: 'lost';
  /** The name of the machine that did not respond. Set only if `ip` does not
   *  identify that machine. */
  readonly silent?: string;
  /** The last node that handled the packet, or '' if it reached none. */
  readonly node: string;
  readonly ip: string;
  readonly port: number;
  /** The protocol. Absent for TCP. */
  readonly protocol?: string;
  /** 'no route': no machine owns the address. 'silent': the machine that owns
   *  it did not answer in time. 'no pod': the address is in this node's Pod
   *  CIDR, but no Pod has it. */
  readonly why: 'no route' | 'silent' | 'no pod';
}

/** The client fails before it can connect, or abandons a connection. */
export interface GivesUpHop {
  readonly hop: 'gives up';
  readonly why: 'no service' | 'no port' | 'no address' | 'no node'
    | 'no client' | 'too late' | 'no controller' | 'no class' | 'localhost'
    | 'no target' | 'no listener' | 'kept out';
}

/** The client retries. The following hops belong to the next attempt. */
export interface RetriesHop {
  readonly hop: 'retries';
}

export type NetworkHop =
  | SendsHop | AsksHop | RuleHop | StandsHop | LeavesHop | ArrivesHop
  | LostHop | GivesUpHop | RetriesHop | IngressHop | PolicyHop;
