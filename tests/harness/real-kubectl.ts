// Real programs as clients of a server that a test has started. Each gets that
// server's kubeconfig and a home of its own, and ends with the test.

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

/** Options of a test that needs a real kubectl. */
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
    // Commands may end without reading their input.
    child.stdin.on('error', () => {});
    this.ended = once(child, 'close')
      .then(([code]) => ({ ...this.#printed, code: code as number }));
  }

  /** Waits until the output matches; fails if the command ends before. */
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
  /** Folder in which commands run. */
  readonly folder = mkdtempSync(join(tmpdir(), 'kubectl-'));
  /** Variables that commands get besides PATH and HOME. */
  env: Readonly<Record<string, string>> = {};
  readonly #running: Running[] = [];

  private constructor(server: RunningServer) {
    this.server = server;
  }

  /** Starts a server for the test, ten times as fast as the clock. */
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

  /** Starts a line without the word kubectl, and leaves its input open. */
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

  /** Gives the output of a line that has to succeed without a complaint. */
  async says(line: string, stdin = ''): Promise<string> {
    const { stdout, stderr, code } = await this.run(line, stdin);
    assert.deepEqual({ line, stderr, code }, { line, stderr: '', code: 0 });
    return stdout.trimEnd();
  }

  /** Forwards any free port, and gives its address. */
  async forward(to: string, port: number): Promise<string> {
    const [address] = await this
      .start(`port-forward --address 127.0.0.1 ${to} :${port}`)
      .prints(/127\.0\.0\.1:\d+(?= )/);
    return `http://${address}`;
  }
}
