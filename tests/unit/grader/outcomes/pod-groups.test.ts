// Tests that the Pods a controller creates for one owner are compared as a
// group, ignoring their names and nodes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry } from '@clusterwright/engine';
import { compare, outcomeOf } from '../../../../grader/outcomes/index.ts';
import type { Outcome } from '../../../../grader/outcomes/index.ts';

const BY = 'replicaset-controller';
const WEB = { kind: 'ReplicaSet', name: 'web', uid: 'w', controller: true };

/** Returns a Pod of the ReplicaSet web, with `letters` as its name suffix. */
function podOf(letters: string, nodeName: string, image = 'nginx') {
  return {
    kind: 'Pod', status: {}, spec: { nodeName, containers: [{ image }] },
    metadata: {
      name: `web-${letters}`, namespace: 'default', ownerReferences: [WEB],
    },
  };
}

function read(pods: readonly ReturnType<typeof podOf>[], by = BY): Outcome {
  const entries = pods.map((after, i) => ({
    kind: 'stored', resource: 'pods', by, after, at: (i + 1) * 1e6,
    key: `default/${after.metadata.name}`,
  }));
  return outcomeOf(entries as unknown as JournalEntry[], 9, BY);
}

test('names and nodes of such Pods are free', () => {
  const one = read([podOf('a', 'node-1'), podOf('b', 'node-2')]);
  const other = read([podOf('x', 'node-3'), podOf('y', 'node-3')]);
  assert.deepEqual(compare(one, other), []);
});

test('their number and what they run are not', () => {
  const two = read([podOf('a', 'node-1'), podOf('b', 'node-2')]);
  const [fewer] = compare(two, read([podOf('a', 'node-1')]));
  assert.deepEqual(fewer?.path, ['count']);
  const [changed] = compare(read([podOf('a', 'node-1')]),
    read([podOf('a', 'node-1', 'redis')]));
  assert.match(changed!.path.join('.'), /^each\.0\.spec\.containers/);
});

test('what others make has its name', () => {
  const { courses } = read([podOf('a', 'node-1')], 'kubectl');
  assert.ok(courses.has('pods default/web-a'));
});
