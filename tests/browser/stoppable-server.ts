// Serves a copy of the built course from its own server, which a test can stop
// or redeploy.
import { cpSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../scripts/serve.mjs';
import { BUILD_MARK } from '../../site/build/build-id-placeholder.ts';
import { finishBuild } from '../../site/build/finish-build.ts';

/** A request hook that imitates a web host's quirks. Returns true if it has
 *  responded, or false to let the static file server respond. */
export type OwnWay = (
  request: IncomingMessage, response: ServerResponse,
) => boolean;

interface Host {
  /** The base path under which the course is served. */
  readonly base?: string;
  /** A Content Security Policy that the web host adds to the course's own. */
  readonly csp?: string;
  readonly way?: OwnWay;
}

const TEXT = /\.(html|js|css|json)$/;

export class ServedCopy {
  readonly url: string;
  readonly #server: Server;
  readonly #folder: string;

  private constructor(url: string, server: Server, folder: string) {
    this.url = url;
    this.#server = server;
    this.#folder = folder;
  }

  static async of(
    built: string, { way = () => false, ...host }: Host = {},
  ): Promise<ServedCopy> {
    const folder = mkdtempSync(join(tmpdir(), 'clusterwright-copy-'));
    cpSync(built, folder, { recursive: true });
    // Use an ephemeral port. With a fixed range, another worker's test could
    // take over the port of a stopped copy and answer its requests.
    const { server, url } = await serve({ folder, port: 0, ...host });
    const [answer] = server.listeners('request');
    server.removeAllListeners('request');
    server.on('request', (request, response) => {
      if (!way(request, response)) answer!(request, response);
    });
    return new ServedCopy(url, server, folder);
  }

  /** Stops the server and closes all connections, to simulate being offline. */
  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  /** Simulates a new deployment of the same course by renaming every
   *  content-hashed file. */
  deployNext(): void {
    const hashed = join(this.#folder, '_astro');
    const names = readdirSync(hashed);
    const page = readFileSync(join(this.#folder, 'index.html'), 'utf8');
    const [, id = ''] = /data-build="(\w+)"/.exec(page)!;
    const files = readdirSync(this.#folder, { recursive: true })
      .map((path) => join(this.#folder, String(path)))
      .filter((path) => TEXT.test(path));
    const anyName = new RegExp(names.join('|'), 'g');
    for (const path of files) {
      const text = readFileSync(path, 'utf8');
      writeFileSync(path, text.replaceAll(id, BUILD_MARK)
        .replace(anyName, 'next-$&'));
    }
    for (const name of names) {
      renameSync(join(hashed, name), join(hashed, `next-${name}`));
    }
    finishBuild(this.#folder);
  }

  async remove(): Promise<void> {
    if (this.#server.listening) await this.stop();
    rmSync(this.#folder, { recursive: true });
  }
}
