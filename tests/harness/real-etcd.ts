// Starts a real etcd on loopback, and wraps its JSON gateway in our store's
// request and result types.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  Compare, KeyValue, Op, RangeRequest, TxnRequest,
} from '../../engine/control-plane/apiserver/store/storage.ts';

const PROGRAM = '/usr/bin/etcd';
export const WITHOUT_ETCD = !existsSync(PROGRAM)
  && 'There is no etcd to compare with: install Debian\'s etcd-server.';

const TARGETS = {
  createRevision: ['CREATE', 'create_revision'],
  modRevision: ['MOD', 'mod_revision'], version: ['VERSION', 'version'],
} as const;
const RESULTS = {
  '=': 'EQUAL', '!=': 'NOT_EQUAL', '<': 'LESS', '>': 'GREATER',
};

type Pair = Record<string, string>;
interface Answer {
  readonly message?: string;
  readonly header?: { readonly revision: string };
  readonly succeeded?: boolean;
  readonly responses?: readonly Record<string, Answer>[];
  readonly kvs?: readonly Pair[];
  readonly prev_kvs?: readonly Pair[];
  readonly count?: string;
}

async function freeUrl(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  return `http://127.0.0.1:${port}`;
}

export class RealEtcd {
  readonly #url: string;
  readonly #agent = new Agent({ keepAlive: true });
  readonly stop: () => Promise<void>;

  static async start(): Promise<RealEtcd> {
    const etcd = new RealEtcd(await freeUrl(), await freeUrl());
    for (let tries = 0; ; tries += 1) {
      try {
        await etcd.range({ from: '/' });
        return etcd;
      } catch (error) {
        if (tries < 600) await sleep(100);
        else throw await etcd.stop().then(() => error);
      }
    }
  }

  constructor(url: string, peer: string) {
    this.#url = url;
    const folder = mkdtempSync(join(tmpdir(), 'etcd-'));
    const child = spawn(PROGRAM, [
      '--data-dir', folder, '--unsafe-no-fsync', '--listen-client-urls', url,
      '--advertise-client-urls', url, '--listen-peer-urls', peer,
      '--initial-advertise-peer-urls', peer,
      '--initial-cluster', `default=${peer}`,
    ], { stdio: 'ignore' });
    const ended = once(child, 'exit');
    this.stop = async () => {
      this.#agent.destroy();
      child.kill('SIGKILL');
      await ended;
      rmSync(folder, { recursive: true });
    };
  }

  /** Runs a transaction. Results of puts are omitted, because etcd returns
   *  nothing for them. */
  async txn({ compares, then, otherwise }: TxnRequest): Promise<unknown> {
    const answer = await this.#ask('txn', {
      compare: compares.map(compareOf), success: then.map(opOf),
      failure: otherwise.map(opOf),
    });
    const { header, succeeded = false, responses = [] } = answer;
    const results = responses.flatMap((each): object[] => {
      const { response_range: range, response_delete_range: gone } = each;
      if (range) return [{ op: 'range', found: pairsOf(range.kvs) }];
      return gone ? [{ op: 'delete', removed: pairsOf(gone.prev_kvs) }] : [];
    });
    return { succeeded, revision: Number(header!.revision), results };
  }

  async range(asked: RangeRequest): Promise<unknown> {
    const { from, to, at, limit, countOnly } = asked;
    const { header, kvs, count = 0 } = await this.#ask('range', {
      ...spanOf(from, to), revision: at, limit, count_only: countOnly,
    });
    const revision = Number(header!.revision);
    return { revision, found: pairsOf(kvs), count: Number(count) };
  }

  async compact(revision: number): Promise<unknown> {
    await this.#ask('compaction', { revision });
    return null;
  }

  async #ask(path: string, body: object): Promise<Answer> {
    const asking = request(`${this.#url}/v3/kv/${path}`, {
      method: 'POST', agent: this.#agent,
    }).end(JSON.stringify(body));
    const [response] = await once(asking, 'response') as [IncomingMessage];
    const answer = JSON.parse(await text(response)) as Answer;
    if (answer.message !== undefined) throw new Error(answer.message);
    return answer;
  }
}

function spanOf(key: string, to: string | undefined): object {
  return { key: btoa(key), range_end: to && btoa(to) };
}

function compareOf({ key, target, is, value }: Compare): object {
  const [name, field] = TARGETS[target];
  return { key: btoa(key), target: name, result: RESULTS[is], [field]: value };
}

function opOf(op: Op): object {
  if (op.op === 'put') {
    const value = btoa(String(op.value));
    return { request_put: { key: btoa(op.key), value } };
  }
  const span = spanOf(op.key, op.to);
  return op.op === 'range' ? { request_range: span }
    : { request_delete_range: { ...span, prev_kv: true } };
}

function pairsOf(pairs: readonly Pair[] = []): KeyValue[] {
  return pairs.map((pair) => ({
    key: atob(pair['key']!), value: atob(pair['value']!),
    createRevision: Number(pair['create_revision']),
    modRevision: Number(pair['mod_revision']), version: Number(pair['version']),
  }));
}
