// Fuzzes Raft to check its safety properties, and checks that the fuzzer finds
// deliberately planted bugs.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Raft } from '../../engine/control-plane/etcd/raft/index.ts';
import { coreWith, PLANTED } from '../harness/raft/planted-bugs.ts';
import { Violation } from '../harness/raft/safety.ts';
import { storm } from '../harness/raft/fuzzer.ts';

const SEEDS = process.env['CLUSTERWRIGHT_LONG'] === '1' ? 100_000 : 2_000;

test('no storm breaks a property, and all agree in the calm after it', () => {
  let [committed, reads, changes] = [0, 0, 0];
  for (let seed = 0; seed < SEEDS; seed += 1) {
    try {
      const seen = storm(seed, Raft);
      committed += seen.committed.length;
      reads += seen.answeredReads;
      changes += seen.committed.filter(({ entry }) => entry.membership).length;
    } catch (cause) {
      throw new Error(`seed ${seed}`, { cause });
    }
  }
  assert.ok(committed > 10 * SEEDS && reads > SEEDS && changes > SEEDS / 4,
    `${committed} entries, ${reads} reads, ${changes} changes of members`);
});

for (const [mistake, change] of Object.entries(PLANTED)) {
  test(`a storm finds it if ${mistake}`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-'));
    t.after(() => rmSync(folder, { recursive: true }));
    const core = await coreWith(change, folder);
    assert.throws(() => {
      for (let seed = 0; seed < 2_000; seed += 1) storm(seed, core);
    }, Violation);
  });
}
