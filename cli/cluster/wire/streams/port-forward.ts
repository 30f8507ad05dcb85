// The two protocols of pods/portforward, which connect clients to a Pod's
// ports.
// Upstream: the kubelet's streaming/portforward.

import { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { Refusal } from '../../http-errors.ts';
import { SpdyConnection } from './spdy.ts';
import { checkedPort } from './tunnel.ts';
import type { Tunnel } from './tunnel.ts';

/** A channel number is one byte, and each port uses two channels. */
const PORTS_MAX = 127;
const WAITING_BYTES_MAX = 1 << 20;

/** Serves kubectl's protocol. Each connection has an error stream and then a
 *  data stream, with the same `requestid`. */
export function forwardBySpdy(tunnel: Tunnel, socket: Duplex): Promise<void> {
  const errors = new Map<string, Duplex>();
  return new SpdyConnection(socket, (stream, headers) => {
    const id = headers.get('requestid') ?? '';
    if (headers.get('streamtype') === 'error') {
      errors.set(id, stream.resume().on('close', () => errors.delete(id)));
      return;
    }
    void tunnel.connect(stream, Number(headers.get('port')))
      .then((error) => errors.get(id)?.end(error));
  }).serve();
}

/** Serves the protocol that client libraries use: one connection per port, with
 *  a data and an error channel that both start with the port number. */
export async function forwardByChannels(
  tunnel: Tunnel,
  socket: WebSocket,
  ports: readonly number[],
): Promise<void> {
  const send = (channel: number, bytes: Buffer, sent?: () => void): void =>
    socket.send(Buffer.concat([Buffer.of(channel), bytes]), () => sent?.());
  const streams = ports.map((_port, index) => new Duplex({
    read: () => {},
    write: (bytes: Buffer, _, done) => send(2 * index, bytes, done),
  }).on('error', () => {}));
  socket.on('message', (message: Buffer) => {
    const stream = streams[message[0]! / 2];
    if (stream?.push(message.subarray(1)) === false
      && stream.readableLength > WAITING_BYTES_MAX) socket.terminate();
  }).on('close', () => streams.forEach((stream) => stream.destroy()));
  await Promise.all(ports.map(async (port, index) => {
    const named = Buffer.alloc(2);
    named.writeUInt16LE(port);
    send(2 * index, named);
    send(2 * index + 1, named);
    const error = await tunnel.connect(streams[index]!, port);
    if (error !== undefined) send(2 * index + 1, Buffer.from(error));
  }));
  socket.close(1_000);
}

/** Parses the `ports` query parameter that client libraries send. */
export function portsOf(
  query: ReadonlyMap<string, readonly string[]>,
): readonly number[] {
  const ports = (query.get('ports') ?? []).flatMap((each) => each.split(','));
  if (ports.length === 0 || ports.length > PORTS_MAX) {
    throw new Refusal(400, 'BadRequest',
      `query parameter "ports" has to name 1 to ${PORTS_MAX} ports`);
  }
  return ports.map((port) => checkedPort(Number(port)));
}
