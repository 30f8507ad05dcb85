// Tests the conditions and timeouts of `kubectl wait`. The expected text is
// what a real kubectl printed for the same commands against the same API
// server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const shell = new Shell({ nodes: 1 });
shell.run('run web --image=busybox:1.36 -- sleep 3600');
shell.run('run bad --image=busybox:1.36 --labels=x=bad -- false');
shell.cluster.run('5s');

function says(line: string, text: string, code: number): void {
  test(`wait ${line}`, () => {
    const { stdout, stderr, code: found } = shell.run(`wait ${line}`);
    assert.deepEqual([`${stdout}${stderr}`, found],
      [text === '' ? '' : `${text}\n`, code]);
  });
}

const READY = 'pod/web condition met';
says('pod/web --for=condition=Ready', READY, 0);
says('pod/web --for=condition=ready=TRUE', READY, 0);
says('pod web --for=jsonpath={.status.phase}=Running', READY, 0);
says('pod/web --for=jsonpath=.status.podIP', READY, 0);
says('pod/web --for=jsonpath={.status.conditions[?(@.type=="Ready")].status}='
  + 'True', READY, 0);
says('pod/web --for=create --for=condition=Ready', `${READY}\n${READY}`, 0);
says('pod/nope --for=delete', '', 0);
says('pod/web --for=condition=Ready=false --timeout=1s',
  'error: timed out waiting for the condition on pods/web', 1);
says('pod/web --for=condition=Nope --timeout=0',
  'error: condition not met for pods/web', 1);
says('pods --all --for=condition=Nope --timeout=1s',
  'timed out waiting for the condition on pods/bad\n'
    + 'timed out waiting for the condition on pods/web', 1);
says('pod/nope --for=condition=Ready',
  'Error from server (NotFound): pods "nope" not found', 1);
says('pod/nope --for=create --timeout=1s',
  'error: timed out waiting for the condition', 1);
says('pods -l a=b --for=condition=Ready',
  'error: no matching resources found', 1);
says('pods --for=condition=Ready', 'error: resource(s) were provided, but no '
  + 'name was specified', 1);
says('pod/web', 'error: unrecognized condition: ""', 1);
says('pod/web --for=rain', 'error: unrecognized condition: "rain"', 1);

test('a wait ends as soon as its condition is met', () => {
  const { cluster } = new Shell({ nodes: 1 });
  const line = 'wait pod/late --for=create --for=condition=Ready --timeout=1m';
  const command = cluster.kubectl(line.split(' '));
  cluster.run('10s');
  assert.equal(command.result?.code, undefined);
  cluster.kubectl(['run', 'late', '--image=busybox:1.36', '--', 'sleep', '99']);
  cluster.run('5s');
  assert.equal(command.stdout,
    'pod/late condition met\npod/late condition met\n');
});

test('a wait for several deletions sees what goes meanwhile', () => {
  const { cluster } = new Shell({ nodes: 1 });
  const names = ['a', 'b', 'c', 'd'];
  for (const name of names) cluster.kubectl(['create', 'configmap', name]);
  cluster.run('1s');
  const command = cluster.kubectl(
    ['wait', ...names.map((name) => `cm/${name}`), '--for=delete'],
  );
  cluster.run('1s');
  for (const name of names.toReversed()) {
    cluster.kubectl(['delete', 'configmap', name]);
  }
  cluster.run('1s');
  assert.equal(command.stdout, names.map((name) =>
    `configmap/${name} condition met\n`).join(''));
  assert.equal(command.result?.code, 0);
});

test('a wait for a deletion does not take a new object for the old one', () => {
  const { cluster } = new Shell({ nodes: 1 });
  cluster.kubectl(['create', 'configmap', 'c']);
  cluster.run('1s');
  const command = cluster.kubectl(['wait', 'cm/c', '--for=delete']);
  cluster.run('1s');
  assert.equal(command.result?.code, undefined);
  cluster.kubectl(['delete', 'cm', 'c']);
  cluster.kubectl(['create', 'configmap', 'c']);
  cluster.run('1s');
  assert.equal(command.stdout, 'configmap/c condition met\n');
});
