// Fates of a new connection: what a text of rules does with it, what the
// engine's table does, and which connections both are asked about.

import { actionOf, isMasqueraded } from '@clusterwright/engine';
import type { NodeRules, v1 } from '@clusterwright/engine';
import { follow } from './netfilter.ts';
import type { Flow, Ruleset } from './netfilter.ts';

export interface Probe {
  readonly source: string;
  readonly ip: string;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
}

/** Addresses that send: a Pod of the node that is no endpoint, and clients
 *  within and without the recorded source ranges. The node sends, too. */
const SOURCES = ['10.244.1.99', '198.51.100.20', '192.0.2.20'];
/** Port that no recorded Service has. */
const OTHER_PORT = 7;
export const UNTOUCHED = 'untouched';

/** Aims at each port of each Service at each of its addresses and the node's,
 *  by both protocols, and at a port that it has not. */
export function probesOf(
  services: readonly v1.Service[],
  nodeIP: string,
): readonly Probe[] {
  const aims = new Map<string, Pick<Probe, 'ip' | 'port'>>();
  for (const { spec, status } of services) {
    const ips = [
      spec.clusterIP, nodeIP, ...spec.externalIPs ?? [],
      ...(status.loadBalancer?.ingress ?? []).map(({ ip }) => ip),
    ].flatMap((ip) => (ip === undefined || ip === 'None' ? [] : ip));
    const ports = [OTHER_PORT, ...(spec.ports ?? []).flatMap((each) =>
      [each.port, each.nodePort ?? each.port])];
    for (const ip of ips) {
      for (const port of ports) aims.set(`${ip}:${port}`, { ip, port });
    }
  }
  return [...aims.values()].flatMap((aim) => [...SOURCES, nodeIP].flatMap(
    (source): Probe[] => [
      { ...aim, source, protocol: 'TCP' }, { ...aim, source, protocol: 'UDP' },
    ]));
}

/** Follows a client's first connection, and for each end its second one. */
export function fateByText(
  rules: Ruleset,
  probe: Probe,
  nodeIP: string,
): string {
  const protocol = probe.protocol.toLowerCase();
  const send = (lists: readonly string[]): readonly Flow[] =>
    follow(rules, { ...probe, protocol, chance: 1, lists }, nodeIP);
  return fateText(send([]).map((flow) => {
    const { end, ip, port, chance, lists, isMasqueraded = false } = flow;
    if (end !== undefined || !flow.isTranslated) {
      return [end ?? UNTOUCHED, chance];
    }
    const [again, other] = lists.length > 0 ? send(lists) : [];
    const isKept = other === undefined && again?.ip === ip
      && again.port === port;
    return [
      endText(flow, isMasqueraded, isKept ? again.knownSeconds : undefined),
      chance,
    ];
  }));
}

export function fateByTable({ table, ip }: NodeRules, probe: Probe): string {
  const match = table.match(probe, ip);
  if (match === undefined) return UNTOUCHED;
  const action = actionOf(match);
  if (typeof action === 'string') {
    return action === 'reject' ? 'refused' : 'dropped';
  }
  const isHidden = isMasqueraded(match, probe.source);
  let left = 1;
  return fateText(action.map((target) => {
    const share = table.mode === 'iptables'
      ? left * target.chance : 1 / action.length;
    left -= share;
    return [endText(target, isHidden, match.rules.affinitySeconds), share];
  }));
}

function endText(
  { ip, port }: Pick<Flow, 'ip' | 'port'>,
  isHidden: boolean,
  keptSeconds: number | undefined,
): string {
  return `to ${ip}:${port}${isHidden ? ' masqueraded' : ''}${
    keptSeconds === undefined ? '' : ` kept ${keptSeconds} s`}`;
}

/** Gives each end with its chance, to six decimals; a sure end stands alone. */
function fateText(ends: readonly (readonly [string, number])[]): string {
  return ends.map(([end, chance]) =>
    (chance === 1 ? end : `${end} by ${chance.toFixed(6)}`)).sort().join(', ');
}
