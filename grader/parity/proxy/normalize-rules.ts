// Normalizes iptables and nftables dumps by removing whatever varies between
// two runs of a real kube-proxy.

import { blocksOf } from './read-nftables.ts';
import type { RecordedMode } from './recording.ts';

/** Matches per-Service rules in the shared chains. kube-proxy writes them in
 *  Go's random map order, before the chain's fixed last rule. */
const SHARED = new RegExp('^-A KUBE-(SERVICES|NODEPORTS|EXTERNAL-SERVICES'
  + '|PROXY-FIREWALL) (?!.*must be the last rule)');
/** Matches the header of an nftables set or chain that belongs to one
 *  Service. */
const OWN = /^(set|chain) \w+-[A-Z2-7]{8}-/;

export function comparable(
  mode: RecordedMode,
  text: readonly string[],
): readonly string[] {
  return mode === 'iptables' ? ofIptables(text) : ofNftables(text);
}

/** Drops timestamp comments. Returns no lines if kube-proxy has no chains. */
function ofIptables(text: readonly string[]): readonly string[] {
  if (!text.some((line) => line.startsWith(':KUBE-SERVICES'))) return [];
  return sortRuns(text.filter((line) => !line.startsWith('#')),
    (line) => SHARED.test(line));
}

/** Normalizes an nftables dump. Drops empty chains, which kube-proxy deletes
 *  only in a later sync. Sorts the per-Service chains, because nft lists them
 *  in creation order, and kube-proxy creates them in Go's random map order. */
function ofNftables(text: readonly string[]): readonly string[] {
  const blocks = blocksOf(text).filter(({ lines }) => lines.length > 0)
    .map(({ head, lines }) => [head, ...lines].join('\n'));
  return sortRuns(blocks, (block) => OWN.test(block))
    .flatMap((block) => block.split('\n'));
}

/** Sorts each run of adjacent items whose order does not matter. */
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
