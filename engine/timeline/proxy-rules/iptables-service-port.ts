// Generates the rules for one Service port, as `iptables-save` prints them.
// Upstream: syncProxyRules of pkg/proxy/iptables. The output matches
// upstream's, except that rule comments are kept even with more than 1,000
// endpoints.

import { isInRange } from '../../machinery/packets/address-range.ts';
import { CLUSTER_CIDR, isPodAddress }
  from '../../machinery/packets/addresses.ts';
import type { RuleHop } from '../../machinery/packets/trace-hops.ts';
import { ruleName } from '../../machinery/packets/service-rules.ts';
import type { ServiceRules, Target }
  from '../../machinery/packets/service-rules.ts';
import { chainHash } from './chain-hash.ts';
import {
  addressOf, isAimedAt, isChosen, isDrawnAt, isSentOn, isStoppedAt, layoutOf,
} from './chain-layout.ts';
import type { Frontend, Layout, Line, Policy } from './chain-layout.ts';

export interface IptablesLine extends Line {
  readonly table: 'filter' | 'nat';
  readonly chain: string;
}

type Meeting = Omit<Line, 'text'>;

const HASH_LENGTH = 16;
/** Linux stores a probability as a fraction of 2^31, which affects the last
 *  digits that iptables-save prints. */
const CHANCES = 0x8000_0000;
const MASQUERADE = '-j KUBE-MARK-MASQ';
const BY_SOURCE = '--mask 255.255.255.255 --rsource';

export function comment(text: string): string {
  return `-m comment --comment "${text}"`;
}

export class IptablesPort {
  /** The rules, in the order in which a connection can traverse them. */
  readonly lines: IptablesLine[] = [];
  /** The chains in the nat table that belong only to this Service port. */
  readonly chains = new Set<string>();
  readonly #rules: ServiceRules;
  readonly #layout: Layout;
  readonly #name: string;
  readonly #protocol: string;
  readonly #hash: string;

  constructor(rules: ServiceRules, nodeIP: string) {
    this.#rules = rules;
    this.#layout = layoutOf(rules, nodeIP);
    this.#name = ruleName(rules);
    this.#protocol = rules.protocol.toLowerCase();
    this.#hash = chainHash(this.#name + this.#protocol, HASH_LENGTH);
    const { doors, chains, targets, hasExternalChain } = this.#layout;
    for (const door of doors) this.#capture(door);
    if (hasExternalChain) {
      this.#firewall();
      this.#external();
    }
    for (const door of doors) this.#stop(door);
    for (const [policy, own] of chains) this.#choose(policy, own);
    for (const target of targets) this.#translate(target);
    this.#healthCheck();
  }

