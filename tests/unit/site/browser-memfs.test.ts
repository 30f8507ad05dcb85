// Tests that the browser bundle loads memfs lazily for the nodes' disks.

import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { createCluster } from '@clusterwright/engine';
import type { Cluster } from '@clusterwright/engine';
import { rolldown } from 'rolldown';
import { memoryLater } from '../../../site/browser-memfs/vite-plugins.ts';

const folder = mkdtempSync(join(tmpdir(), 'disks-'));
after(() => rmSync(folder, { recursive: true }));

async function engineOfThePage(): Promise<typeof createCluster> {
  const bundle = await rolldown({
    input: join(import.meta.dirname, '../../../engine/index.ts'),
    platform: 'browser', logLevel: 'silent', plugins: [memoryLater()],
  });
  const { output } = await bundle.write({ dir: folder, format: 'esm' });
  await bundle.close();
  const node = output.flatMap((file) =>
    (file.type === 'chunk' ? file.imports : []))
    .filter((name) => !readdirSync(folder).includes(name));
  assert.deepEqual(node, [], 'nothing of Node is needed');
  const url = pathToFileURL(join(folder, 'index.js')).href;
  const engine = await import(url) as { createCluster: typeof createCluster };
  return engine.createCluster;
}

/** Runs a Pod that writes a file after five seconds, and returns the run's
 *  digest. */
async function play(cluster: Cluster): Promise<string> {
  cluster.kubectl(['run', 'a', '--image=busybox', '--', 'sh', '-c',
    'sleep 5; echo hi > /run/f; cat /run/f; sleep 600']);
  await cluster.runAsync('20s');
  const logs = cluster.kubectl(['logs', 'a']);
  await cluster.runAsync('1s');
  assert.equal(logs.result?.stdout, 'hi\n');
  return cluster.digest();
}

test('the page loads memfs when a file is looked at, and the run is the same',
  async () => {
    const create = await engineOfThePage();
    const early = create({ seed: 3 });
    early.kubectl(['run', 'a', '--image=busybox', '--', 'sleep', '600']);
    early.run('1m');
    const hasty = create({ seed: 3 });
    hasty.kubectl(['run', 'a', '--image=busybox', '--', 'touch', '/run/f']);
    assert.throws(() => hasty.run('1m'), /use runAsync/);
    assert.equal(await play(create({ seed: 3 })),
      await play(createCluster({ seed: 3 })));
  });
