// Describes one Service port's rules independently of the proxy mode: which
// addresses lead to which chains of endpoints. The iptables, nftables and IPVS
// output is rendered from this description.
// Upstream: the start of the loop over Services in each mode's syncProxyRules.

import { isInRange } from '../../machinery/packets/address-range.ts';
import type { RuleHop } from '../../machinery/packets/trace-hops.ts';
import type { Via } from '../../machinery/packets/service-rule-table.ts';
import type { Action, ServiceRules, Target }
  from '../../machinery/packets/service-rules.ts';

/** The node whose kube-proxy rules are being printed. */
export interface RuleNode {
  readonly ip: string;
  /** The CIDR of all cluster IPs, such as '10.96.0.0/16'. */
  readonly serviceRange: string;
  /** Returns whether the endpoint with this IP runs on the node. */
  has(ip: string): boolean;
}

export type Policy = 'cluster' | 'local';

/** An address at which a Service port can be reached. A node port uses the
 *  node's IP. */
export interface Frontend {
  readonly via: Via;
  readonly ip: string;
  readonly port: number;
  /** The traffic policy for clients outside the cluster, and the resulting
   *  action. */
  readonly policy: Policy;
  readonly action: Action;
}

/** One line of printed kube-proxy rules. Its predicates tell a request trace
 *  whether to show the line for a connection. */
export interface Line {
  readonly text: string;
  /** Returns whether the traced connection matched this rule before endpoint
   *  selection, such as a rule for the Service's IP. */
  readonly leads?: (hop: RuleHop) => boolean;
  /** Returns whether the traced connection reached this rule while kube-proxy's
   *  rules were selecting its endpoint. */
  readonly chooses?: (hop: RuleHop) => boolean;
}

export interface Layout {
  readonly doors: readonly Frontend[];
  /** The endpoints for each traffic policy. A policy is omitted if it is unused
   *  or has no endpoints. */
  readonly chains: ReadonlyMap<Policy, readonly Target[]>;
  /** The endpoints of all chains, deduplicated. */
  readonly targets: readonly Target[];
  /** True if an address other than the cluster IP leads to endpoints, even if
   *  only for clients inside the cluster. */
  readonly hasExternalChain: boolean;
  /** The source CIDRs allowed to use the load balancer IPs, or undefined to
   *  allow all. */
  readonly sources: readonly string[] | undefined;
}

/** When a request trace shows how iptables picked an endpoint at random, it
 *  lists the rule that matched and at most this many rules before it. */
const PASSED_MAX = 3;

export function layoutOf(rules: ServiceRules, nodeIP: string): Layout {
  const doors = doorsOf(rules, nodeIP);
  const isExternal = doors.length > 1;
  const chains = new Map<Policy, readonly Target[]>();
  for (const policy of ['cluster', 'local'] as const) {
    const action = rules[policy] ?? rules.cluster;
    // In-cluster clients get the Cluster policy even at external addresses.
    const isUsed = doors.some((door) => door.policy === policy)
      || (policy === 'cluster' && isExternal);
    if (isUsed && typeof action !== 'string') chains.set(policy, action);
  }
  const targets = new Map([...chains.values()].flat()
    .map((target) => [addressOf(target), target]));
  return {
    doors, chains, targets: [...targets.values()],
    hasExternalChain: isExternal && chains.size > 0,
    sources: sourcesOf(rules, nodeIP),
  };
}

function doorsOf(rules: ServiceRules, nodeIP: string): readonly Frontend[] {
  const { clusterIP, nodePort, externalIPs = [], loadBalancerIPs = [] } = rules;
  const door = (via: Via, ip: string, port = rules.port): Frontend => {
    const isLocal = via === 'cluster IP'
      ? rules.isInternalLocal : rules.isExternalLocal;
    const policy = isLocal ? 'local' : 'cluster';
    return { via, ip, port, policy, action: rules[policy] ?? rules.cluster };
  };
  return [
    door('cluster IP', clusterIP),
    ...externalIPs.map((ip) => door('external IP', ip)),
    ...loadBalancerIPs.map((ip) => door('loadbalancer IP', ip)),
    ...nodePort === undefined ? [] : [door('node port', nodeIP, nodePort)],
  ];
}

/** Returns the allowed source ranges. If the ranges include the node's IP, the
 *  load balancer IPs are allowed too. A node that holds a load balancer IP uses
 *  that IP as its source address. */
function sourcesOf(
  { sourceRanges, loadBalancerIPs }: ServiceRules,
  nodeIP: string,
): readonly string[] | undefined {
  if (!sourceRanges || !loadBalancerIPs) return undefined;
  const ranges = sourceRanges.map((range) => range.trim());
  return ranges.some((range) => isInRange(range, nodeIP))
    ? [...ranges, ...loadBalancerIPs.map((ip) => `${ip}/32`)] : ranges;
}

export function addressOf({ ip, port }: Pick<Target, 'ip' | 'port'>): string {
  return `${ip}:${port}`;
}

export function isAimedAt({ via, ip }: Frontend, hop: RuleHop): boolean {
  return hop.part !== 'other port' && hop.via === via
    && (via === 'node port' || hop.aimedAt === ip);
}

/** Returns whether a connection hit this Service address's reject or drop rule.
 *  That rule exists when the address has no endpoints. */
export function isStoppedAt(door: Frontend, hop: RuleHop): boolean {
  return isAimedAt(door, hop) && hop.part === door.policy;
}

/** Returns whether a connection to an external address was sent to the chain of
 *  this traffic policy. */
export function isSentOn(policy: Policy, { via, part }: RuleHop): boolean {
  return via !== 'cluster IP' && part === policy;
}

export function isChosen(target: Target, hop: RuleHop): boolean {
  const { rules, part, chosen = -1 } = hop;
  const action = part === 'local' ? rules.local ?? rules.cluster
    : rules.cluster;
  const taken = typeof action === 'string' ? undefined : action[chosen];
  return taken !== undefined && addressOf(taken) === addressOf(target);
}

/** Returns whether a request trace should show the probability rule at index
 *  `place`, out of `count` rules. The trace shows the rule that matched and the
 *  last few rules that were tried before it. */
export function isDrawnAt(place: number, count: number, hop: RuleHop): boolean {
  const { by, chosen = count - 1 } = hop;
  return by !== 'affinity' && place <= chosen && place >= chosen - PASSED_MAX;
}
