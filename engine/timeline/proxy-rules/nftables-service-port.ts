// Generates the map elements and chains for one Service port, as `nft list
// ruleset` prints them.
// Upstream: syncProxyRules of pkg/proxy/nftables. The output matches
// upstream's.

import { CLUSTER_CIDR, isPodAddress }
  from '../../machinery/packets/addresses.ts';
import type { RuleHop } from '../../machinery/packets/trace-hops.ts';
import { ruleName } from '../../machinery/packets/service-rules.ts';
import type { ServiceRules, Target }
  from '../../machinery/packets/service-rules.ts';
import { chainHash } from './chain-hash.ts';
import {
  addressOf, isAimedAt, isChosen, isSentOn, isStoppedAt, layoutOf,
} from './chain-layout.ts';
import type { Frontend, Layout, Line, Policy } from './chain-layout.ts';

export interface NftLine extends Line {
  /** The name of the map or chain that contains this line. */
  readonly within: string;
  /** The Service address that a map element matches. Absent for a rule in a
   *  chain. */
  readonly door?: Frontend;
}

const HASH_LENGTH = 8;
export const MARK = 'meta mark set meta mark | 0x00004000';

export class NftablesPort {
  /** The nftables rules, in the order in which they are evaluated. */
  readonly lines: NftLine[] = [];
  /** The chains that belong only to this Service port. */
  readonly chains = new Set<string>();
  /** The names of the client IP sets, one per endpoint if the Service has
   *  session affinity. */
  readonly affinitySets: string[] = [];
  readonly rules: ServiceRules;
  readonly layout: Layout;
  readonly #protocol: string;
  /** The 'namespace/service/protocol/port name' suffix of this Service port's
   *  chain names. */
  readonly #base: string;

  constructor(rules: ServiceRules, nodeIP: string) {
    this.rules = rules;
    this.layout = layoutOf(rules, nodeIP);
    this.#protocol = rules.protocol.toLowerCase();
    this.#base = `${rules.service}/${this.#protocol}/${rules.portName}`;
    const { doors, chains, targets, hasExternalChain } = this.layout;
    for (const policy of chains.keys()) this.#policyChain(policy);
    this.#firewall();
    for (const door of doors) this.#capture(door);
    if (hasExternalChain) this.#external();
    for (const door of doors) this.#stop(door);
    for (const [policy, own] of chains) this.#choose(policy, own);
    if (rules.affinitySeconds === undefined) return;
    for (const target of targets) this.#remember(target);
  }

