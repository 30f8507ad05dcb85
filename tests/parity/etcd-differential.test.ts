// Sends the same random requests to a real etcd and to a simulated three-member
// cluster, and compares every response.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type {
  Compare, Op, RangeRequest, TxnRequest,
} from '../../engine/control-plane/apiserver/store/storage.ts';
import { createRandom } from '../../engine/kernel/random.ts';
import { EtcdMembers } from '../harness/etcd-members.ts';
import { RealEtcd, WITHOUT_ETCD } from '../harness/real-etcd.ts';

const COUNT = process.env['CLUSTERWRIGHT_LONG'] === '1' ? 1_000_000 : 20_000;
const KEYS = ['/a', '/a/1', '/a/2', '/a0', '/b', '/b/1', '/c', '/d'];

const random = createRandom('differential');
const oneOf = <T>(all: readonly T[]): T =>
  all[random.integer(0, all.length - 1)]!;
const some = <T>(most: number, make: () => T): T[] =>
  Array.from({ length: random.integer(0, most) }, make);
const near = (revision: number): number =>
  Math.max(1, revision + random.integer(-12, 2));

function span(): { key: string; to?: string } {
  return random.next() < 0.7
    ? { key: oneOf(KEYS) } : { key: oneOf(KEYS), to: oneOf([...KEYS, '0']) };
}

function op(): Op {
  const kind = oneOf(['put', 'put', 'put', 'delete', 'range'] as const);
  return kind === 'put'
    ? { op: kind, key: oneOf(KEYS), value: `v${random.integer(0, 99)}` }
    : { op: kind, ...span() };
}

function txn(revision: number): TxnRequest {
  const compare = (): Compare => ({
    key: oneOf(KEYS), is: oneOf(['=', '!=', '<', '>'] as const),
    target: oneOf(['createRevision', 'modRevision', 'version'] as const),
    value: oneOf([0, 1, 2, near(revision)]),
  });
  return {
    compares: some(2, compare), then: some(3, op), otherwise: some(2, op),
  };
}

function range(revision: number): RangeRequest {
  const { key: from, ...to } = span();
  return {
    from, ...to, ...oneOf([{}, { at: near(revision) }]),
    ...oneOf([{}, {}, { limit: 2 }, { countOnly: true }]),
  };
}

async function outcome(ask: () => unknown): Promise<unknown> {
  try {
    return await ask();
  } catch (error) {
    return (error as Error).message;
  }
}

test(`${COUNT} random requests are answered as by a real etcd`,
  { skip: WITHOUT_ETCD }, async (t) => {
    const real = await RealEtcd.start();
    t.after(real.stop);
    const etcd = new EtcdMembers({ snapshotCount: 500 });
    etcd.settle();
    const refusals = new Set<string>();
    let revision = 1;
    for (let n = 0; n < COUNT; n += 1) {
      const store = etcd.at(oneOf(etcd.names));
      const [write, read] = [txn(revision), range(revision)];
      const until = near(revision - 6 + random.integer(0, 6));
      const kind = n % 50 === 49 ? 'compact' : oneOf(['txn', 'range'] as const);
      const ours = await outcome({
        txn: () => {
          const done = etcd.ask(() => (
            store.txn(write.compares, write.then, write.otherwise)));
          revision = done.revision;
          const results = done.results.filter((each) => each.op !== 'put');
          return { ...done, results };
        },
        range: () => etcd.ask(() => store.range(read.from, read.to, read)),
        compact: () => etcd.ask(() => store.compact(until)),
      }[kind]);
      const theirs = await outcome({
        txn: () => real.txn(write), range: () => real.range(read),
        compact: () => real.compact(until),
      }[kind]);
      const asked = { txn: write, range: read, compact: until }[kind];
      assert.deepEqual([n, asked, ours], [n, asked, theirs]);
      if (typeof ours === 'string') refusals.add(ours);
    }
    assert.equal(refusals.size, 3, [...refusals].join());
  });
