// DNS queries and responses.
// Upstream: RFC 1035, and RFC 2308 for negative responses. Here, one packet
// carries all the questions that a resolver sends at the same time.

import type { Millis } from '../api/meta.ts';

/** The cluster's DNS domain. */
export const CLUSTER_DOMAIN = 'cluster.local';
/** The cluster IP of kube-dns. As with kubeadm, it is the tenth address in the
 *  Service CIDR. */
export const CLUSTER_DNS = '10.96.0.10';
/** The address of the name server that the nodes themselves use, as in kind. */
export const NODE_DNS = '172.18.0.1';
export const DNS_PORT = 53;

export const RECORD_TYPES = [
  'A', 'AAAA', 'CNAME', 'MX', 'NS', 'PTR', 'SOA', 'SRV', 'TXT',
] as const;
export type RecordType = typeof RECORD_TYPES[number];

export interface Question {
  /** The fully qualified name without the trailing dot, in upper or lower
   *  case. */
  readonly name: string;
  readonly type: RecordType;
}

export interface DnsRecord extends Question {
  /** How long the record may be cached, in seconds. */
  readonly ttl: number;
  /** The value in zone file format, where names end with a dot, such as
   *  '10.96.0.1' or '0 100 80 web.default.svc.cluster.local.'. */
  readonly data: string;
}

export const REPLY_CODES = ['NOERROR', 'NXDOMAIN', 'SERVFAIL'] as const;

export interface Reply {
  /** NXDOMAIN means that the name does not exist. NOERROR without answers,
   *  known as NODATA, means that the name has no record of this type. */
  readonly code: typeof REPLY_CODES[number];
  readonly answers: readonly DnsRecord[];
  /** The SOA record of a negative response. Its TTL limits negative caching. */
  readonly authority: readonly DnsRecord[];
  /** The address records of the targets of SRV records. */
  readonly additional: readonly DnsRecord[];
  /** True if the name is in the server's own zone. */
  readonly isAuthoritative: boolean;
}

/** The payload of a packet to a name server. */
export interface Query {
  readonly questions: readonly Question[];
}

/** The payload of a name server's response. */
export interface Response {
  /** One reply for each question, in the same order. */
  readonly replies: readonly Reply[];
  /** The time until every kube-proxy should have applied the latest change to
   *  the queried Service. A real name server does not know this. */
  readonly settlesInMs: Millis;
}

export const SERVFAIL: Reply = {
  code: 'SERVFAIL', answers: [], authority: [], additional: [],
  isAuthoritative: false,
};

/** Whether a name equals the domain or is one of its subdomains. */
export function isWithin(domain: string, name: string): boolean {
  return `.${name.toLowerCase()}`.endsWith(`.${domain}`);
}

export function withoutDot(name: string): string {
  return name.replace(/\.$/, '');
}

/** Returns the name of an IPv4 address's PTR record. */
export function reverseName(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** Returns the IPv4 addresses in the answers of these replies. */
export function addressesIn(replies: readonly Reply[]): readonly string[] {
  return replies.flatMap(({ answers }) => answers)
    .filter(({ type }) => type === 'A').map(({ data }) => data);
}