  #firewall(): void {
    const { sources, doors } = this.layout;
    if (sources === undefined) return;
    const chain = this.#chain('firewall');
    for (const door of doors.filter(({ via }) => via === 'loadbalancer IP')) {
      this.#element('firewall-ips', door, `: goto ${chain}`,
        (hop) => isAimedAt(door, hop));
    }
    const list = sources.map((range) => range.replace(/\/32$/, '')).join(', ');
    this.lines.push({
      within: chain, leads: ({ via }) => via === 'loadbalancer IP',
      text: `ip saddr != ${sources.length === 1 ? list : `{ ${list} }`} drop`,
    });
  }

  #capture(door: Frontend): void {
    const { via, action, policy } = door;
    const isInternal = via === 'cluster IP';
    const isLed = isInternal ? typeof action !== 'string'
      : this.layout.hasExternalChain;
    if (!isLed) return;
    const chain = isInternal ? this.#policyChain(policy)
      : this.#chain('external');
    this.#element(via === 'node port' ? 'service-nodeports' : 'service-ips',
      door, `: goto ${chain}`,
      (hop) => isAimedAt(door, hop) && hop.part !== 'firewall');
  }

  #external(): void {
    const { chains } = this.layout;
    const within = this.#chain('external');
    const policy = this.rules.isExternalLocal ? 'local' : 'cluster';
    if (policy === 'cluster') {
      this.lines.push({ within, text: `${MARK} comment "masquerade"` });
    } else if (chains.has('cluster')) {
      const own = 'fib saddr type local';
      const shortCircuit = (match: string, isPod: boolean): NftLine => ({
        within, text: `${match} goto ${this.#policyChain('cluster')} comment `
          + `"short-circuit ${isPod ? 'pod' : 'local'} traffic"`,
        leads: (hop) => isSentOn('cluster', hop)
          && isPodAddress(hop.source) === isPod,
      });
      this.lines.push(
        shortCircuit(`ip saddr ${CLUSTER_CIDR}`, true),
        { within, text: `${own} ${MARK} comment "masquerade local traffic"` },
        shortCircuit(own, false),
      );
    }
    if (!chains.has(policy)) return;
    this.lines.push({
      within, text: `goto ${this.#policyChain(policy)}`,
      leads: (hop) => isSentOn(policy, hop),
    });
  }

  #stop(door: Frontend): void {
    const { via, action } = door;
    if (typeof action !== 'string') return;
    this.#element(
      `no-endpoint-${via === 'node port' ? 'nodeports' : 'services'}`, door,
      `comment "${ruleName(this.rules)}" : ${
        action === 'drop' ? 'drop' : 'goto reject-chain'}`,
      (hop) => isStoppedAt(door, hop));
  }

  /** Adds the rules that select an endpoint. One DNAT rule is enough, unless
   *  session affinity requires a chain per endpoint to remember the client. */
  #choose(policy: Policy, targets: readonly Target[]): void {
    if (targets.length === 0) return;
    const within = this.#policyChain(policy);
    const draw = (kind: string, value: (target: Target) => string): string =>
      `numgen random mod ${targets.length} ${kind} { ${targets.map(
        (target, place) => `${place} : ${value(target)}`).join(', ')} }`;
    const chooses = ({ part, by }: RuleHop): boolean =>
      part === policy && by !== 'affinity';
    if (this.rules.affinitySeconds === undefined) {
      const text = `meta l4proto ${this.#protocol} dnat ip to ${
        draw('map', ({ ip, port }) => `${ip} . ${port}`)}`;
      this.lines.push({ within, text, chooses });
      return;
    }
    const goto = (target: Target): string =>
      `goto ${this.#chain('endpoint', target)}`;
    for (const target of targets) {
      this.lines.push({
        within,
        text: `ip saddr @${this.#name('affinity', target)} ${goto(target)}`,
        chooses: (hop) => hop.part === policy && hop.by === 'affinity'
          && isChosen(target, hop),
      });
    }
    this.lines.push({ within, text: draw('vmap', goto), chooses });
  }

  #remember(target: Target): void {
    const within = this.#chain('endpoint', target);
    const set = this.#name('affinity', target);
    const chooses = (hop: RuleHop): boolean => isChosen(target, hop);
    this.affinitySets.push(set);
    for (const text of [
      `update @${set} { ip saddr }`,
      `meta l4proto ${this.#protocol} dnat to ${addressOf(target)}`,
    ]) this.lines.push({ within, text, chooses });
  }

  #element(
    within: string,
    door: Frontend,
    value: string,
    leads: (hop: RuleHop) => boolean,
  ): void {
    const { via, ip, port } = door;
    const key = [...via === 'node port' ? [] : [ip], this.#protocol, port];
    const text = `${key.join(' . ')} ${value}`;
    this.lines.push({ within, door, text, leads });
  }

  #policyChain(policy: Policy): string {
    return this.#chain(policy === 'local' ? 'local' : 'service');
  }

  /** Returns a chain's name and adds it to the set of declared chains. */
  #chain(kind: string, target?: Target): string {
    const chain = this.#name(kind, target);
    this.chains.add(chain);
    return chain;
  }

  #name(kind: string, target?: Target): string {
    const name = this.#base + (target ? `__${target.ip}/${target.port}` : '');
    return `${kind}-${chainHash(name, HASH_LENGTH)}-${name}`;
  }
}
