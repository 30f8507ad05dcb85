// The messages that a node uses to resolve names in a cluster without DNS Pods.
// A component that watches the cluster's Services answers them.
// Upstream: DNS queries to CoreDNS. Here, one message covers the whole search
// list.

import type { RecordType, Response } from '../../../machinery/dns/message.ts';

/** The address of the simulated component that answers DNS lookups in a cluster
 *  without DNS Pods. */
export const NAMES = 'traffic';

export interface LookUpRequest {
  /** The fully qualified names to try, in order. */
  readonly lookUp: readonly string[];
  readonly types: readonly RecordType[];
}

export interface LookUpResult extends Response {
  /** The first name that resolved, or the last one tried. */
  readonly name: string;
}
