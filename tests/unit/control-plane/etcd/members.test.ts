// Tests etcd with several members, as its clients see it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Change } from '../../../../engine/control-plane/etcd/index.ts';
import { EtcdMembers } from '../../../harness/etcd-members.ts';

function three(options = {}) {
  const etcd = new EtcdMembers(options);
  const leader = etcd.settle();
  const [one = '', other = ''] = etcd.others(leader);
  etcd.put(leader, '/a', 1);
  return { etcd, leader, one, other };
}

function lasts(etcd: EtcdMembers, deed: () => unknown): number {
  const { now } = etcd;
  deed();
  return etcd.now - now;
}

test('any member takes a write, and any other reads it at once', () => {
  const { etcd, leader, one, other } = three();
  assert.equal(etcd.put(one, '/a', 2), 3);
  assert.deepEqual([other, leader].map((at) => etcd.get(at, '/a')), [2, 2]);
});

for (const [size, bearable] of [[1, 0], [3, 1], [4, 1], [5, 2]] as const) {
  test(`${size} members go on without ${bearable}, and not without more`,
    () => {
      const etcd = new EtcdMembers({ size });
      etcd.settle();
      const last = etcd.names.at(-1)!;
      for (const name of etcd.names.slice(0, bearable)) etcd.kill(name);
      etcd.run(5_000);
      assert.equal(etcd.put(last, '/a', 1), 2);
      etcd.kill(etcd.names[bearable]!);
      etcd.run(5_000);
      assert.throws(() => etcd.put(last, '/a', 2), /timed out|refused/);
    });
}

test('the last member answers serializable reads alone, as recorded', () => {
  const { etcd, leader, one, other } = three();
  let ended = '';
  etcd.act(() => etcd.at(leader).watch('/', '0', 2, () => {}, (error) => {
    ended = String(error);
  }));
  etcd.run(10);
  const { term } = etcd.views.get(leader)!;
  etcd.kill(one);
  etcd.kill(other);
  const waited = lasts(etcd, () => assert.throws(
    () => etcd.put(leader, '/b', 1), /etcdserver: request timed out/));
  assert.equal(Math.round(waited / 100), 70);
  assert.equal(etcd.get(leader, '/a', true), 1);
  assert.throws(() => etcd.get(leader, '/a'), /etcdserver: request timed out/);
  assert.match(ended, /etcdserver: no leader/);
  assert.equal(etcd.views.get(leader)!.term, term);
  etcd.start(one);
  assert.equal(etcd.settle(), leader);
  assert.equal(etcd.views.get(leader)!.term, term + 1);
  // The write that timed out is now visible, because it was in the new leader's
  // log.
  assert.equal(etcd.get(one, '/b'), 1);
});

test('a leader that is cut off steps down, and loses its entries', () => {
  const { etcd, leader, one } = three();
  etcd.isolate([leader]);
  assert.throws(() => etcd.put(leader, '/a', 'lost'), /timed out/);
  assert.notEqual(etcd.views.get(leader)!.role, 'leader');
  etcd.put(one, '/a', 2);
  assert.equal(etcd.get(leader, '/a', true), 1);
  const { term } = etcd.views.get(one)!;
  etcd.heal();
  assert.equal(etcd.get(leader, '/a'), 2);
  assert.equal(etcd.views.get(one)!.term, term);
});

test('a write waits for the third fastest of five disks', () => {
  const etcd = new EtcdMembers({ size: 5 });
  const leader = etcd.settle();
  const waits = etcd.others(leader).slice(0, 3).map((name) => {
    etcd.disks.get(name)!.slowerBy = 200_000;
    etcd.run(1_000);
    return lasts(etcd, () => etcd.put(leader, '/a', name)) > 200;
  });
  assert.deepEqual(waits, [false, false, true]);
});

test('a member that is far behind gets a snapshot, and starts from it', () => {
  const { etcd, leader, one } = three({ snapshotCount: 10 });
  const lease = etcd.ask(() => etcd.at(leader).leaseGrant(60));
  etcd.powerOff(one);
  for (let n = 0; n < 30; n += 1) etcd.put(leader, '/a', n);
  etcd.start(one);
  assert.equal(etcd.get(one, '/a'), 29);
  assert.match(etcd.said.join(), new RegExp(`${one} is sent a snapshot`));
  assert.equal(etcd.ask(() => etcd.at(one).leaseKeepAlive(lease)), 60);
  for (const name of etcd.names) etcd.powerOff(name);
  etcd.start(one);
  assert.equal(etcd.get(one, '/a', true), 29);
});

test('a lease ends at all members, and a new leader gives it its time again',
  () => {
    const { etcd, leader, one, other } = three();
    const lease = etcd.ask(() => etcd.at(one).leaseGrant(10));
    etcd.ask(() => (
      etcd.at(one).txn([], [{ op: 'put', key: '/b', value: 1, lease }], [])));
    etcd.run(8_000);
    etcd.kill(leader);
    etcd.run(9_000);
    assert.equal(etcd.get(one, '/b'), 1);
    etcd.run(5_000);
    assert.equal(etcd.get(other, '/b', true), undefined);
  });

test('a learner catches up, is promoted, and replaces the leader', () => {
  const { etcd, leader, one, other } = three();
  const ask = etcd.administer.bind(etcd);
  assert.throws(() => ask(one, { memberRemove: other }), /not leader/);
  ask(leader, { memberAdd: 'new', isLearner: true });
  assert.throws(() => ask(leader, { memberAdd: 'newer', isLearner: true }),
    /too many learner members/);
  assert.throws(() => ask(leader, { memberPromote: 'new' }), /in sync/);
  etcd.add('new');
  assert.equal(etcd.get('new', '/a'), 1);
  ask(leader, { memberPromote: 'new' });
  assert.deepEqual(ask(leader, { memberRemove: leader }), {
    voters: [one, other, 'new'], learners: [],
  });
  etcd.kill(leader);
  etcd.kill(one);
  etcd.settle();
  assert.equal(etcd.put('new', '/a', 2), 3);
});

test('a leader that is asked to stop hands over first', () => {
  const { etcd, leader, one } = three();
  etcd.administer(leader, { moveLeader: one });
  assert.equal(etcd.leader, one);
  void etcd.kernel.stop(one);
  etcd.run(50);
  assert.ok(etcd.others(one).includes(etcd.leader!));
});

test('a client goes on at another member, and its watch misses nothing', () => {
  const { etcd, leader, one, other } = three();
  const store = etcd.at([one, other, leader]);
  const seen: Change[] = [];
  const follow = (): void => {
    const from = (seen.at(-1)?.revision ?? 1) + 1;
    store.watch('/', '0', from, (batch) => seen.push(...batch), follow);
  };
  etcd.act(follow);
  etcd.run(10);
  etcd.powerOff(one);
  etcd.put(leader, '/a', 2);
  assert.equal(etcd.ask(() => store.range('/a')).found[0]?.value, 2);
  etcd.start(one);
  etcd.kill(other);
  etcd.ask(() => store.txn([], [{ op: 'put', key: '/a', value: 3 }], []));
  etcd.run(100);
  assert.deepEqual(seen.map(({ now }) => now?.value), [1, 2, 3]);
});
