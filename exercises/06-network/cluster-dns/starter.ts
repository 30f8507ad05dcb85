// Answers a DNS query for a Service's name. The DNS server watches Services and
// EndpointSlices, and passes both to you with each query.
// Real thing: plugin/kubernetes of CoreDNS.

import type { discoveryv1, v1 } from '#engine';
import type { Answer, DnsRecord, Question } from './contract.ts';

type Slice = discoveryv1.EndpointSlice;

export function answer(
  question: Question,
  services: readonly v1.Service[],
  slices: readonly Slice[],
): Answer {
  // TODO 1: which Service does the query name, and which DNS labels come before
  // the Service's name?
  const service: v1.Service | undefined = undefined;
  const before: string[] = [];
  void [question, services];
  if (service === undefined) return 'NXDOMAIN';

  const records = recordsOf(before, service, slices);
  // TODO 5: does the name not exist, or does it only lack a record of the
  // requested type?
  return records;
}

/** Returns all records of one name, of every type. */
function recordsOf(
  before: readonly string[],
  service: v1.Service,
  slices: readonly Slice[],
): DnsRecord[] {
  // TODO 2: with no label, return a CNAME, the cluster IP or the endpoints'
  // IPs.

  // TODO 3: one label before the Service's name identifies an endpoint.

  // TODO 4: two labels before the Service's name identify a port.
  void [before, service, slices];
  return [];
}
