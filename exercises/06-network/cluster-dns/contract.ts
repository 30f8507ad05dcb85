// The types for the DNS lookup function that dns.ts exports. The DNS server
// that calls the function watches the cluster, listens for queries, adds TTLs,
// and answers for all other names.

import type { discoveryv1, v1 } from '#engine';

export interface Question {
  /** A fully qualified name without the trailing dot, such as
   *  'web.shop.svc.cluster.local'. It ends with '.svc.cluster.local' and has at
   *  least two labels before that. It may contain uppercase letters, whereas
   *  the names in objects never do. */
  readonly name: string;
  /** The record type: 'A', 'AAAA', 'SRV', 'CNAME', or another one such as
   *  'TXT'. This exercise is IPv4 only, so no name has an AAAA record. */
  readonly type: string;
}

/** A DNS record. A `target` is a fully qualified name. */
export type DnsRecord =
  | { readonly type: 'A'; readonly address: string }
  | { readonly type: 'SRV'; readonly port: number; readonly target: string }
  | { readonly type: 'CNAME'; readonly target: string };

/** The records in any order, without duplicates. 'NXDOMAIN' means that the name
 *  does not exist. An empty list means that the name exists but has no record
 *  of the requested type. */
export type Answer = readonly DnsRecord[] | 'NXDOMAIN';

/** The exports that the harness expects in your file. */
export interface Learner {
  /** Answers a query from the cluster's current Services and EndpointSlices.
   *  Both lists are frozen.
   *
   *  A slice belongs to the Service in its namespace that is named by its
   *  'kubernetes.io/service-name' label, and counts only if its `addressType`
   *  is 'IPv4'. A Service may have any number of slices, and an endpoint may
   *  appear in two of them. Lists of ports and endpoints may be absent or null.
   *
   *  An endpoint has one address, and is ready unless `conditions.ready` is
   *  false. An unnamed port's `name` is '' or absent. A port's protocol is
   *  'TCP', 'UDP' or 'SCTP'. */
  answer(
    question: Question,
    services: readonly v1.Service[],
    slices: readonly discoveryv1.EndpointSlice[],
  ): Answer;
}
