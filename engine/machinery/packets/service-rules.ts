// The types for Service rules. kube-proxy writes the rules, the node's Linux
// kernel applies them, and the simulation's event log records them.
// Upstream: the chains of pkg/proxy/iptables and the maps of
// pkg/proxy/nftables. Here, one record for each Service port replaces all of
// its chains.

import type { Key, Protocol } from '../api/meta.ts';

export const PROXY_MODES = ['iptables', 'nftables', 'ipvs'] as const;
export type ProxyMode = typeof PROXY_MODES[number];

/** An endpoint that a rule can send a connection to. */
export interface Target {
  readonly ip: string;
  readonly port: number;
  /** The probability, from 0 to 1, that this target is chosen if no earlier one
   *  was. Only iptables mode uses it. */
  readonly chance: number;
  /** The name of the Pod with this address, according to the EndpointSlice. */
  readonly pod?: string;
}

/** What a rule does: try these targets in order, reject the connection at once,
 *  or drop it silently. */
export type Action = readonly Target[] | 'reject' | 'drop';

/** The rules for one port of one Service, on one node. */
export interface ServiceRules {
  readonly service: Key;
  /** The port's name, or '' if the Service's only port is unnamed. */
  readonly portName: string;
  readonly protocol: Protocol;
  readonly clusterIP: string;
  readonly port: number;
  /** The action for the Cluster traffic policy. */
  readonly cluster: Action;
  /** The action for the Local traffic policy. Absent if neither the internal
   *  nor the external policy is Local. */
  readonly local?: Action;
  readonly isInternalLocal?: true;
  readonly isExternalLocal?: true;
  readonly nodePort?: number;
  readonly externalIPs?: readonly string[];
  readonly loadBalancerIPs?: readonly string[];
  /** The client CIDRs that may use `loadBalancerIPs`. If absent, all may. */
  readonly sourceRanges?: readonly string[];
  readonly healthCheckNodePort?: number;
  /** How long a client's new connections go to the same endpoint as its last
   *  one. */
  readonly affinitySeconds?: number;
}

/** A set of rule changes that the node's kernel applies atomically. */
export interface RuleChange {
  readonly mode: ProxyMode;
  /** True if `put` replaces the whole table. */
  readonly isFull: boolean;
  readonly put: readonly ServiceRules[];
  /** The names of the rules to remove, as `ruleName` returns them. */
  readonly remove: readonly string[];
}

/** Returns upstream's name for a Service port, such as 'default/web:http'. */
export function ruleName({ service, portName }: ServiceRules): string {
  return portName === '' ? service : `${service}:${portName}`;
}

/** Returns the random number that a connection draws for each target, stopping
 *  at the first number that is below its target's `chance`. All the numbers
 *  derive from `luck`. After a miss, the unused part of the range is rescaled
 *  to [0, 1), so the next number is as uniform as a fresh draw. */
export function drawsOf(
  targets: readonly Target[],
  luck: number,
): readonly number[] {
  const draws: number[] = [];
  let drawn = luck;
  for (const { chance } of targets) {
    draws.push(drawn);
    if (drawn < chance) break;
    drawn = (drawn - chance) / (1 - chance);
  }
  return draws;
}
