// Computes what happens to a new connection, both under a dump of real
// kube-proxy rules and under the simulated rules. Also generates the
// connections to test.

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

/** Source addresses for test connections: a local Pod that is not an endpoint,
 *  and clients inside and outside the recorded Services' source ranges. The
 *  node's own IP is added later. */
const SOURCES = ['10.244.1.99', '198.51.100.20', '192.0.2.20'];
/** A port that no recorded Service uses. */
const OTHER_PORT = 7;
export const UNTOUCHED = 'untouched';

/** Returns TCP and UDP test connections to every Service port and one unused
 *  port, on each of the Service's addresses and on the node's. */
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

/** Describes where the rules send a client's first connection. A second
 *  connection is traced for each destination, to detect session affinity. */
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

/** Lists each result with its probability to six decimals, omitted if it is
 *  1. */
function fateText(ends: readonly (readonly [string, number])[]): string {
  return ends.map(([end, chance]) =>
    (chance === 1 ? end : `${end} by ${chance.toFixed(6)}`)).sort().join(', ');
}
