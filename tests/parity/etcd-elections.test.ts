// Compares how long the simulated etcd takes to replace a dead leader with 20
// elections recorded from etcd 3.6.8.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { EtcdMembers } from '../harness/etcd-members.ts';

interface Round { how?: string; wasLeader?: boolean; election_s: number }

const recorded = readFileSync('recordings/etcd/leader-kills.jsonl', 'utf8')
  .trim().split('\n').map((line) => JSON.parse(line) as Round)
  .filter(({ how, wasLeader }) => how === 'SIGKILL' && wasLeader)
  .map((round) => round.election_s * 1000);

function election(seed: number): number {
  const etcd = new EtcdMembers({ seed, latencyMs: [0.1, 0.3] });
  const leader = etcd.settle();
  // Write at intervals of up to 20 ms, as in the recording, because each write
  // also resets the followers' election timers.
  for (let n = 0; n < 5 + seed % 5; n += 1) {
    etcd.put(leader, '/a', n);
    etcd.run(seed % 20);
  }
  etcd.kill(leader);
  const { now } = etcd;
  etcd.run(10_000, () => etcd.leader !== undefined);
  return etcd.now - now;
}

const shareUpTo = (all: readonly number[], ms: number): number =>
  all.filter((each) => each <= ms).length / all.length;

test('elections take as long as the recorded ones', (t) => {
  assert.equal(recorded.length, 20);
  const ours = Array.from({ length: 200 }, (_, seed) => election(seed));
  for (const [name, all] of Object.entries({ recorded, ours })) {
    const sorted = all.toSorted((a, b) => a - b);
    t.diagnostic(`${name}: quartiles ${[1, 2, 3].map((n) => (
      Math.round(sorted[all.length * n / 4]!))).join(', ')} ms`);
  }
  // Two-sample Kolmogorov-Smirnov test at the 5% significance level.
  const distance = Math.max(...[...recorded, ...ours].map((ms) => (
    Math.abs(shareUpTo(recorded, ms) - shareUpTo(ours, ms)))));
  assert.ok(distance < 1.36 * Math.sqrt(1 / 20 + 1 / 200), String(distance));
});
