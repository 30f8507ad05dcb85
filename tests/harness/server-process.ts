// Runs `clusterwright cluster` as a child process, for tests and benchmarks.

import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { Target } from './https-client.ts';

export const BIN =
  fileURLToPath(new URL('../../cli/bin.mjs', import.meta.url));

export interface ServedProcess extends Target {
  readonly kubeconfig: string;
  readonly child: ChildProcess;
  /** Returns all output so far, from both stdout and stderr. */
  printed(): string;
  /** Sends a signal, and resolves with the exit code. */
  end(signal: NodeJS.Signals): Promise<number | null>;
}

/** Starts the server and resolves once it has printed its banner. Rejects with
 *  its output if it exits first. */
export async function serveInProcess(
  args: readonly string[],
  bin = BIN,
): Promise<ServedProcess> {
  const child = spawn(process.execPath, [bin, 'cluster', ...args],
    { stdio: ['ignore', 'pipe', 'pipe'] });
  const closed = once(child, 'close');
  let printed = '';
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => {
        printed += text;
        if (/^ stop .*\n/m.test(printed)) resolve();
      });
    }
    void closed.then(([code]) => reject(new Error(`${code}: ${printed}`)));
  });
  const kubeconfig = /^ kubeconfig +(.*)$/m.exec(printed)![1]!;
  return {
    ...targetIn(kubeconfig), kubeconfig, child, printed: () => printed,
    async end(signal) {
      child.kill(signal);
      return (await closed)[0];
    },
  };
}

/** Reads the server and the credentials that a kubeconfig names. */
export function targetIn(kubeconfig: string): Target {
  const { clusters: [{ cluster }], users: [{ user }] } =
    parse(readFileSync(kubeconfig, 'utf8'));
  const pem = (data: string): string => Buffer.from(data, 'base64').toString();
  return {
    url: cluster.server,
    secrets: {
      authority: { cert: pem(cluster['certificate-authority-data']) },
      admin: {
        cert: pem(user['client-certificate-data']),
        key: pem(user['client-key-data']),
      },
    },
  };
}
