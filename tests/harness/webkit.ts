// Drives a page in WebKit, Safari's engine, over the WebDriver protocol,
// because Playwright cannot drive Debian's WebKit. The browser needs a display,
// so it runs under Xvfb.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';

const DRIVER_POLL_MS = 100;
const DRIVER_POLLS_MAX = 300;
const SCRIPT_MS_MAX = 240_000;

export class WebKitPage {
  readonly #session: string;
  readonly #processes: readonly ChildProcess[];

  private constructor(session: string, processes: readonly ChildProcess[]) {
    this.#session = session;
    this.#processes = processes;
  }

  /** Starts a browser with one page. `driver` is WebKitWebDriver's path. */
  static async open(driver: string): Promise<WebKitPage> {
    const screen = spawn('Xvfb', ['-displayfd', '3', '-nolisten', 'tcp'], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    const [display] = await once(screen.stdio[3] as Readable, 'data');
    const port = await freePort();
    const service = spawn(driver, [`--port=${port}`], {
      stdio: 'ignore',
      env: { ...process.env, DISPLAY: `:${String(display).trim()}` },
    });
    const url = `http://127.0.0.1:${port}`;
    await answering(`${url}/status`);
    const { sessionId } = await ask<{ sessionId: string }>(
      'POST', `${url}/session`, { capabilities: {} },
    );
    const session = `${url}/session/${sessionId}`;
    await ask('POST', `${session}/timeouts`, { script: SCRIPT_MS_MAX });
    return new WebKitPage(session, [service, screen]);
  }

  async goto(url: string): Promise<void> {
    await ask('POST', `${this.#session}/url`, { url });
  }

  /** Calls an async global function in the page and returns its string
   *  result. */
  async call(name: string, argument: object): Promise<string> {
    const script = `
      const [name, argument, done] = arguments;
      const call = () => globalThis[name](argument).then(
        (value) => done({ value }),
        (error) => done({ error: String(error) }));
      // On a busy machine the page's scripts come late.
      const begin = () => (name in globalThis ? call() : setTimeout(begin, 50));
      begin();`;
    const answer = await ask<{ value: string; error?: string }>(
      'POST', `${this.#session}/execute/async`,
      { script, args: [name, argument] },
    );
    if (answer.error !== undefined) throw new Error(answer.error);
    return answer.value;
  }

  /** Stops the browser, its driver and Xvfb. */
  async close(): Promise<void> {
    try {
      await ask('DELETE', this.#session);
    } finally {
      for (const child of this.#processes) child.kill();
    }
  }
}

async function ask<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method, ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  const { value } = await response.json() as { value: T };
  if (!response.ok) throw new Error(`${url}: ${JSON.stringify(value)}`);
  return value;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

/** Polls `url` until the newly started WebDriver server responds. */
async function answering(url: string): Promise<void> {
  for (let polls = 0; ; polls += 1) {
    try {
      await fetch(url);
      return;
    } catch (error) {
      if (polls === DRIVER_POLLS_MAX) throw error;
      await setTimeout(DRIVER_POLL_MS);
    }
  }
}
