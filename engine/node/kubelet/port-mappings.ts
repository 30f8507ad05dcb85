// Converts a Pod's hostPorts into the port mappings for its sandbox.
// Upstream: MakePortMappings of pkg/kubelet/container/helpers.go, and
// generatePodSandboxConfig, which also ignores init containers.

import type * as v1 from '../../machinery/api/v1.ts';
import type { PortMapping } from './cri.ts';

/** Returns the Pod's port mappings. A hostNetwork Pod needs none, because it
 *  binds the node's ports directly. */
export function portMappingsOf({ spec }: v1.Pod): readonly PortMapping[] {
  if (spec.hostNetwork === true) return [];
  return spec.containers.flatMap(({ ports = [] }) => ports)
    .flatMap(({ protocol = 'TCP', containerPort, hostPort, hostIP = '' }) =>
      (hostPort ? [{ protocol, containerPort, hostPort, hostIP }] : []));
}
