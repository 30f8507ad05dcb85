// Holds one node's Service rules, and finds the rule that matches a packet.
// Upstream: KUBE-SERVICES, KUBE-NODEPORTS, KUBE-EXT-… and KUBE-FW-… of
// pkg/proxy/iptables. The routing decisions match upstream's. Here, every proxy
// mode looks rules up in a map, so a large table does not slow packets down.

import { isInRange } from './address-range.ts';
import { isPodAddress } from './addresses.ts';
import type { Packet } from './packet.ts';
import { ruleName } from './service-rules.ts';
import type { Action, ProxyMode, RuleChange, ServiceRules }
  from './service-rules.ts';

/** The type of Service address that a packet targets, in upstream's terms. */
export type Via = 'cluster IP' | 'node port' | 'external IP'
  | 'loadbalancer IP';

/** The rule that matches a packet. */
export interface Match {
  readonly rules: ServiceRules;
  readonly via: Via;
  /** The part of the rules that applies to the packet. 'cluster' and 'local'
   *  are the actions for the two traffic policies. 'firewall' means that the
   *  source ranges exclude the client. 'other port' rejects a port that the
   *  Service does not have. */
  readonly part: 'cluster' | 'local' | 'firewall' | 'other port';
}

export type PacketHeader = Pick<Packet, 'source' | 'ip' | 'port' | 'protocol'>;

export function actionOf({ rules, part }: Match): Action {
  if (part === 'firewall') return 'drop';
  if (part === 'other port') return 'reject';
  return rules[part] ?? rules.cluster;
}

/** Whether the packet's source is rewritten to the node's address, so that the
 *  response returns through this node. With externalTrafficPolicy Local, only
 *  the node's own packets are rewritten. */
export function isMasqueraded(
  { rules, via, part }: Match,
  source: string,
): boolean {
  if (via === 'cluster IP') return !isPodAddress(source);
  return rules.isExternalLocal !== true
    || (part === 'cluster' && !isPodAddress(source));
}

type RuleEntry = Pick<Match, 'rules' | 'via'>;

export class RuleTable {
  mode: ProxyMode = 'iptables';
  readonly #byName = new Map<string, ServiceRules>();
  /** The rules, indexed by address, protocol and port. Each entry is a list,
   *  oldest first, because two Services can claim the same external IP. */
  readonly #doors = new Map<string, readonly RuleEntry[]>();

  /** Returns all rules, in the order in which they were last written. */
  list(): readonly ServiceRules[] {
    return [...this.#byName.values()];
  }

  get(name: string): ServiceRules | undefined {
    return this.#byName.get(name);
  }

  apply({ mode, isFull, put, remove }: RuleChange): void {
    this.mode = mode;
    if (isFull) {
      this.#byName.clear();
      this.#doors.clear();
    }
    for (const name of remove) this.#remove(name);
    for (const rules of put) {
      const name = ruleName(rules);
      this.#remove(name);
      this.#byName.set(name, rules);
      for (const [key, via] of doorsOf(rules)) {
        this.#doors.set(key, [...this.#doors.get(key) ?? [], { rules, via }]);
      }
    }
  }

  /** Returns the rule that matches a new connection on the node with the
   *  address `nodeIP`, or undefined if none does. */
  match(aim: PacketHeader, nodeIP: string): Match | undefined {
    const { source, ip, port, protocol = 'TCP' } = aim;
    const [door] = this.#doors.get(`${ip} ${protocol} ${port}`)
      ?? (ip === nodeIP ? this.#doors.get(`${protocol} ${port}`) : undefined)
      ?? [];
    if (door !== undefined) {
      return { ...door, part: partFor(door, this.mode, source, nodeIP) };
    }
    // In iptables mode, a packet for an unknown port passes and is never
    // answered.
    if (this.mode === 'iptables') return undefined;
    const [owner] = this.#doors.get(ip) ?? [];
    return owner && { ...owner, part: 'other port' };
  }

  #remove(name: string): void {
    const rules = this.#byName.get(name);
    if (rules === undefined) return;
    this.#byName.delete(name);
    for (const [key] of doorsOf(rules)) {
      const left = this.#doors.get(key)?.filter((door) => door.rules !== rules);
      if (left?.length) this.#doors.set(key, left);
      else this.#doors.delete(key);
    }
  }
}

function doorsOf(rules: ServiceRules): readonly (readonly [string, Via])[] {
  const { clusterIP, nodePort, externalIPs = [], loadBalancerIPs = [] } = rules;
  const at = (ip: string, via: Via): readonly [string, Via] =>
    [`${ip} ${rules.protocol} ${rules.port}`, via];
  return [
    [clusterIP, 'cluster IP'], at(clusterIP, 'cluster IP'),
    ...externalIPs.map((ip) => at(ip, 'external IP')),
    ...loadBalancerIPs.map((ip) => at(ip, 'loadbalancer IP')),
    ...nodePort === undefined ? []
      : [[`${rules.protocol} ${nodePort}`, 'node port'] as const],
  ];
}

function partFor(
  { rules, via }: RuleEntry,
  mode: ProxyMode,
  source: string,
  nodeIP: string,
): Match['part'] {
  if (via === 'cluster IP') return rules.isInternalLocal ? 'local' : 'cluster';
  // In iptables mode, a Service without endpoints has no firewall chain and
  // rejects every client.
  const isKeptOut = via === 'loadbalancer IP'
    && (mode !== 'iptables' || rules.cluster !== 'reject')
    && rules.sourceRanges?.some((range) => isInRange(range, source)) === false;
  if (isKeptOut) return 'firewall';
  // Traffic from Pods and from the node itself can reach any endpoint, as if it
  // had gone through the external load balancer.
  const isInside = isPodAddress(source) || source === nodeIP;
  return rules.isExternalLocal && !isInside ? 'local' : 'cluster';
}
