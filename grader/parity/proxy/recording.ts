// Recording of a real kube-proxy: steps that write Services and EndpointSlices,
// and the node's rules after each. recordings/README.md has the format.

import type { EndpointSlice, v1 } from '@clusterwright/engine';

export const RECORDED_MODES = ['iptables', 'nftables'] as const;
export type RecordedMode = typeof RECORDED_MODES[number];

export interface RecordedWrite {
  /** Kind of the answer, which is 'Status' for a deleted EndpointSlice. */
  readonly kind: string;
  readonly name: string | null;
  /** Seconds after the answer to the step's first write. */
  readonly answered: number;
}

export interface ProxyStep {
  readonly step: number;
  readonly do: string;
  readonly writes?: readonly RecordedWrite[];
  /** Times of the kernel's commits, counted as those of the writes are. */
  readonly ruleCommits?: readonly number[];
  /** Objects stored after the step; absent once kube-proxy is ended. */
  readonly services?: readonly v1.Service[];
  readonly endpointSlices?: readonly EndpointSlice[];
  readonly rules: readonly string[];
}

export interface ProxyRecording {
  readonly mode: RecordedMode;
  readonly node: {
    readonly name: string;
    readonly ip: string;
    readonly zone: string;
  };
  readonly steps: readonly ProxyStep[];
}

/** Reads one of the project's own files, and trusts their form. */
export function readProxyRecording(text: string): ProxyRecording {
  const [header, ...steps] = text.trimEnd().split('\n')
    .map((line) => JSON.parse(line) as unknown);
  const { proxy, node } = header as { proxy: RecordedMode; node: string };
  const [name = '', ip = '', zone = ''] = node.split(/[ (),]+/);
  return { mode: proxy, node: { name, ip, zone }, steps: steps as ProxyStep[] };
}
