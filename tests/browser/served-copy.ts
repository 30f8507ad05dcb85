// A copy of the built course on a server of its own, which a test can take
// away, and on which it can put another build.
import { cpSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../scripts/serve.mjs';
import { BUILD_MARK } from '../../site/build/build-id-placeholder.ts';
import { finishBuild } from '../../site/build/finish-build.ts';

/** Answers a request in a way of its own, or leaves it and says false. */
export type OwnWay = (
  request: IncomingMessage, response: ServerResponse,
) => boolean;

interface Host {
  /** The path below which it serves the course. */
  readonly base?: string;
  /** A policy that it adds to the course's own. */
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
    // Takes any free port, because the next test of another worker would take
    // that of a copy that has stopped, and answer in its place.
    const { server, url } = await serve({ folder, port: 0, ...host });
    const [answer] = server.listeners('request');
    server.removeAllListeners('request');
    server.on('request', (request, response) => {
      if (!way(request, response)) answer!(request, response);
    });
    return new ServedCopy(url, server, folder);
  }

  /** From now on nobody answers. */
  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  /** Puts another build of the same course in the place of this one: each
   *  file that is named by its content has another name. */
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
