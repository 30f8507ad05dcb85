// Tests `kubectl cordon`, `uncordon` and `drain`: node selection, dry runs and
// failures.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const BUDGET = `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
`;

function shellWithWeb(nodes: number): Shell {
  const shell = new Shell({ nodes });
  shell.run('create deployment web --image=busybox:1.36 -- sleep 9999');
  shell.cluster.run('20s');
  return shell;
}

test('nodes are chosen by name or by label, and all have to be there', () => {
  const shell = new Shell({ nodes: 3 });
  shell.run('label nodes node-1 node-3 zone=a');
  assert.equal(shell.say('cordon -l zone=a'),
    'node/node-1 cordoned\nnode/node-3 cordoned');
  assert.equal(shell.say('uncordon node-1 node/node-2 --dry-run=client'),
    'node/node-1 uncordoned (dry run)\n'
      + 'node/node-2 already uncordoned (dry run)');
  assert.equal(shell.say('uncordon node-1 --dry-run=server'),
    'node/node-1 uncordoned (server dry run)');
  assert.equal(shell.say('cordon node-2 node-9'),
    'Error from server (NotFound): nodes "node-9" not found');
  const { stdout } = shell.run('get nodes --no-headers');
  assert.deepEqual(stdout.match(/SchedulingDisabled|Ready /g),
    ['SchedulingDisabled', 'Ready ', 'SchedulingDisabled']);
  assert.equal(shell.say('cordon node-1 -l zone=a'),
    'error: cannot specify both a node name and a --selector option\n'
      + "See 'kubectl cordon -h' for help and examples");
  assert.equal(shell.say('drain -l zone=a'), [
    'node/node-1 already cordoned', 'node/node-3 already cordoned',
    'node/node-1 drained', 'node/node-3 drained',
  ].join('\n'));
  assert.equal(shell.say('cordon -l zone=none'), '');
});

test('a rehearsed drain moves no Pod', () => {
  const shell = shellWithWeb(1);
  const pod = shell.say('get pods -o name');
  const name = pod.replace('pod/', '');
  for (const [how, note] of [['client', 'dry run'],
    ['server', 'server dry run']] as const) {
    assert.equal(shell.say(`drain node-1 --dry-run=${how}`), [
      `node/node-1 cordoned (${note})`,
      `evicting pod default/${name} (${note})`,
      `node/node-1 drained (${note})`,
    ].join('\n'));
  }
  shell.run('drain node-1 --disable-eviction --dry-run=server');
  shell.cluster.run('60s');
  assert.equal(shell.say('get pods -o name'), pod);
  assert.match(shell.say('get nodes'), / Ready /);
});

test('a budget holds up who is evicted, and not who is deleted', () => {
  const shell = shellWithWeb(1);
  shell.run('create -f -', BUDGET);
  shell.cluster.run('5s');
  const name = shell.say('get pods -o name').replace('pod/', '');
  const late = shell.run('drain node-1 --timeout=3s');
  assert.equal(late.code, 1);
  assert.match(late.stderr, new RegExp(`^error when evicting pods/"${name}" `));
  assert.match(late.stderr, new RegExp('\nThere are pending pods in node '
    + '"node-1" when an error occurred: global timeout reached: 3s\n'
    + `pod/${name}\nerror: unable to drain node "node-1" due to error: `));
  assert.equal(shell.say('drain node-1 --disable-eviction'),
    `node/node-1 already cordoned\npod/${name} deleted\nnode/node-1 drained`);
});

test('a node that cannot be drained keeps no other from it', () => {
  const shell = new Shell({ nodes: 2 });
  shell.run('create -f -', `
apiVersion: v1
kind: Pod
metadata: {name: alone}
spec: {nodeName: node-1, containers: [{name: c, image: nginx}]}
`);
  shell.cluster.run('10s');
  const why = 'cannot delete Pods that declare no controller (use --force to '
    + 'override): default/alone';
  assert.deepEqual(shell.run('drain node-1 node-2'), {
    stdout: 'node/node-1 cordoned\nnode/node-2 cordoned\nnode/node-2 drained\n',
    stderr: `error: unable to drain node "node-1" due to error: ${why}, `
      + 'continuing command...\nThere are pending nodes to be drained:\n'
      + ` node-1\n${why}\n`,
    code: 1,
  });
});