  /** Adds the rules that jump from a Service address to this port's chains. */
  #capture(door: Frontend): void {
    const { via, ip, port, action, policy } = door;
    const { sources, hasExternalChain } = this.#layout;
    const isInternal = via === 'cluster IP';
    if (isInternal ? typeof action === 'string' : !hasExternalChain) return;
    const leads = (hop: RuleHop): boolean => isAimedAt(door, hop);
    const jump = `-j ${isInternal ? this.#policyChain(policy)
      : this.#chain(via === 'loadbalancer IP' && sources ? 'FW' : 'EXT')}`;
    if (via !== 'node port') {
      this.#add('nat', 'KUBE-SERVICES',
        `-d ${ip}/32 ${this.#to(port, `${this.#name} ${via}`)} ${jump}`,
        { leads });
      return;
    }
    const to = this.#to(port, this.#name);
    this.#add('nat', 'KUBE-NODEPORTS', `-d 127.0.0.0/8 ${to} -m nfacct `
      + `--nfacct-name  localhost_nps_accepted_pkts ${jump}`);
    this.#add('nat', 'KUBE-NODEPORTS', `${to} ${jump}`, { leads });
  }

  /** Adds the rules for loadBalancerSourceRanges. The nat table cannot drop
   *  packets, so it leaves packets from disallowed sources untranslated, and
   *  the filter table drops them. */
  #firewall(): void {
    const { sources, doors } = this.#layout;
    if (sources === undefined) return;
    const chain = this.#chain('FW');
    for (const range of sources) {
      const leads = ({ via, source }: RuleHop): boolean =>
        via === 'loadbalancer IP'
        && sources.find((each) => isInRange(each, source)) === range;
      this.#add('nat', chain, `-s ${range} ${comment(
        `${this.#name} loadbalancer IP`)} -j ${this.#chain('EXT')}`, { leads });
    }
    this.#add('nat', chain, comment(`other traffic to ${this.#name} will be `
      + 'dropped by KUBE-PROXY-FIREWALL'),
    { leads: ({ part }) => part === 'firewall' });
    for (const door of doors.filter(({ via }) => via === 'loadbalancer IP')) {
      const why = `${this.#name} traffic not accepted by ${chain}`;
      this.#add('filter', 'KUBE-PROXY-FIREWALL',
        `-d ${door.ip}/32 ${this.#to(door.port, why)} -j DROP`,
        { leads: (hop) => hop.part === 'firewall' && isAimedAt(door, hop) });
    }
  }

  #external(): void {
    const { chains } = this.#layout;
    const chain = this.#chain('EXT');
    const about = (what: string): string =>
      comment(`${what} traffic for ${this.#name} external destinations`);
    const policy = this.#rules.isExternalLocal ? 'local' : 'cluster';
    if (policy === 'cluster') {
      this.#add('nat', chain, `${about('masquerade')} ${MASQUERADE}`);
    } else if (chains.has('cluster')) {
      const jump = `-j ${this.#policyChain('cluster')}`;
      const own = '-m addrtype --src-type LOCAL';
      const from = (isPod: boolean): Meeting => ({
        leads: (hop) => isSentOn('cluster', hop)
          && isPodAddress(hop.source) === isPod,
      });
      this.#add('nat', chain, `-s ${CLUSTER_CIDR} ${about('pod')} ${jump}`,
        from(true));
      this.#add('nat', chain,
        `${about('masquerade LOCAL')} ${own} ${MASQUERADE}`);
      this.#add('nat', chain, `${about('route LOCAL')} ${own} ${jump}`,
        from(false));
    }
    if (!chains.has(policy)) return;
    this.#add('nat', chain, `-j ${this.#policyChain(policy)}`,
      { leads: (hop) => isSentOn(policy, hop) });
  }

  /** Adds the REJECT or DROP rule for a Service address that has no
   *  endpoints. */
  #stop(door: Frontend): void {
    const { via, ip, port, action } = door;
    if (typeof action !== 'string') return;
    const why = `${this.#name} has no ${action === 'drop' ? 'local ' : ''
    }endpoints`;
    const match = via === 'node port'
      ? this.#to(port, why, '-m addrtype --dst-type LOCAL ')
      : `-d ${ip}/32 ${this.#to(port, why)}`;
    this.#add('filter',
      via === 'cluster IP' ? 'KUBE-SERVICES' : 'KUBE-EXTERNAL-SERVICES',
      `${match} -j ${action === 'drop' ? 'DROP'
        : 'REJECT --reject-with icmp-port-unreachable'}`,
      { leads: (hop) => isStoppedAt(door, hop) });
  }

  #choose(policy: Policy, targets: readonly Target[]): void {
    const { clusterIP, port, affinitySeconds } = this.#rules;
    const chain = this.#policyChain(policy);
    if (this.#layout.doors[0]?.policy === policy) {
      this.#add('nat', chain, `! -s ${CLUSTER_CIDR} -d ${clusterIP}/32 ${
        this.#to(port, `${this.#name} cluster IP`)} ${MASQUERADE}`);
    }
    const add = (
      target: Target, match: string, isMet: (hop: RuleHop) => boolean,
    ): void => this.#add('nat', chain,
      `${comment(`${this.#name} -> ${addressOf(target)}`)} ${match}-j ${
        this.#targetChain(target)}`,
      { chooses: (hop) => hop.part === policy && isMet(hop) });
    for (const target of affinitySeconds === undefined ? [] : targets) {
      add(target, `-m recent --rcheck --seconds ${affinitySeconds} --reap `
        + `--name ${this.#targetChain(target)} ${BY_SOURCE} `,
      (hop) => hop.by === 'affinity' && isChosen(target, hop));
    }
    targets.forEach((target, place) => add(target, statistic(target.chance),
      (hop) => isDrawnAt(place, targets.length, hop)));
  }

  #translate(target: Target): void {
    const chain = this.#targetChain(target);
    const about = comment(this.#name);
    const protocol = this.#protocol;
    const note = this.#rules.affinitySeconds === undefined ? ''
      : `-m recent --set --name ${chain} ${BY_SOURCE} `;
    this.#add('nat', chain, `-s ${target.ip}/32 ${about} ${MASQUERADE}`);
    this.#add('nat', chain, `-p ${protocol} ${about} ${note}-m ${protocol} `
      + `-j DNAT --to-destination ${addressOf(target)}`,
    { chooses: (hop) => isChosen(target, hop) });
  }

  #healthCheck(): void {
    const { healthCheckNodePort: port } = this.#rules;
    if (port === undefined) return;
    this.#add('filter', 'KUBE-NODEPORTS', `-p tcp ${comment(
      `${this.#name} health check node port`)} -m tcp --dport ${port} `
      + '-j ACCEPT');
  }

  #to(port: number, why: string, more = ''): string {
    const protocol = this.#protocol;
    return `-p ${protocol} ${comment(why)} ${more}-m ${protocol} --dport ${
      port}`;
  }

  #policyChain(policy: Policy): string {
    return this.#chain(policy === 'local' ? 'SVL' : 'SVC');
  }

  #targetChain(target: Target): string {
    return this.#chain('SEP', chainHash(
      this.#name + this.#protocol + addressOf(target), HASH_LENGTH));
  }

  /** Returns a chain's name and adds it to the set of declared chains. */
  #chain(kind: string, hash = this.#hash): string {
    const chain = `KUBE-${kind}-${hash}`;
    this.chains.add(chain);
    return chain;
  }

  #add(
    table: IptablesLine['table'],
    chain: string,
    rule: string,
    meeting: Meeting = {},
  ): void {
    this.lines.push({ table, chain, text: `-A ${chain} ${rule}`, ...meeting });
  }
}

/** Formats the match for a random choice. kube-proxy writes the probability
 *  with ten decimals, Linux rounds it, and iptables-save prints the result with
 *  eleven. */
function statistic(chance: number): string {
  if (chance >= 1) return '';
  const kept = Math.round(Number(chance.toFixed(10)) * CHANCES) / CHANCES;
  return `-m statistic --mode random --probability ${kept.toFixed(11)} `;
}
