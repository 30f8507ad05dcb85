// A loopback server that records each request and its credentials, plus HTTP
// and SOCKS proxies that forward only to that server.

import { createServer as createHttpServer } from 'node:http';
import type {
  IncomingMessage, RequestListener, ServerResponse,
} from 'node:http';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { LoopbackServer, loopback } from './loopback-server.ts';

/** A recorded request, without the headers that every client sends. */
export interface Heard {
  /** The request path, without the query string. */
  readonly path: string;
  /** The common name of the client certificate, if one was presented. */
  readonly peer?: string;
  /** The 'authorization' and 'impersonate-…' headers, decoded as UTF-8. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

export class Witness {
  readonly heard: Heard[] = [];
  /** The tunnels requested from the proxies, such as 'http
   *  kube.localhost:443'. */
  readonly tunnels: string[] = [];
  /** Chooses the response's status code. The default is 200. */
  code: (heard: Heard) => number = () => 200;
  readonly #closers: (() => void)[] = [];
  readonly #sockets = new Set<Duplex>();
  #secure!: LoopbackServer;
  #plain!: LoopbackServer;

  static async start(): Promise<Witness> {
    const witness = new Witness();
    const listener: RequestListener = (request, response) =>
      void witness.#answer(request, response);
    witness.#secure = await LoopbackServer.serve(listener, {
      ca: loopback('ca.crt'), requestCert: true, rejectUnauthorized: false,
    });
    witness.#plain = await LoopbackServer.servePlain(listener);
    return witness;
  }

  /** The HTTPS server's URL, such as 'https://127.0.0.1:34567'. */
  get url(): string {
    return this.#secure.url;
  }

  get plainUrl(): string {
    return this.#plain.url.replace('https:', 'http:');
  }

  /** Starts an HTTP proxy and returns its URL. */
  async httpProxy(): Promise<string> {
    const server = createHttpServer();
    server.on('connect', ({ url }: IncomingMessage, socket: Duplex) => {
      this.tunnels.push(`http ${url}`);
      this.#lead(socket, () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
    });
    return `http://127.0.0.1:${await this.#listen(server)}`;
  }

  /** Starts a SOCKS5 proxy without authentication and returns its URL. */
  async socksProxy(): Promise<string> {
    const server = createServer((socket) => {
      socket.once('data', () => {
        socket.once('data', (request) => {
          this.tunnels.push(`socks ${askedOfSocks(request)}`);
          this.#lead(socket, () =>
            socket.write(Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0)));
        });
        socket.write(Uint8Array.of(5, 0));
      });
    });
    return `socks5://127.0.0.1:${await this.#listen(server)}`;
  }

  close(): void {
    this.#secure.close();
    this.#plain.close();
    for (const close of this.#closers) close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #answer(
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const body = await text(request);
    const heard = { ...heardOf(request), ...body === '' ? {} : { body } };
    this.heard.push(heard);
    response.writeHead(this.code(heard), { 'content-type': 'application/json' })
      .end('{"major":"1","minor":"36","gitVersion":"v1.36.2"}');
  }

  async #listen(server: Server): Promise<number> {
    server.on('connection', (socket: Socket) => this.#sockets.add(socket));
    this.#closers.push(() => server.close());
    await new Promise<void>((resolve) => {
      server.listen(0, '127.0.0.1', resolve);
    });
    return (server.address() as AddressInfo).port;
  }

  /** Connects a tunnel to this server, whichever host the client asked for. */
  #lead(from: Duplex, answer: () => void): void {
    const to = connect(Number(new URL(this.url).port), '127.0.0.1', () => {
      answer();
      from.pipe(to).pipe(from);
    });
    this.#sockets.add(to);
    from.on('error', () => to.destroy());
    to.on('error', () => from.destroy());
  }
}

function heardOf({ url = '', headers, socket }: IncomingMessage): Heard {
  const peer = (socket as Partial<TLSSocket>).getPeerCertificate?.()
    .subject?.CN;
  const known = Object.entries(headers)
    .filter(([name]) => /^(authorization|impersonate-)/.test(name))
    .map(([name, value]) => [decodeURIComponent(name),
      Buffer.from(String(value), 'latin1').toString()])
    .sort(([one = ''], [other = '']) => (one < other ? -1 : 1));
  return {
    path: url.replace(/\?.*/, ''),
    ...peer === undefined ? {} : { peer: String(peer) },
    headers: Object.fromEntries(known) as Record<string, string>,
  };
}

/** Parses the target of a SOCKS connect request (a name or an IPv4 address),
 *  such as 'kube.localhost:443'. */
function askedOfSocks(request: Buffer): string {
  const isName = request[3] === 3;
  const end = isName ? 5 + request[4]! : 8;
  const host = isName
    ? request.subarray(5, end).toString() : request.subarray(4, 8).join('.');
  return `${host}:${request.readUInt16BE(end)}`;
}
