// Tests `kubectl taint`: node selection and messages.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { Shell } from './run.ts';

const shell = new Shell({ nodes: 2 });

/** Commands and their expected output. They run in order against one
 *  cluster. */
const STEPS: readonly (readonly [string, string])[] = [
  ['taint nodes node-1 a=1:NoSchedule', 'node/node-1 tainted'],
  ['taint nodes node-1 a=2:NoSchedule', 'error: node node-1 already has a '
    + 'taint(s) with same effect(s) and --overwrite is false'],
  ['taint nodes node-1 a=2:NoSchedule --overwrite', 'node/node-1 modified'],
  ['taint nodes --all b:NoExecute', 'node/node-1 tainted\nnode/node-2 tainted'],
  ['taint no node-1 c:NoSchedule b-', 'node/node-1 modified'],
  ['taint nodes --all b-',
    'node/node-2 untainted\nerror: taint "b" not found'],
  ['taint nodes node-2 d:NoSchedule --dry-run=client',
    'node/node-2 tainted (dry run)'],
  ['taint pods web a:NoSchedule', 'error: invalid resource type pods, only '
    + 'node types are supported'],
  ['taint nodes node-1 a', 'error: at least one taint update is required'],
  ['taint nodes node-1 a=b', 'error: invalid taint spec: a=b, name part must '
    + "consist of alphanumeric characters, '-', '_' or '.', and must start and "
    + "end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or "
    + "'123-abc', regex used for validation is "
    + "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"],
  ['taint nodes a:NoSchedule', 'error: at least one resource name must be '
    + "specified since 'all' parameter is not set"],
  ['taint nodes node-1 a:NoSchedule a-', 'error: can not both modify and '
    + 'remove the following taint(s) in the same command: a='],
];
for (const [line, output] of STEPS) {
  test(`kubectl ${line}`, () => assert.equal(shell.say(line), output));
}

test('new taints come first', () => {
  const { spec } = shell.cluster.object('nodes', 'node-1') as v1.Node;
  assert.deepEqual(spec?.taints, [
    { key: 'c', effect: 'NoSchedule' },
    { key: 'a', value: '2', effect: 'NoSchedule' },
  ]);
});
