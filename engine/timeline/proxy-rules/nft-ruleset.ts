// Renders `nft list ruleset` output for a node whose kube-proxy is in nftables
// mode.
// Upstream: nft 1.0.6 with the rules of pkg/proxy/nftables. The output matches
// upstream's for the IPv4 table, with three exceptions. Service chains are
// ordered by their last change, stale empty chains do not linger, and affinity
// sets are printed without their elements.

import { CLUSTER_CIDR } from '../../machinery/packets/addresses.ts';
import type { ServiceRules } from '../../machinery/packets/service-rules.ts';
import type { RuleNode } from './chain-layout.ts';
import { MARK, NftablesPort } from './nftables-service-port.ts';

/** An element of an nftables set or map, with the fields that nft sorts by. */
interface Element {
  readonly text: string;
  readonly ip: string;
  readonly protocol?: ServiceRules['protocol'];
  readonly port?: number;
}

export const OTHER_PORT = 'ip daddr @cluster-ips reject comment '
  + '"Reject traffic to invalid ports of ClusterIPs"';

const PORT = 'inet_proto . inet_service';
const ADDRESS = `ipv4_addr . ${PORT}`;
const WITHOUT = 'vmap to drop or reject packets to';
/** The key type and comment of each verdict map, by name. */
const MAPS: Readonly<Record<string, readonly [string, string]>> = {
  'no-endpoint-services': [ADDRESS, `${WITHOUT} services with no endpoints`],
  'no-endpoint-nodeports':
    [PORT, `${WITHOUT} service nodeports with no endpoints`],
  'firewall-ips':
    [ADDRESS, 'destinations that are subject to LoadBalancerSourceRanges'],
  'service-ips': [ADDRESS, 'ClusterIP, ExternalIP and LoadBalancer IP traffic'],
  'service-nodeports': [PORT, 'NodePort traffic'],
};
/** The protocols, sorted by IP protocol number. */
const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];
const UNITS = [['d', 86_400], ['h', 3_600], ['m', 60], ['s', 1]] as const;

export function nftRuleset(
  all: readonly ServiceRules[],
  node: RuleNode,
): readonly string[] {
  const ports = all.map((rules) => new NftablesPort(rules, node.ip));
  const blocks = [
    ...sets(ports, node), ...maps(ports), ...ports.flatMap(affinitySets),
    ...Object.entries(fixedChains(node)).map(([name, rules]) =>
      block(`chain ${name}`, rules)),
    ...ports.flatMap(({ chains, lines }) => [...chains].map((chain) =>
      block(`chain ${chain}`, lines.filter(({ within }) => within === chain)
        .map(({ text }) => text)))),
  ];
  return [
    'table ip kube-proxy {', '\tcomment "rules for kube-proxy"',
    ...blocks.flatMap((lines, at) => (at === 0 ? lines : ['', ...lines])), '}',
  ];
}

function block(head: string, lines: readonly string[]): readonly string[] {
  return [`\t${head} {`, ...lines.map((line) => `\t\t${line}`), '\t}'];
}

function sets(
  ports: readonly NftablesPort[],
  node: RuleNode,
): readonly (readonly string[])[] {
  const hairpins = ports.flatMap(({ layout, rules: { protocol } }) =>
    layout.targets.filter(({ ip }) => node.has(ip)).map(({ ip, port }) => ({
      text: [ip, ip, protocol.toLowerCase(), port].join(' . '),
      ip, protocol, port,
    })));
  const addresses = (name: string, why: string, ips: readonly string[]) =>
    block(`set ${name}`, ['type ipv4_addr', `comment "${why}"`,
      ...elements(ips.map((ip) => ({ text: ip, ip })), 2)]);
  return [
    block('set hairpin-connections', [
      `type ipv4_addr . ${ADDRESS}`, 'comment "service hairpin connections"',
      ...elements(hairpins, 1),
    ]),
    addresses('cluster-ips', 'Active ClusterIPs',
      ports.map(({ rules }) => rules.clusterIP)),
    addresses('nodeport-ips', 'IPs that accept NodePort traffic', [node.ip]),
  ];
}

function maps(ports: readonly NftablesPort[]): readonly (readonly string[])[] {
  return Object.entries(MAPS).map(([name, [key, why]]) => block(`map ${name}`, [
    `type ${key} : verdict`, `comment "${why}"`,
    ...elements(ports.flatMap(({ lines, rules: { protocol } }) =>
      lines.flatMap(({ within, text, door }) => (within === name && door
        ? { text, protocol, ip: door.ip, port: door.port } : []))), 1),
  ]));
}

