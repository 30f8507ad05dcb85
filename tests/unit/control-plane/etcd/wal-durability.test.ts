// Tests how etcd's write-ahead log handles power loss and corrupt records.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Storage } from
  '../../../../engine/control-plane/apiserver/store/storage.ts';
import { checksum } from '../../../../engine/control-plane/etcd/wal-records.ts';
import { createCluster } from '../../../../engine/index.ts';
import type { Cluster } from '../../../../engine/index.ts';
import { EtcdClient } from './etcd-client.ts';

const write = (key: string) => ({ txn }: Storage) =>
  txn([], [{ op: 'put', key, value: { key } }], []);
const keysOf = (etcd: EtcdClient): string[] =>
  etcd.ask(({ range }) => range('/', '0')).found.map(({ key }) => key);
const wordsOf = (cluster: Cluster): string[] => [...cluster.entries()]
  .flatMap((entry) => (
    entry.kind === 'says' && entry.actor === 'etcd' ? entry.text : []));

test('the checksum is CRC-32C', () => {
  assert.equal(checksum('123456789'), 0xe3069283);
});

test('lost power at any moment loses nothing that was answered', () => {
  let [torn, lost] = [0, 0];
  for (let seed = 0; seed < 160; seed += 1) {
    const etcd = new EtcdClient({ syncMs: 2, seed });
    let kept: string[] = [];
    // Lose power three times, so that a log that has already been repaired gets
    // another partial write.
    for (const life of 'abc') {
      const keys = [0, 1, 2, 3, 4, 5].map((n) => `/${life}${n}`);
      const first = etcd.askAll(keys.slice(0, 3).map(write));
      etcd.run(1.5);
      const second = etcd.askAll(keys.slice(3).map(write));
      etcd.run(1.1 + seed % 32 / 4);
      etcd.loseMachine();
      const found = keysOf(etcd);
      const sure = kept.length + first.length + second.length;
      assert.ok(found.length >= sure, `seed ${seed}`);
      assert.deepEqual(found, [...kept, ...keys].slice(0, found.length));
      lost += kept.length + keys.length - found.length;
      kept = found;
    }
    torn += etcd.said.filter((text) => text.includes('was torn')).length;
  }
  assert.ok(torn > 20 && lost > torn, `${torn} torn, ${lost} lost`);
});

test('what was read after a crash of the process survives the machine\'s',
  () => {
    for (let seed = 0; seed < 10; seed += 1) {
      const etcd = new EtcdClient({ syncMs: 100, seed });
      etcd.askAll([write('/a'), write('/b')]);
      etcd.run(3);
      etcd.crash();
      assert.deepEqual(keysOf(etcd), ['/a', '/b']);
      etcd.loseMachine();
      assert.deepEqual(keysOf(etcd), ['/a', '/b']);
    }
  });

for (const throughText of [false, true]) {
  test(`a corrupt record is refused with its place (text: ${throughText})`,
    () => {
      const cluster = createCluster({ throughText });
      cluster.crash('control-plane');
      void cluster.start('control-plane');
      cluster.run('1s');
      assert.deepEqual(wordsOf(cluster), []);
      cluster.crash('etcd');
      cluster.corruptLog('etcd', 7);
      void cluster.start('etcd');
      cluster.run('1s');
      assert.match(wordsOf(cluster).join(),
        /^stopped: .*crc mismatch: record 7 of \d+ in wal is corrupt$/);
    });
}

test('a last record that is whole and wrong is corrupt, not torn', () => {
  const etcd = new EtcdClient();
  etcd.ask(write('/a'));
  etcd.ask(write('/b'));
  assert.ok(etcd.disk.corrupt('wal', 2));
  assert.throws(() => etcd.crash(), /record 2 of 2 in wal is corrupt/);
});

test('a log that is not there cannot be damaged', () => {
  const cluster = createCluster({});
  assert.throws(() => cluster.corruptLog('node-1'), /a member of etcd \(etcd/);
  assert.throws(() => cluster.corruptLog('etcd', 0), /expected record=1 to/);
});
