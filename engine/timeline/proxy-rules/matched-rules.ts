// Finds the lines of a node's proxy rules that one connection matched, omitting
// rules that only mark packets.
// Upstream: `nft monitor trace`, and the TRACE target of iptables.

import type { RuleHop } from '../../machinery/packets/trace-hops.ts';
import { IptablesPort } from './iptables-service-port.ts';
import { ipvsLines } from './ipvsadm.ts';
import type { Line } from './chain-layout.ts';
import { OTHER_PORT } from './nft-ruleset.ts';
import { NftablesPort } from './nftables-service-port.ts';

export interface MatchedLines {
  /** The rules that sent the connection to a list of endpoints, or blocked
   *  it. */
  readonly leading: readonly string[];
  /** The rules that selected the endpoint and rewrote the destination
   *  (DNAT). */
  readonly choosing: readonly string[];
}

export function metLines(hop: RuleHop, nodeIP: string): MatchedLines {
  if (hop.mode === 'nftables' && hop.part === 'other port') {
    return { leading: [OTHER_PORT], choosing: [] };
  }
  const lines = linesOf(hop, nodeIP);
  const met = (stage: 'leads' | 'chooses'): readonly string[] => lines
    .filter((line) => line[stage]?.(hop)).map(({ text }) => text.trim());
  return { leading: met('leads'), choosing: met('chooses') };
}

function linesOf({ mode, rules }: RuleHop, nodeIP: string): readonly Line[] {
  switch (mode) {
    case 'iptables': return new IptablesPort(rules, nodeIP).lines;
    case 'nftables': return new NftablesPort(rules, nodeIP).lines;
    case 'ipvs': return ipvsLines(rules, nodeIP);
  }
}