/** Prints the distinct elements in sorted order, `perLine` to a line. */
function elements(all: readonly Element[], perLine: number): readonly string[] {
  const sorted = all.map((each) => ({ text: each.text, rank: rankOf(each) }))
    .sort((a, b) => a.rank - b.rank);
  const texts = [...new Set(sorted.map(({ text }) => text))];
  const lines: string[] = [];
  for (let at = 0; at < texts.length; at += perLine) {
    lines.push((at === 0 ? 'elements = { ' : '\t     ')
      + texts.slice(at, at + perLine).join(', ')
      + (at + perLine < texts.length ? ',' : ' }'));
  }
  return lines;
}

/** Returns an element's sort key. nft sorts plain addresses numerically, and
 *  concatenated keys by their bytes from last to first. */
function rankOf({ ip, protocol, port = 0 }: Element): number {
  const address = ip.split('.').map((part) => Number(part) || 0);
  if (protocol === undefined) {
    return address.reduce((sum, byte) => sum * 256 + byte, 0);
  }
  // Using only two bits for the protocol keeps the rank within 53-bit
  // precision.
  const high = (((port & 255) << 8) | (port >> 8)) * 4
    + PROTOCOLS.indexOf(protocol);
  return address.reduceRight((sum, byte) => sum * 256 + byte, high);
}

function affinitySets(port: NftablesPort): readonly (readonly string[])[] {
  let left = port.rules.affinitySeconds ?? 0;
  let timeout = '';
  for (const [unit, seconds] of UNITS) {
    if (left >= seconds) timeout += `${Math.floor(left / seconds)}${unit}`;
    left %= seconds;
  }
  return port.affinitySets.map((name) => block(`set ${name}`, [
    'type ipv4_addr', 'size 65535', 'flags dynamic,timeout',
    `timeout ${timeout || '0s'}`,
  ]));
}

function fixedChains(
  { serviceRange }: RuleNode,
): Readonly<Record<string, readonly string[]>> {
  const hook = (type: string, name: string, priority: string): string =>
    `type ${type} hook ${name} priority ${priority}; policy accept;`;
  const checks = (name: string, priority: string, ...chains: string[]) => [
    hook('filter', name, priority),
    ...chains.map((chain) => `ct state new jump ${chain}-check`),
  ];
  const port = 'meta l4proto . th dport';
  const byAddress = `ip daddr . ${port} vmap`;
  const byPort = `ip daddr @nodeport-ips ${port} vmap`;
  const passing = ['service-endpoints', 'cluster-ips'];
  return {
    'filter-prerouting-pre-dnat':
      checks('prerouting', 'dstnat - 10', 'firewall'),
    'filter-output-pre-dnat': checks('output', '-110', 'firewall'),
    'filter-input':
      checks('input', 'filter', 'nodeport-endpoints', 'service-endpoints'),
    'filter-forward': checks('forward', 'filter', ...passing),
    'filter-output': checks('output', 'filter', ...passing),
    'nat-prerouting': [hook('nat', 'prerouting', 'dstnat'), 'jump services'],
    'nat-output': [hook('nat', 'output', '-100'), 'jump services'],
    'nat-postrouting':
      [hook('nat', 'postrouting', 'srcnat'), 'jump masquerading'],
    'nodeport-endpoints-check': [`${byPort} @no-endpoint-nodeports`],
    'service-endpoints-check': [`${byAddress} @no-endpoint-services`],
    'firewall-check': [`${byAddress} @firewall-ips`],
    services: [
      `ip daddr @cluster-ips ip saddr != ${CLUSTER_CIDR} ${MARK} comment `
        + '"masquerade clusterIP traffic from outside cluster"',
      `${byAddress} @service-ips`, `${byPort} @service-nodeports`,
    ],
    masquerading: [
      'meta mark & 0x00004000 != 0x00000000 meta mark set meta mark ^ '
        + '0x00004000 masquerade fully-random',
      `ct status dnat ip saddr . ip daddr . ${port} @hairpin-connections `
        + 'masquerade fully-random',
    ],
    'cluster-ips-check': [OTHER_PORT, `ip daddr ${serviceRange} drop comment `
      + '"Drop traffic to unallocated ClusterIPs"'],
    'reject-chain': [
      'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"',
      'reject',
    ],
  };
}
