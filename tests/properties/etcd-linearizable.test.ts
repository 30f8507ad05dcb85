// Tests that etcd stays linearizable while clients read, write and swap through
// any member, and members crash, lose power, pause, are partitioned or have
// slow disks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Storage } from
  '../../engine/control-plane/apiserver/store/storage.ts';
import { createRandom } from '../../engine/kernel/random.ts';
import type { Random } from '../../engine/kernel/random.ts';
import type { ApiError } from '../../engine/machinery/api/errors.ts';
import { EtcdMembers } from '../harness/etcd-members.ts';
import { isLinearizable } from '../harness/linearizable.ts';
import type { Operation } from '../harness/linearizable.ts';

const SEEDS = process.env['CLUSTERWRIGHT_LONG'] === '1' ? 3_000 : 40;
const CLIENTS = 4;
const KEY = '/k';

type Step = Operation['step'];
const reads = (seen: number): Step => (value) => (
  value === seen ? value : undefined);

/** Sends a random request. `call` resolves to the operation's effect, as the
 *  response confirms it. `unsure` is the effect that the operation may have had
 *  if no response arrives. */
function request(
  store: Storage, random: Random, fresh: number, serializable: boolean,
): { call: PromiseLike<Step>; unsure?: Step } {
  const put = [{ op: 'put', key: KEY, value: fresh }] as const;
  const kind = random.integer(0, 3);
  if (kind === 0) {
    const unsure = (): number => fresh;
    const call = store.txn([], put, []).then(() => unsure);
    return { call, unsure };
  }
  if (kind === 1) {
    // A swap: writes a new value and returns the old one.
    const call = store.txn([], [{ op: 'range', key: KEY }, ...put], [])
      .then(({ results: [before] }): Step => (value) => (
        before?.op === 'range' && value === (before.found[0]?.value ?? 0)
          ? fresh : undefined));
    return { call, unsure: () => fresh };
  }
  const call = store.range(KEY, undefined, { serializable })
    .then(({ found }) => reads(found[0]?.value as number | undefined ?? 0));
  return { call };
}

function harm(etcd: EtcdMembers, random: Random): void {
  const any = etcd.names[random.integer(0, etcd.names.length - 1)]!;
  const name = random.next() < 0.5 ? etcd.leader ?? any : any;
  const deeds = [
    () => etcd.kill(name),
    () => etcd.powerOff(name),
    () => void etcd.kernel.pause(name),
    () => etcd.isolate([name, any], random.next() < 0.3),
    () => { etcd.disks.get(name)!.slowerBy = random.integer(0, 400_000); },
    () => etcd.heal(),
    () => etcd.names.forEach((each) => etcd.start(each)),
    () => {
      etcd.heal();
      etcd.names.forEach((each) => etcd.start(each));
    },
  ];
  deeds[random.integer(0, deeds.length - 1)]!();
}

function historyOf(seed: number, serializable = false): Operation[] {
  const random = createRandom(`clients/${seed}`);
  const etcd = new EtcdMembers({
    seed, size: seed % 4 === 0 ? 5 : 3, snapshotCount: 20, latencyMs: [1, 20],
  });
  const history: Operation[] = [];
  const open = new Set<Operation>();
  let [busy, fresh] = [0, 0];
  const send = (): void => {
    const at = etcd.names[random.integer(0, etcd.names.length - 1)]!;
    const calledAt = etcd.now;
    fresh += 1;
    const { call, unsure } = request(etcd.at(at), random, fresh, serializable);
    const maybe = unsure && { calledAt, answeredAt: Infinity, step: unsure };
    if (maybe) open.add(maybe);
    busy += 1;
    call.then((step) => {
      open.delete(maybe!);
      history.push({ calledAt, answeredAt: etcd.now, step });
    }, (error: ApiError) => {
      if (error.definite) open.delete(maybe!);
    }).then(() => { busy -= 1; });
  };
  for (let beat = 0; beat < 800; beat += 1) {
    if (busy < CLIENTS) etcd.act(send);
    if (random.next() < 0.03) harm(etcd, random);
    etcd.run(random.integer(0, 100));
  }
  return [...history, ...open];
}

test('the checker knows an old value, and a write that comes late', () => {
  const write = { calledAt: 0, answeredAt: 1, step: () => 1 };
  const read = (at: number, seen: number) => (
    { calledAt: at, answeredAt: at + 1, step: reads(seen) });
  assert.ok(isLinearizable([write, read(0, 0), read(2, 1)]));
  assert.ok(!isLinearizable([write, read(2, 0)]));
  const late = { ...write, answeredAt: Infinity };
  assert.ok(isLinearizable([late, read(2, 0), read(4, 1)]));
  assert.ok(!isLinearizable([late, read(2, 1), read(4, 0)]));
});

test('each history of clients is linearizable', () => {
  let answered = 0;
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const history = historyOf(seed);
    assert.ok(isLinearizable(history), `seed ${seed}`);
    answered += history.filter((each) => each.answeredAt < Infinity).length;
  }
  assert.ok(answered > 100 * SEEDS, `${answered} answers`);
});

test('histories with serializable reads are not', () => {
  const seeds = Array.from({ length: 20 }, (_, seed) => seed);
  assert.ok(seeds.some((seed) => !isLinearizable(historyOf(seed, true))));
});
