// Implements hostPort, which forwards a port on the node to one of its Pods.
// Upstream: containernetworking/plugins, plugins/meta/portmap. Unlike upstream,
// a mapping is active only while one of the Pod's containers runs, not for the
// sandbox's lifetime. While no container runs, the node refuses connections, as
// the Pod would.

import type { Packet } from '../../../machinery/packets/packet.ts';
import type { Container } from '../container.ts';

/** Redirects a packet for the node's IP to the Pod with the matching hostPort.
 *  Returns undefined if there is none. */
export function toHostPort(
  containers: Iterable<Container>,
  packet: Packet,
): Packet | undefined {
  const { ip, port, protocol = 'TCP' } = packet;
  for (const { spec, isRunning } of containers) {
    const found = spec.portMappings?.find((each) => each.hostPort === port
      && each.protocol === protocol
      && ['', '0.0.0.0', ip].includes(each.hostIP));
    if (found !== undefined && isRunning) {
      return { ...packet, ip: spec.podIP, port: found.containerPort };
    }
  }
  return undefined;
}
