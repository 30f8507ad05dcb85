// The format of a recording of a real kube-proxy. It has steps that write
// Services and EndpointSlices, and the node's rules after each step. See
// recordings/README.md.

import type { EndpointSlice, v1 } from '@clusterwright/engine';

export const RECORDED_MODES = ['iptables', 'nftables'] as const;
export type RecordedMode = typeof RECORDED_MODES[number];

export interface RecordedWrite {
  /** The `kind` of the API response to this write. It is 'Status' for a deleted
   *  EndpointSlice. */
  readonly kind: string;
  readonly name: string | null;
  /** When the response arrived, in seconds after the response to the step's
   *  first write. */
  readonly answered: number;
}

export interface ProxyStep {
  readonly step: number;
  readonly do: string;
  readonly writes?: readonly RecordedWrite[];
  /** When kube-proxy committed rules to netfilter, in seconds after the
   *  response to the step's first write. */
  readonly ruleCommits?: readonly number[];
  /** The objects stored after the step. Absent once kube-proxy has been
   *  stopped. */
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

/** Parses one of the project's own recordings, without validation. */
export function readProxyRecording(text: string): ProxyRecording {
  const [header, ...steps] = text.trimEnd().split('\n')
    .map((line) => JSON.parse(line) as unknown);
  const { proxy, node } = header as { proxy: RecordedMode; node: string };
  const [name = '', ip = '', zone = ''] = node.split(/[ (),]+/);
  return { mode: proxy, node: { name, ip, zone }, steps: steps as ProxyStep[] };
}
