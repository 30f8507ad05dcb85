// Tests `clusterwright attach` against API servers that are stale, have
// compacted their history, or respond slowly.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { readyStatus } from '#cluster';
import type { v1 } from '#cluster';
import { loadExercise } from '../../../../cli/course/exercises.ts';
import {
  ChildSandboxes,
} from '../../../../cli/sandbox/child-sandbox.ts';
import { submissionOf } from '../../../../grader/judge/judge-file.ts';
import { attached } from '../../../harness/attached.ts';
import type { Attached } from '../../../harness/attached.ts';

const sandboxes = new ChildSandboxes({ turnMs: 60_000, loadMs: 60_000 });
after(() => sandboxes.close());

async function withSolution(
  slug: string,
  slot: string,
  story: (run: Attached) => Promise<void>,
): Promise<void> {
  const { exercise, ground, solution } = await loadExercise(slug);
  const sandbox = await sandboxes.open();
  await sandbox.load(submissionOf(exercise, ground, solution).program);
  const run = await attached({ slot, realm: () => sandbox.realm() });
  try {
    await story(run);
  } finally {
    run.close();
    sandbox.close();
  }
}

function troublesIn(run: Attached): string[] {
  return run.entries().flatMap((entry) => (entry.kind === 'says'
    && entry.trouble !== undefined ? [entry.text] : []));
}

const HEARTBEAT = ['node-heartbeat', 'node-lifecycle-controller'] as const;

test('who begins anew at a replica that is behind asks for the latest',
  async () => {
    await withSolution('node-evict', 'taint-eviction-controller',
      async (run) => {
        const { bridge, cluster, time } = run;
        cluster.kubectl(['create', '-f', '-'], JSON.stringify({
          apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
          spec: {
            nodeName: 'node-2', terminationGracePeriodSeconds: 0,
            tolerations: [{
              key: 'flood', operator: 'Exists', effect: 'NoExecute',
              tolerationSeconds: 40,
            }],
            containers: [{
              name: 'main', image: 'busybox:1.36', command: ['sleep', '3600'],
            }],
          },
        }));
        await time.pass(10);
        const taint = (taints: object[] | null): void => {
          cluster.kubectl(['patch', 'node', 'node-2', '-p',
            JSON.stringify({ spec: { taints } })]);
        };
        taint([{ key: 'flood', effect: 'NoExecute' }]);
        await time.pass(5);
        bridge.lag();
        await bridge.goAway();
        taint(null);
        await time.pass(20);
        await bridge.comeBack();
        await time.pass(60);
        bridge.catchUp();
        await time.pass(60);
        assert.notEqual(cluster.object('pods', 'default/web'), undefined);
        assert.ok(bridge.asked.includes('GET /api/v1/nodes'));
      });
  });

test('a server that has forgotten is listed again, and nothing is lost',
  async () => {
    await withSolution(...HEARTBEAT, async (run) => {
      const { bridge, cluster, time } = run;
      await time.pass(15);
      cluster.crash('node-2');
      await time.pass(10);
      const before = bridge.asked.length;
      bridge.compact();
      await time.pass(60);
      const lists = bridge.asked.slice(before).filter((each) =>
        each.startsWith('GET') && !each.includes('watch=true'));
      // An informer that already had the latest resourceVersion need not
      // relist.
      assert.ok(lists.length >= 2, lists.join('\n'));
      const node = cluster.object<v1.Node>('nodes', 'node-2')!;
      assert.equal(readyStatus(node), 'Unknown');
      assert.deepEqual(troublesIn(run), []);
    });
  });

test('a server that takes twelve seconds an answer is waited for',
  async () => {
    await withSolution(...HEARTBEAT, async (run) => {
      const { bridge, cluster, time } = run;
      bridge.delay = () => new Promise((go) => {
        time.clock.after(12_000_000, go);
      });
      await time.pass(30);
      cluster.crash('node-2');
      await time.pass(90);
      const node = cluster.object<v1.Node>('nodes', 'node-2')!;
      assert.equal(readyStatus(node), 'Unknown');
      assert.deepEqual(troublesIn(run), []);
    });
  });
