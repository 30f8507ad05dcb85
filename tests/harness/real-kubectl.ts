// Runs a real kubectl against a server that the test starts. Each kubectl
// process gets that server's kubeconfig and a temporary HOME, and is killed
// when the test ends.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TestContext } from 'node:test';
import { startServer } from '../../cli/cluster/server.ts';
import type { RunningServer, ServerOptions } from '../../cli/cluster/server.ts';
import type { KubectlResult } from '../../engine/index.ts';
import { ensureKubectl } from '../../scripts/ensure-kubectl.mjs';

const { path: KUBECTL = '', sentence } = await ensureKubectl();

/** Test options that skip the test if no real kubectl is available. */
export const WITH_KUBECTL = { skip: sentence ?? false };

/** Splits a line at spaces that are not within single quotes. */
export function wordsOf(line: string): string[] {
  return (line.match(/(?:'[^']*'|\S)+/g) ?? [])
    .map((word) => word.replaceAll("'", ''));
}

export class Running {
  readonly ended: Promise<KubectlResult>;
  readonly child: ChildProcessWithoutNullStreams;
  readonly #printed = { stdout: '', stderr: '' };

  constructor(child: ChildProcessWithoutNullStreams) {
    this.child = child;
    for (const name of ['stdout', 'stderr'] as const) {
      child[name].setEncoding('utf8')
        .on('data', (text: string) => { this.#printed[name] += text; });
    }
    // Ignore write errors, because a command may exit without reading its
    // stdin.
    child.stdin.on('error', () => {});
    this.ended = once(child, 'close')
      .then(([code]) => ({ ...this.#printed, code: code as number }));
  }

  /** Waits until stdout matches `pattern`. Fails if the command exits first. */
  async prints(pattern: RegExp): Promise<RegExpExecArray> {
    for (let isOver = false; ;) {
      const found = pattern.exec(this.#printed.stdout);
      if (found !== null) return found;
      assert.ok(!isOver, `no ${pattern} in ${JSON.stringify(this.#printed)}`);
      isOver = await Promise.race([this.ended.then(() => true),
        once(this.child.stdout, 'data').then(() => false)]);
    }
  }
}

export class RealKubectl {
  readonly server: RunningServer;
  /** The temporary working directory and HOME of each kubectl process. */
  readonly folder = mkdtempSync(join(tmpdir(), 'kubectl-'));
  /** Environment variables for each kubectl process, in addition to PATH and
   *  HOME. */
  env: Readonly<Record<string, string>> = {};
  readonly #running: Running[] = [];

  private constructor(server: RunningServer) {
    this.server = server;
  }

  /** Starts a server for the test, running at ten times real time by
   *  default. */
  static async serve(
    t: TestContext,
    options: ServerOptions = {},
  ): Promise<RealKubectl> {
    const server = await startServer({ speed: 10, ...options });
    const kubectl = new RealKubectl(server);
    t.after(async () => {
      for (const { child } of kubectl.#running) child.kill('SIGKILL');
      await Promise.all(kubectl.#running.map(({ ended }) => ended));
      await server.stop();
      rmSync(kubectl.folder, { recursive: true });
    });
    return kubectl;
  }

  write(name: string, content: string | Buffer): void {
    mkdirSync(dirname(join(this.folder, name)), { recursive: true });
    writeFileSync(join(this.folder, name), content);
  }

  /** Starts kubectl with the arguments in `line`, and leaves its stdin open. */
  start(line: string): Running {
    const { folder, server } = this;
    const env = { PATH: process.env['PATH'], HOME: folder, ...this.env };
    const running = new Running(spawn(KUBECTL,
      ['--kubeconfig', server.kubeconfig, ...wordsOf(line)],
      { cwd: folder, env }));
    this.#running.push(running);
    return running;
  }

  run(line: string, stdin = ''): Promise<KubectlResult> {
    const { child, ended } = this.start(line);
    child.stdin.end(stdin);
    return ended;
  }

  /** Runs a command that must succeed with an empty stderr, and returns its
   *  stdout. */
  async says(line: string, stdin = ''): Promise<string> {
    const { stdout, stderr, code } = await this.run(line, stdin);
    assert.deepEqual({ line, stderr, code }, { line, stderr: '', code: 0 });
    return stdout.trimEnd();
  }

  /** Forwards a free local port to `port` of the target, and returns the local
   *  URL. */
  async forward(to: string, port: number): Promise<string> {
    const [address] = await this
      .start(`port-forward --address 127.0.0.1 ${to} :${port}`)
      .prints(/127\.0\.0\.1:\d+(?= )/);
    return `http://${address}`;
  }
}
