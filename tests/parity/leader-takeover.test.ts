// Checks the timings that the leader-election exercise quotes against the
// recorded Lease writes of two real controller managers.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { GAP_MS, RECORDED }
  from '../../exercises/07-availability/leader-election/journal.ts';

interface Write {
  readonly t: number;
  readonly name: string;
  readonly changed?: Readonly<Record<string, unknown>>;
}

const FILE = '../../recordings/cluster/leader-election.leases.jsonl';

test('a real manager took over within the gap that is asked for', () => {
  const writes = readFileSync(new URL(FILE, import.meta.url), 'utf8')
    .trim().split('\n').map((line) => JSON.parse(line) as Write)
    .filter(({ name }) => name === 'kube-controller-manager');
  const at = writes.findIndex(({ changed }) =>
    changed?.['spec.holderIdentity']);
  const [renewed, taken] = [writes[at - 1]!, writes[at]!];
  assert.deepEqual({ renewed: renewed.t, taken: taken.t }, RECORDED);
  assert.deepEqual(taken.changed?.['spec.leaseTransitions'], [0, 1]);
  const gap = (taken.t - renewed.t) * 1_000;
  assert.ok(gap >= GAP_MS.least && gap <= GAP_MS.most);
});
