// Network access for the terminal's programs. They can reach local ports, where
// kubectl port-forward listens, and the cluster's external addresses: node IPs,
// load balancer IPs and external IPs.
// Upstream: the network of the user's workstation. Here, the only host names
// that resolve are those of cloud load balancers.

import type { Process } from '../kernel/process.ts';
import type { LocalPorts } from '../kubectl/local-ports.ts';
import { isApiError } from '../machinery/api/errors.ts';
import type { ServerContext } from '../machinery/contract/component.ts';
import { isAddress, isInRange } from '../machinery/packets/address-range.ts';
import { BRIDGE_CIDR, isPodAddress } from '../machinery/packets/addresses.ts';
import type { Delivery, Packet, PacketMessage }
  from '../machinery/packets/packet.ts';
import { LOOPBACK } from '../world/programs/network/connect.ts';
import type { ConnectResult, ReachRequest }
  from '../world/programs/network/connect.ts';
import { FRONT } from '../world/traffic/index.ts';
import type { EntryResult } from '../world/traffic/load-balancer.ts';

/** The terminal's IP address, from a range that is reserved for
 *  documentation. */
const OWN_IP = '192.0.2.1';
/** kubeadm's default Service CIDR, which contains the simulator's default
 *  range. */
const SERVICE_CIDR = '10.96.0.0/12';
const SILENCE: Delivery = { outcome: 'timeout', hops: [] };

export function* reachFromTerminal(
  ctx: ServerContext,
  ports: LocalPorts,
  { host, ...request }: ReachRequest & Pick<Packet, 'luck'>,
): Process<ConnectResult> {
  const { clock } = ctx;
  const isOwn = LOOPBACK.test(host);
  const ip = isOwn ? '127.0.0.1' : host;
  const packet = { ...request, ip, source: isOwn ? ip : OWN_IP };
  const end = clock.now() + packet.timeoutMs;
  const delivery = yield* isOwn ? ports.connect(packet) : send(ctx, packet);
  if (delivery === undefined) {
    return { outcome: 'unknown', address: '', hops: [] };
  }
  if (delivery.outcome === 'timeout' && end > clock.now()) {
    yield* clock.sleep(end - clock.now(), { idle: true });
  }
  return { ...delivery, address: ip };
}

/** Sends a packet to the cluster. Returns undefined if the destination host
 *  name does not resolve. */
function* send(
  { network }: ServerContext,
  packet: Packet,
): Process<Delivery | undefined> {
  const { ip, port, source, timeoutMs } = packet;
  const isInside = isAddress(ip) && (isPodAddress(ip)
    || [SERVICE_CIDR, BRIDGE_CIDR].some((cidr) => isInRange(cidr, ip)));
  if (isInside) return SILENCE;
  const door = (yield* network.call(FRONT, {
    traffic: 'terminal', host: ip, port, source, knowsNoIngress: true,
  })) as EntryResult;
  if (door === 'no address') return undefined;
  if (typeof door === 'string') return SILENCE;
  const message: PacketMessage = {
    packet: { ...packet, ip: door.host, port: door.port },
  };
  try {
    return (yield* network.call(`shim/${door.node}`, message, { timeoutMs })) as
      Delivery;
  } catch (error) {
    if (!isApiError(error)) throw error;
    return SILENCE;
  }
}
