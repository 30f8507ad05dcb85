// The steps of a request inside the Ingress controller's proxy.
// Upstream: no equivalent. On a real cluster, you would need to read nginx.conf
// and the controller's log.

import type { Key } from '../api/meta.ts';

/** The Ingress rule or default backend that matched a request. */
export interface IngressMatch {
  readonly ingress: Key;
  /** The rule's host, or '' if it matches all hosts. */
  readonly host: string;
  /** The rule's path. This and `pathType` are absent for a default backend. */
  readonly path?: string;
  /** 'regex' if an annotation turns the host's paths into regular
   *  expressions. */
  readonly pathType?: 'Exact' | 'Prefix' | 'regex';
  readonly service: Key;
  readonly port: number | string;
}

/** Why the proxy presents its default certificate. */
export type CertificateProblem =
  | 'not asked for' | 'no secret' | 'no certificate' | 'other name';

export type IngressStep = {
  /** The proxy presents a certificate: the Secret's, or its default one if
   *  there is a `problem`. */
  readonly what: 'certificate';
  readonly host: string;
  readonly secret?: Key;
  readonly problem?: CertificateProblem;
  /** The names in the Secret's certificate, if the problem is 'other name'. */
  readonly names?: readonly string[];
  /** Set if the client rejects the certificate and closes the connection. */
  readonly isRefused?: true;
} | {
  /** The client sent TLS to the HTTP port, or plain HTTP to the TLS port. */
  readonly what: 'wrong port';
  readonly isTls: boolean;
} | {
  readonly what: 'redirect';
  readonly location: string;
} | {
  readonly what: 'rule';
  readonly match: IngressMatch;
  /** The path that is sent to the backend, if an annotation rewrote it. */
  readonly rewritten?: string;
} | {
  /** No rule matches, so the proxy responds with 404. */
  readonly what: 'no rule';
  readonly host: string;
  readonly path: string;
  /** The paths that were tried, with their types. Empty if no rule matches the
   *  host. */
  readonly tried: readonly string[];
  /** An Ingress that has a rule for the host but belongs to another class. */
  readonly ignored?: Key;
} | {
  /** The backend has no usable endpoint, so the proxy responds with 503. */
  readonly what: 'no endpoints';
  readonly match: IngressMatch;
  readonly why: 'no service' | 'no port' | 'none ready';
} | {
  /** The proxy picks the next endpoint in round-robin order. */
  readonly what: 'endpoint';
  /** The name of a Pod in the namespace of `service`, or else an IP address. */
  readonly endpoint: string;
  readonly service: Key;
  /** The number of ready endpoints. */
  readonly among: number;
  /** The number of this attempt, starting at 1. */
  readonly attempt: number;
} | {
  /** The proxy gives up on the backend. 499 is the status that nginx logs when
   *  the client has stopped waiting, so no client ever receives a 499. */
  readonly what: 'no answer';
  readonly status: 499 | 502 | 504;
};

export type IngressHop = IngressStep & {
  readonly hop: 'ingress';
  readonly node: string;
  /** The Ingress controller's Pod. */
  readonly pod: Key;
};
