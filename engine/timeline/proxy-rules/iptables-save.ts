// Renders `iptables-save` output for a node whose kube-proxy is in iptables
// mode.
// Upstream: iptables-save 1.8.9 with the rules of pkg/proxy/iptables. The
// output matches upstream's, but has no timestamp comments. Services are
// ordered by their last change, whereas upstream's order comes from a Go map.

import type { ServiceRules } from '../../machinery/packets/service-rules.ts';
import { comment, IptablesPort } from './iptables-service-port.ts';
import type { RuleNode } from './chain-layout.ts';

/** Rules by chain, without the '-A CHAIN' that each begins with. */
type Chains = Readonly<Record<string, readonly string[]>>;

interface Table {
  /** The built-in chains (netfilter hooks), in the order in which they are
   *  printed. */
  readonly hooks: Chains;
  /** The chains that kube-proxy always creates, with their fixed rules. In each
   *  chain, the per-Service rules are printed before the fixed rules. */
  readonly own: Chains;
}

const jump = (why: string, chain: string): string =>
  `${comment(`kubernetes ${why}`)} -j KUBE-${chain}`;
const NEW = '-m conntrack --ctstate NEW';
const PORTALS = jump('service portals', 'SERVICES');
const BALANCER = `${NEW} ${jump('load balancer firewall', 'PROXY-FIREWALL')}`;
const EXTERNAL = `${NEW} ${
  jump('externally-visible service portals', 'EXTERNAL-SERVICES')}`;
const MARK = '0x4000/0x4000';

const MANGLE: Table = {
  hooks: {
    PREROUTING: [], INPUT: [], FORWARD: [], OUTPUT: [], POSTROUTING: [],
  },
  own: { 'KUBE-PROXY-CANARY': [] },
};

const FILTER: Table = {
  hooks: {
    INPUT: [
      '-j KUBE-FIREWALL', BALANCER,
      jump('health check service ports', 'NODEPORTS'), EXTERNAL,
    ],
    FORWARD: [
      BALANCER, jump('forwarding rules', 'FORWARD'), `${NEW} ${PORTALS}`,
      EXTERNAL,
    ],
    OUTPUT: ['-j KUBE-FIREWALL', BALANCER, `${NEW} ${PORTALS}`],
  },
  own: {
    ...MANGLE.own,
    'KUBE-EXTERNAL-SERVICES': [], 'KUBE-NODEPORTS': [],
    'KUBE-PROXY-FIREWALL': [], 'KUBE-SERVICES': [],
    'KUBE-FIREWALL': [
      `! -s 127.0.0.0/8 -d 127.0.0.0/8 ${
        comment('block incoming localnet connections')
      } -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP`,
    ],
    'KUBE-FORWARD': [
      '-m conntrack --ctstate INVALID -m nfacct --nfacct-name  '
        + 'ct_state_invalid_dropped_pkts -j DROP',
      `${comment('kubernetes forwarding rules')} -m mark --mark ${MARK} `
        + '-j ACCEPT',
      `${comment('kubernetes forwarding conntrack rule')} -m conntrack `
        + '--ctstate RELATED,ESTABLISHED -j ACCEPT',
    ],
  },
};

const NAT: Table = {
  hooks: {
    PREROUTING: [PORTALS], INPUT: [], OUTPUT: [PORTALS],
    POSTROUTING: [jump('postrouting rules', 'POSTROUTING')],
  },
  own: {
    ...MANGLE.own,
    'KUBE-MARK-MASQ': [`-j MARK --set-xmark ${MARK}`],
    'KUBE-NODEPORTS': [],
    'KUBE-POSTROUTING': [
      `-m mark ! --mark ${MARK} -j RETURN`, '-j MARK --set-xmark 0x4000/0x0',
      `${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE `
        + '--random-fully',
    ],
    'KUBE-SERVICES': [
      `${comment('kubernetes service nodeports; NOTE: this must be the last '
        + 'rule in this chain')} -m addrtype --dst-type LOCAL `
        + '-j KUBE-NODEPORTS',
    ],
  },
};

export function iptablesSave(
  all: readonly ServiceRules[],
  node: RuleNode,
): readonly string[] {
  const ports = all.map((rules) => new IptablesPort(rules, node.ip));
  return [
    ...tableLines('mangle', MANGLE, ports),
    ...tableLines('filter', FILTER, ports),
    ...tableLines('nat', NAT, ports),
  ];
}

function tableLines(
  name: string,
  { hooks, own }: Table,
  ports: readonly IptablesPort[],
): readonly string[] {
  const chains = [
    ...Object.keys(own),
    ...name === 'nat' ? ports.flatMap((port) => [...port.chains]) : [],
  ].sort();
  const written = new Map(chains.map((chain) => [chain, [] as string[]]));
  for (const { table, chain, text } of ports.flatMap(({ lines }) => lines)) {
    if (table === name) written.get(chain)!.push(text);
  }
  const linesOf = (chain: string): readonly string[] => [
    ...written.get(chain) ?? [],
    ...(hooks[chain] ?? own[chain] ?? []).map((rule) => `-A ${chain} ${rule}`),
  ];
  return [
    `*${name}`,
    ...Object.keys(hooks).map((chain) => `:${chain} ACCEPT [0:0]`),
    ...chains.map((chain) => `:${chain} - [0:0]`),
    ...[...Object.keys(hooks), ...chains].flatMap(linesOf),
    'COMMIT',
  ];
}
