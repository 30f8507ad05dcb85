// Carries the exec and attach streams over WebSocket or SPDY. Each WebSocket
// message starts with its channel number. With SPDY, the client opens one
// stream per channel and names it in a header.
// Upstream: k8s.io/streaming/pkg/httpstream.

import { PassThrough } from 'node:stream';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import type { Channels, CommandOptions } from './remote-command.ts';
import { SpdyConnection } from './spdy.ts';

const NUMBERS = { stdin: 0, stdout: 1, stderr: 2, error: 3 } as const;
/** The channel on which a v5 client reports that it closed another channel. */
const CLOSE = 255;
/** The most output to buffer for a client. Simulated programs have no
 *  backpressure, so a client that falls this far behind is disconnected. */
const WAITING_BYTES_MAX = 256 * 1024 * 1024;
/** How long a client has to open its streams, and to disconnect at the end. */
const PATIENCE_MS = 30_000;

export function webSocketChannels(
  socket: WebSocket,
  { stdout, stderr }: CommandOptions,
): Channels {
  const stdin = new PassThrough();
  const send = (channel: number, bytes: Buffer): void => {
    if (socket.bufferedAmount > WAITING_BYTES_MAX) return socket.terminate();
    socket.send(Buffer.concat([Buffer.of(channel), bytes]));
  };
  socket.on('message', (message: Buffer) => {
    if (!stdin.writable) return;
    if (message[0] === NUMBERS.stdin) stdin.write(message.subarray(1));
    if (message[0] === CLOSE && message[1] === NUMBERS.stdin) stdin.end();
  });
  // An empty message tells the client that the channels are ready.
  send(NUMBERS[stdout ? 'stdout' : stderr ? 'stderr' : 'error'], Buffer.of());
  return {
    stdin,
    write: (stream, bytes) => send(NUMBERS[stream], bytes),
    end(status) {
      send(NUMBERS.error, Buffer.from(JSON.stringify(status)));
      socket.close(1_000);
    },
    closed: new Promise((resolve) => socket.on('close', resolve)),
  };
}

/** Resolves once the client has opened all the streams it requested, or with
 *  undefined if it disconnects first. */
export async function spdyChannels(
  socket: Duplex,
  options: CommandOptions,
): Promise<Channels | undefined> {
  const asked = (['stdin', 'stdout', 'stderr'] as const)
    .filter((name) => options[name]);
  const names = ['error', ...asked, ...options.tty ? ['resize'] : []];
  const streams = new Map<string, Duplex>();
  const giveUp = () => setTimeout(() => socket.destroy(), PATIENCE_MS).unref();
  const timer = giveUp();
  let closed!: Promise<void>;
  await new Promise<void>((resolve) => {
    closed = new SpdyConnection(socket, (stream, headers) => {
      const name = headers.get('streamtype') ?? '';
      streams.set(name, name === 'stdin' ? stream : stream.resume());
      if (names.every((each) => streams.has(each))) resolve();
    }).serve().then(resolve);
  });
  clearTimeout(timer);
  if (socket.destroyed) return undefined;
  return {
    stdin: streams.get('stdin') ?? new PassThrough(),
    write(name, bytes) {
      const stream = streams.get(name);
      if (stream?.write(bytes) === false
        && stream.writableLength > WAITING_BYTES_MAX) socket.destroy();
    },
    end(status) {
      streams.get('error')!.write(JSON.stringify(status));
      for (const stream of streams.values()) stream.end();
      giveUp();
    },
    closed,
  };
}
