// Text of rules without what two runs of a real kube-proxy would not agree on.

import { blocksOf } from './read-nftables.ts';
import type { RecordedMode } from './recording.ts';

/** Rules for Services in the chains that all of them share. kube-proxy writes
 *  them in the order of a Go map, before the chain's own last rule. */
const SHARED = new RegExp('^-A KUBE-(SERVICES|NODEPORTS|EXTERNAL-SERVICES'
  + '|PROXY-FIREWALL) (?!.*must be the last rule)');
/** Head of a set or a chain that belongs to one Service. */
const OWN = /^(set|chain) \w+-[A-Z2-7]{8}-/;

export function comparable(
  mode: RecordedMode,
  text: readonly string[],
): readonly string[] {
  return mode === 'iptables' ? ofIptables(text) : ofNftables(text);
}

/** Leaves out the dates, and a kernel's own chains if kube-proxy has none. */
function ofIptables(text: readonly string[]): readonly string[] {
  if (!text.some((line) => line.startsWith(':KUBE-SERVICES'))) return [];
  return sortRuns(text.filter((line) => !line.startsWith('#')),
    (line) => SHARED.test(line));
}

/** Leaves out the empty chains that kube-proxy deletes only with a later sync.
 *  nft lists the other ones of Services by age, which is a Go map's order where
 *  one sync has made several. */
function ofNftables(text: readonly string[]): readonly string[] {
  const blocks = blocksOf(text).filter(({ lines }) => lines.length > 0)
    .map(({ head, lines }) => [head, ...lines].join('\n'));
  return sortRuns(blocks, (block) => OWN.test(block))
    .flatMap((block) => block.split('\n'));
}

/** Sorts each run of neighbours whose order is free. */
function sortRuns(
  items: readonly string[],
  isFree: (item: string) => boolean,
): readonly string[] {
  const runs: string[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && isFree(item) && isFree(run[0]!)) run.push(item);
    else runs.push([item]);
  }
  return runs.flatMap((run) => run.sort());
}
