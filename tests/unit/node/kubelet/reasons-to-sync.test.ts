// Tests the changes that make the kubelet sync a Pod immediately, without
// waiting for the periodic sync.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry }
  from '../../../../engine/machinery/contract/journal.ts';
import {
  create, oneNode, podOf, podRunning, POLITE, trouble,
} from '../node-run.ts';

const SLEEPER = { image: 'busybox:1.36', command: ['sleep', '3600'] };

/** Maps each container's name to its first start time, in microseconds. */
function starts(cluster: ReturnType<typeof oneNode>): Map<string, number> {
  const found = new Map<string, number>();
  for (const each of cluster.journal.entries()) {
    const entry = each as JournalEntry;
    if (entry.kind !== 'process' || entry.what !== 'started') continue;
    if (!found.has(entry.container)) found.set(entry.container, entry.at);
  }
  return found;
}

test('what waits for a sidecar starts about a second after it', () => {
  const cluster = oneNode();
  const initContainers = [
    { name: 'logs', restartPolicy: 'Always', ...SLEEPER },
    { name: 'mesh', restartPolicy: 'Always', ...SLEEPER },
  ];
  create(cluster, podRunning('p', POLITE, {}, { initContainers }));
  cluster.run(10_000);
  const at = starts(cluster);
  for (const [before, after] of [['logs', 'mesh'], ['mesh', 'main']] as const) {
    const gap = at.get(after)! - at.get(before)!;
    assert.ok(gap > 0 && gap < 2_000_000, `${before} to ${after}: ${gap}`);
  }
  assert.deepEqual(trouble(cluster), []);
});

test('a readiness gate that opens or closes is told at once', () => {
  const cluster = oneNode();
  const readinessGates = [{ conditionType: 'example.com/lb' }];
  create(cluster, podRunning('p', POLITE, {}, { readinessGates }));
  cluster.run(5_000);
  const ready = () => podOf(cluster, 'p')!.status!.conditions!
    .find(({ type }) => type === 'Ready')!;
  assert.equal(ready().reason, 'ReadinessGatesNotReady');
  for (const status of ['True', 'False', 'True']) {
    const condition = { type: 'example.com/lb', status };
    const patch = JSON.stringify({ status: { conditions: [condition] } });
    cluster.kubectl(['patch', 'pod', 'p', '--subresource=status', '-p', patch]);
    cluster.run(2_500);
    assert.equal(ready().status, status);
  }
  assert.deepEqual(trouble(cluster), []);
});
