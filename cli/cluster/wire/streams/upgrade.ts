// Upgrades an exec, attach or portforward request to its streaming protocol.
// kubectl tries WebSocket first and then SPDY. If both fail, it shows the SPDY
// error.
// Upstream: pkg/registry/core/pod/rest/subresources.go.

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, WebSocketServer } from 'ws';
import type { WebSocket } from 'ws';
import { parseUrl, requestInfo } from '../../../../engine/entry/api-client.ts';
import type { Sender } from '../../access/authenticated-client.ts';
import { refuseUpgrade } from '../../http/write-response.ts';
import { Refusal } from '../../http-errors.ts';
import { spdyChannels, webSocketChannels } from './channels.ts';
import { podAsker, SERVER } from './pod-subresources.ts';
import type { AskPod } from './pod-subresources.ts';
import { forwardByChannels, forwardBySpdy, portsOf } from './port-forward.ts';
import { commandOptionsOf, RemoteCommand } from './remote-command.ts';
import type { CommandOptions } from './remote-command.ts';
import { Tunnel } from './tunnel.ts';

const [V4, V5] = ['v4.channel.k8s.io', 'v5.channel.k8s.io'];
const FORWARD = 'portforward.k8s.io';
const SPDY = 'SPDY/3.1';
const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;

/** A connection that has requested a protocol upgrade. */
interface Asking {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  readonly isWebSocket: boolean;
}

/** Upgrades and serves a connection. Can only reject before the upgrade. */
export async function serveStreams(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  sender: Sender,
): Promise<void> {
  const { path, query } = parseUrl(request.url!);
  const about = requestInfo('POST', { path, query: new Map() });
  const { resource, subresource = '' } = about ?? {};
  if (about === undefined || resource !== 'pods'
    || !['attach', 'exec', 'portforward'].includes(subresource)) {
    throw new Refusal(404, 'NotFound',
      'the server could not find the requested resource');
  }
  // Authorize the stream by sending a plain POST to the simulated API server,
  // because streams need the `create` verb. RBAC is checked first, so a 400 (no
  // upgrade) or a 404 (attach) means that the client is allowed.
  const answer = await sender.http({ method: 'POST', path });
  if (![400, 404].includes(answer.code)) return refuseUpgrade(socket, answer);
  const wanted = request.headers.upgrade?.toUpperCase();
  if (wanted !== 'WEBSOCKET' && wanted !== SPDY) {
    throw new Refusal(400, 'BadRequest', 'Upgrade request required');
  }
  if (head.length > 0) socket.unshift(head);
  const asking = { request, socket, isWebSocket: wanted !== SPDY };
  const ask = podAsker(sender.as(SERVER), about);
  await (subresource === 'portforward' ? forward(asking, ask, query)
    : command(asking, ask, commandOptionsOf(subresource === 'attach', query)));
}

async function command(
  asking: Asking,
  ask: AskPod,
  options: CommandOptions,
): Promise<void> {
  const protocol = agreed(asking, asking.isWebSocket ? [V5, V4] : [V4]);
  const remote = new RemoteCommand(ask, options);
  try {
    await remote.prepare();
    const socket = asking.isWebSocket
      ? toWebSocket(asking, protocol) : undefined;
    const channels = asking.isWebSocket
      ? socket && webSocketChannels(socket, options)
      : await spdyChannels(toSpdy(asking, protocol), options);
    if (channels !== undefined) await remote.serve(channels);
  } finally {
    remote.close();
  }
}

async function forward(
  asking: Asking,
  ask: AskPod,
  query: ReadonlyMap<string, readonly string[]>,
): Promise<void> {
  const protocol = agreed(asking,
    asking.isWebSocket ? [`${SPDY}+${FORWARD}`, V4] : [FORWARD]);
  const ports = protocol === V4 ? portsOf(query) : undefined;
  const tunnel = await Tunnel.open(ask);
  if (!asking.isWebSocket) {
    return forwardBySpdy(tunnel, toSpdy(asking, protocol));
  }
  const socket = toWebSocket(asking, protocol);
  if (socket === undefined) return;
  if (ports !== undefined) return forwardByChannels(tunnel, socket, ports);
  await forwardBySpdy(tunnel, createWebSocketStream(socket));
}

/** Chooses the first of the server's protocols that the client offers. */
function agreed(
  { request: { headers }, isWebSocket }: Asking,
  spoken: readonly string[],
): string {
  const offered = String(headers[isWebSocket
    ? 'sec-websocket-protocol' : 'x-stream-protocol-version'] ?? '')
    .split(/ *, */);
  const found = spoken.find((each) => offered.includes(each));
  if (found !== undefined) return found;
  throw new Refusal(400, 'BadRequest', 'unable to upgrade: unable to negotiate '
    + `protocol: client supports [${offered.join(' ')}], server accepts [${
      spoken.join(' ')}]`);
}

/** Completes the WebSocket handshake. Returns undefined if it is invalid, in
 *  which case the library has already responded. */
function toWebSocket(
  { request, socket }: Asking,
  protocol: string,
): WebSocket | undefined {
  // kubectl's subprotocol for tunneled SPDY contains a slash, which the library
  // rejects. So hide the request header and set the response header here.
  delete request.headers['sec-websocket-protocol'];
  let opened: WebSocket | undefined;
  new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX })
    .on('headers', (lines) => lines.push(`Sec-WebSocket-Protocol: ${protocol}`))
    .handleUpgrade(request, socket, Buffer.of(), (made) => { opened = made; });
  return opened?.on('error', () => socket.destroy());
}

function toSpdy({ socket }: Asking, protocol: string): Duplex {
  socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\n'
    + `Upgrade: ${SPDY}\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`);
  return socket;
}
