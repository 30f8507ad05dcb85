// Generates a container's /etc/hosts file.
// Upstream: managedHostsFileContent of pkg/kubelet/kubelet_pods.go.

import type * as v1 from '../api/v1.ts';

const START = `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
`;

/** `names` holds the Pod's own host names, separated by tabs. */
export function hostsFile(
  ip: string,
  names: string,
  aliases: readonly v1.HostAlias[] = [],
): string {
  const own = `${START}${ip}\t${names}\n`;
  if (aliases.length === 0) return own;
  const lines = aliases.map(({ ip: address, hostnames = [] }) =>
    `${[address, ...hostnames].join('\t')}\n`);
  return `${own}\n# Entries added by HostAliases.\n${lines.join('')}`;
}
