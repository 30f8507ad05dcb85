// Tests that a learner's code can replace the component that it was written
// for, in every cluster type that the playground offers.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  FIXTURES, newStory, whyNoPlace,
} from '../../../../site/cluster/new-cluster.ts';
import { ScriptRunner } from '../../../../site/cluster/script-runner.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';
import { called } from '../../../../site/widgets/figure/component-names.ts';
import { HOST } from './session-host.ts';

const SLOTS = new Set(globSync('exercises/*/*/exercise.yaml').map((path) =>
  /^slot: (\S+)$/m.exec(readFileSync(path, 'utf8'))![1]!));

/** Creates a cluster in which custom code replaces the component named `slot`,
 *  and returns whether that code was started. */
async function starts(fixture: string, slot: string): Promise<boolean> {
  let hasStarted = false;
  const part = (): void => {
    hasStarted = true;
  };
  const text = newStory(fixture, '1', `use slot=${slot} file=any`);
  const playing = await ScriptRunner.begin(readStory(text),
    { ...HOST, load: async () => part });
  if (!hasStarted) await playing.cluster.run('30s');
  return hasStarted;
}

for (const [fixture] of FIXTURES) {
  test(`in ${fixture} each exercise's part runs, or is refused`, async () => {
    for (const slot of SLOTS) {
      if (whyNoPlace(fixture, `use slot=${slot} file=any`) === undefined) {
        assert.ok(await starts(fixture, slot), slot);
      } else {
        await assert.rejects(starts(fixture, slot),
          /expected a single control plane for the slot etcd\/store/);
      }
    }
  });
}

test('only a part of a control-plane machine brings such machines', () => {
  assert.doesNotMatch(newStory('trio', '1', 'use slot=kube-scheduler file=a'),
    /control-planes/);
});

test('a part in a slot of all machines is yours on each', () => {
  assert.match(called('dns/node-2', 'dns'), /^your /);
  assert.match(called('dns/node-2', 'dns/node-1'), /^the /);
});
