// Tests the `kubectl get` flags --chunk-size, --server-print, --subresource and
// -k.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

function rowsOf(text: string): readonly (readonly string[])[] {
  return text.split('\n').map((line) => line.split(/ +/));
}

test('a long list comes in parts, and is sorted as a whole', () => {
  const shell = new Shell({ nodes: 5 });
  const whole = shell.say('get nodes');
  const { stdout, stderr } = shell.run('get nodes --chunk-size=2 -v=6');
  assert.equal(stdout, `${whole}\n`);
  assert.equal(stderr.match(/\/api\/v1\/nodes\?limit=2/g)?.length, 3);
  assert.equal(shell.run('get nodes -v=6 --chunk-size=0').stderr
    .match(/nodes\?/g), null);
  shell.run('label node node-1 place=z');
  shell.run('label node node-5 place=a');
  const sorted = shell.say('get nodes --chunk-size=2 --no-headers -l place '
    + '--sort-by=.metadata.labels.place');
  assert.deepEqual(rowsOf(sorted).map(([name]) => name), ['node-5', 'node-1']);
  assert.equal(shell.say('get nodes --chunk-size=1 -o name').split('\n').length,
    5);
});

test('without the server\'s columns there are names and ages', () => {
  const shell = new Shell({ nodes: 2 });
  const rows = rowsOf(shell.say('get nodes --server-print=false'));
  assert.deepEqual(rows.map(([name, , more]) => [name, more]),
    [['NAME', undefined], ['node-1', undefined], ['node-2', undefined]]);
});

test('a Scale has columns of its own', () => {
  const shell = new Shell();
  shell.run('create deployment web --image=busybox --replicas=3 -- sleep 99');
  const [head, row] = rowsOf(shell.say('get deploy web --subresource=scale'));
  assert.deepEqual(head, ['NAME', 'DESIRED', 'AVAILABLE', 'AGE']);
  assert.deepEqual(row!.slice(0, 2), ['web', '3']);
  assert.match(shell.say('get deploy web --subresource=status'),
    /^NAME +READY +UP-TO-DATE/);
});

test('objects may be those of a kustomization', () => {
  const shell = new Shell();
  const input = { stdin: '', files: {
    'web/kustomization.yaml': 'resources: [till.yaml]\nnamePrefix: my-\n',
    'web/till.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: till}',
  } };
  shell.run('apply -k web', input);
  assert.equal(shell.say('get -k web -o name', input), 'configmap/my-till');
});
