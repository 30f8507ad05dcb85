// The engine's API server behind real HTTPS on loopback, for tests alone: in
// a slot of the cluster stands nobody, but whoever comes over the network,
// with that slot's identity.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Cluster, Effect, RealmEnd, Turn } from '#cluster';
import type { HttpResponse }
  from '../../engine/machinery/contract/component.ts';
import { LoopbackServer, loopback } from './loopback-server.ts';

/** What one request from outside hears. */
interface Caller {
  readonly isWatch: boolean;
  /** A watch whose head has been sent. */
  readonly isOpen: boolean;
  readonly response: ServerResponse;
}

const CALL_TIMEOUT_MS = 30_000;

/** Stands in a slot: `slots: { 'node-lifecycle-controller': bridge.fill }`. */
export class ApiBridge {
  readonly fill = { realm: (): RealmEnd => this.#realm() };
  /** What was asked, in order: 'GET /api/v1/nodes'. */
  readonly asked: string[] = [];
  /** A test's own answer, instead of the cluster's. */
  answer: ((method: string, path: string) => HttpResponse | undefined)
    | undefined;
  /** What each answer waits for: a server that is slow. */
  delay: (() => Promise<void>) | undefined;
  readonly #slot: string;
  readonly #callers = new Map<number, Caller>();
  #cluster: Cluster | undefined;
  #server: LoopbackServer | undefined;
  #nextId = 1;
  #delayed = 0;
  /** What a replica that is behind still tells, by path. */
  #past: ReadonlyMap<string, object> | undefined;
  /** Older versions are history. */
  #compacted = 0;

  constructor(slot: string) {
    this.#slot = slot;
  }

  /** Returns the server's address. A user needs the client's certificate. */
  async serve(cluster: Cluster): Promise<string> {
    this.#cluster = cluster;
    this.#server = await LoopbackServer.serve(
      (request, response) => void this.#serve(request, response),
      { ca: loopback('ca.crt'), requestCert: true, rejectUnauthorized: false },
    );
    return this.#server.url;
  }

  close(): void {
    this.#server?.close();
  }

  /** How many requests wait for the cluster. */
  get held(): number {
    const waiting = [...this.#callers.values()]
      .filter(({ isOpen }) => !isOpen);
    return waiting.length + this.#delayed;
  }

  /** Breaks every connection, as a server that restarts would. */
  drop(): void {
    this.#server?.drop();
  }

  /** Nobody listens any more, until `comeBack`. */
  async goAway(): Promise<void> {
    await this.#server!.goAway();
  }

  async comeBack(): Promise<void> {
    await this.#server!.comeBack();
  }

  /** From here on the one who answers is behind: who takes any version is
   *  told what there was now, and nobody hears of a later one. */
  lag(): void {
    const cluster = this.#cluster!;
    const metadata = { resourceVersion: String(this.#version) };
    const listOf = (kind: string, resource: string): object =>
      ({ kind, apiVersion: 'v1', metadata, items: cluster.objects(resource) });
    this.#past = new Map([
      ['/api/v1/nodes', listOf('NodeList', 'nodes')],
      ['/api/v1/pods', listOf('PodList', 'pods')],
    ]);
  }

  catchUp(): void {
    this.#past = undefined;
  }

  /** Ends every watch, and forgets all that is not the present. */
  compact(): void {
    this.#compacted = this.#version;
    this.drop();
  }

  get #version(): number {
    const cluster = this.#cluster!;
    const known = ['nodes', 'pods', 'leases.coordination.k8s.io']
      .flatMap((resource) => cluster.objects(resource));
    return Math.max(...known.map(({ metadata }) =>
      Number(metadata.resourceVersion)));
  }

  /** What one says who is behind, or who has forgotten. */
  #ownAnswer(path: string): HttpResponse | undefined {
    const url = new URL(path, 'https://server');
    const asked = url.searchParams.get('resourceVersion');
    const isWatch = url.searchParams.get('watch') === 'true';
    const past = this.#past?.get(url.pathname);
    if (past !== undefined && isWatch) return TOO_LARGE;
    if (past !== undefined && asked === '0') {
      return { code: 200, headers: JSON_TYPE, body: past };
    }
    return isWatch && Number(asked) < this.#compacted ? EXPIRED : undefined;
  }

  async #serve(
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { method = 'GET', url: path = '/', headers } = request;
    const body = await text(request);
    this.asked.push(`${method} ${path}`);
    if (this.delay !== undefined) {
      this.#delayed += 1;
      await this.delay();
      this.#delayed -= 1;
    }
    const own = this.answer?.(method, path) ?? this.#ownAnswer(path);
    if (own !== undefined) return writeAnswer(response, own);
    const http = {
      method, path,
      headers: {
        accept: headers.accept ?? '',
        'content-type': headers['content-type'] ?? '',
      },
      ...body === '' ? {} : { body },
    };
    const isWatch = /[?&]watch=(true|1)/.test(path);
    const id = this.#nextId;
    this.#nextId += 1;
    this.#callers.set(id, { response, isWatch, isOpen: false });
    this.#tell({
      kind: 'call', id, to: 'api', request: { http }, stream: isWatch,
      timeoutMs: CALL_TIMEOUT_MS,
    });
    response.on('close', () => {
      if (!this.#callers.delete(id) || !isWatch) return;
      this.#tell({ kind: 'close', id });
    });
  }

  /** An effect comes out of the slot's realm in a turn of its own. */
  #tell(effect: Effect): void {
    void this.#cluster!.kernel.ask(this.#slot, effect, () => {});
  }

  #realm(): RealmEnd {
    return {
      turn: ({ input }: Turn): readonly Effect[] => {
        if (input.kind === 'serve') {
          const { id, request } = input;
          return [request as Effect, { kind: 'answer', id, value: null }];
        }
        if ('id' in input) this.#hear(input.id, input);
        return [];
      },
      kill: () => {},
    };
  }

  #hear(id: number, input: Turn['input']): void {
    const caller = this.#callers.get(id);
    if (caller === undefined) return;
    const { response, isWatch } = caller;
    switch (input.kind) {
      case 'reply': {
        const answer = input.value as HttpResponse;
        if (isWatch && answer.code < 300) {
          response.writeHead(answer.code, { ...answer.headers });
          response.flushHeaders();
          this.#callers.set(id, { ...caller, isOpen: true });
          return;
        }
        this.#callers.delete(id);
        return writeAnswer(response, answer);
      }
      case 'push': {
        for (const item of input.items) {
          response.write(`${JSON.stringify(item)}\n`);
        }
        return;
      }
      case 'closed': {
        this.#callers.delete(id);
        response.end();
        return;
      }
      case 'refusal': {
        this.#callers.delete(id);
        response.destroy();
        return;
      }
      default: return undefined;
    }
  }
}

const JSON_TYPE = { 'content-type': 'application/json' };

function refusal(code: number, status: object): HttpResponse {
  const body = {
    kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code,
    ...status,
  };
  return { code, headers: JSON_TYPE, body };
}

const TOO_LARGE = refusal(504, {
  reason: 'Timeout', message: 'Timeout: Too large resource version: 9, '
    + 'current: 7',
  details: {
    causes: [{
      reason: 'ResourceVersionTooLarge',
      message: 'Too large resource version',
    }],
  },
});
const EXPIRED = refusal(410, {
  reason: 'Expired', message: 'too old resource version: 7 (9)',
});

function writeAnswer(response: ServerResponse, answer: HttpResponse): void {
  const { code, headers, body } = answer;
  response.writeHead(code, { ...headers });
  response.end(typeof body === 'string' ? body : JSON.stringify(body));
}
