// Formats and parses /etc/resolv.conf, which the kubelet writes and a Pod's
// resolver reads.
// Upstream: resolv.conf(5). Only nameserver, search and options are supported.

import { CLUSTER_DNS, CLUSTER_DOMAIN } from './message.ts';

export interface ResolvConf {
  readonly nameservers: readonly string[];
  readonly searches: readonly string[];
  /** The options as written in the file, such as 'ndots:5' or 'edns0'. */
  readonly options: readonly string[];
}

/** The C library's limits, which the API server and the kubelet enforce on
 *  Pods. */
export const NAMESERVERS_MAX = 3;
export const SEARCHES_MAX = 32;
export const SEARCH_CHARS_MAX = 2_048;

// #region resolv-conf
/** Returns the resolv.conf of a Pod with the default dnsPolicy,
 *  ClusterFirst. */
export function clusterFirst(namespace: string): ResolvConf {
  return {
    nameservers: [CLUSTER_DNS],
    searches: [
      `${namespace}.svc.${CLUSTER_DOMAIN}`,
      `svc.${CLUSTER_DOMAIN}`,
      CLUSTER_DOMAIN,
    ],
    options: ['ndots:5'],
  };
}
// #endregion resolv-conf

export function resolvConfText(
  { nameservers, searches, options }: ResolvConf,
): string {
  const lines = [
    ...searches.length > 0 ? [`search ${searches.join(' ')}`] : [],
    ...nameservers.map((address) => `nameserver ${address}`),
    ...options.length > 0 ? [`options ${options.join(' ')}`] : [],
  ];
  return lines.map((line) => `${line}\n`).join('');
}

export function parseResolvConf(text: string): ResolvConf {
  const lines = text.split('\n').map((line) => line.split(' '));
  const after = (keyword: string): readonly string[] =>
    lines.flatMap(([first, ...rest]) => (first === keyword ? rest : []));
  return {
    nameservers: after('nameserver'), searches: after('search'),
    options: after('options'),
  };
}
