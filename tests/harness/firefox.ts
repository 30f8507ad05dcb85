// Drives a page in the system's Firefox by speaking WebDriver BiDi directly.
// Playwright's BiDi client needs commands that Firefox ESR does not have yet.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

interface Reply {
  readonly id?: number;
  readonly type: 'success' | 'error' | 'event';
  readonly result?: never;
  readonly message?: string;
}

interface Evaluated {
  readonly type: 'success' | 'exception';
  readonly result: { readonly value: string };
  readonly exceptionDetails: { readonly text: string };
}

export class FirefoxPage {
  readonly #process: ChildProcess;
  readonly #profile: string;
  readonly #socket: WebSocket;
  readonly #awaited = new Map<number, (reply: Reply) => void>();
  #context = '';
  #asked = 0;

  private constructor(
    process: ChildProcess, profile: string, socket: WebSocket,
  ) {
    this.#process = process;
    this.#profile = profile;
    this.#socket = socket;
    socket.addEventListener('message', ({ data }) => {
      const reply = JSON.parse(String(data)) as Reply;
      if (reply.id === undefined) return;
      this.#awaited.get(reply.id)?.(reply);
      this.#awaited.delete(reply.id);
    });
  }

  /** Starts a browser with one page. `program` is Firefox's path. */
  static async open(program: string): Promise<FirefoxPage> {
    const profile = mkdtempSync(join(tmpdir(), 'clusterwright-firefox-'));
    const browser = spawn(program, [
      '--headless', '--no-remote', '--profile', profile,
      '--remote-debugging-port', '0',
    ], { stdio: ['ignore', 'ignore', 'pipe'] });
    const socket = new WebSocket(`${await addressOf(browser)}/session`);
    await once(socket, 'open');
    const page = new FirefoxPage(browser, profile, socket);
    await page.#ask('session.new', { capabilities: {} });
    const { contexts: [first] } = await page.#ask<{
      contexts: readonly { context: string }[];
    }>('browsingContext.getTree', {});
    page.#context = first!.context;
    return page;
  }

  async goto(url: string): Promise<void> {
    const context = this.#context;
    await this.#ask('browsingContext.navigate', {
      context, url, wait: 'complete',
    });
  }

  /** Calls an async global function in the page and returns its string
   *  result. */
  async call(name: string, argument: object): Promise<string> {
    const answer = await this.#ask<Evaluated>('script.callFunction', {
      functionDeclaration: `(text) => ${name}(JSON.parse(text))`,
      arguments: [{ type: 'string', value: JSON.stringify(argument) }],
      target: { context: this.#context },
      awaitPromise: true,
    });
    if (answer.type === 'success') return answer.result.value;
    throw new Error(answer.exceptionDetails.text);
  }

  async close(): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.kill();
    await ended;
    rmSync(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  async #ask<T>(method: string, params: object): Promise<T> {
    const id = this.#asked += 1;
    const reply = await new Promise<Reply>((resolve) => {
      this.#awaited.set(id, resolve);
      this.#socket.send(JSON.stringify({ id, method, params }));
    });
    if (reply.type === 'success') return reply.result as T;
    throw new Error(`${method}: ${reply.message}`);
  }
}

/** Reads the WebSocket URL that Firefox prints after picking a free port. */
async function addressOf({ stderr }: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: stderr! })) {
    const [address] = /ws:\/\/\S+/.exec(line) ?? [];
    if (address === undefined) continue;
    // Keep draining stderr, because a full pipe would block Firefox.
    stderr!.resume();
    return address;
  }
  throw new Error('Firefox ended before it listened');
}
