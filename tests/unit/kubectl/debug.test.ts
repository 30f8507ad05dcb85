// Tests `kubectl debug`: Pod copies, node debugging Pods, and profiles.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { Shell } from './run.ts';

const POD = `
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: c
    image: busybox:1.36
    command: [sleep, "9999"]
    readinessProbe: {exec: {command: ['true']}}
`;

function shellWithWeb(): Shell {
  const shell = new Shell({ nodes: 1 });
  shell.run('create -f -', POD);
  shell.cluster.run('5s');
  return shell;
}

function podOf(shell: Shell, name: string): v1.Pod {
  return shell.cluster.object('pods', `default/${name}`) as v1.Pod;
}

test('a copy has another container, and no label that leads to it', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('debug web --copy-to=look --image=busybox:1.35 -c new '
    + '-- sleep 99'), '');
  const { metadata, spec } = podOf(shell, 'look');
  assert.equal(metadata.labels, undefined);
  assert.equal(spec.shareProcessNamespace, true);
  assert.deepEqual(spec.containers.map(({ name, image, readinessProbe }) =>
    [name, image, readinessProbe]),
  [['c', 'busybox:1.36', undefined], ['new', 'busybox:1.35', undefined]]);
  shell.run('debug web --copy-to=same --set-image=*=busybox:1.35 --keep-labels '
    + '--keep-readiness --replace');
  const same = podOf(shell, 'same');
  assert.deepEqual(same.metadata.labels, { app: 'web' });
  assert.deepEqual(same.spec.containers.map(({ image, readinessProbe }) =>
    [image, readinessProbe !== undefined]), [['busybox:1.35', true]]);
  shell.cluster.run('2s');
  assert.equal(podOf(shell, 'web'), undefined);
});

test('a command in a copy is followed to its end', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('debug web --copy-to=look -c c -it -- echo seen'),
    'seen');
  assert.equal(shell.say('debug web -qit --image=busybox', 'echo typed\n'),
    'typed');
});

test('on a node the container has its files at /host', () => {
  const shell = shellWithWeb();
  const lines = shell.say('debug node/node-1 -it --image=busybox -- '
    + 'ls /host/var/log').split('\n');
  const [, name = ''] = /^Creating debugging pod (\S+) with container debugger /
    .exec(lines[0]!) ?? [];
  assert.deepEqual(lines.slice(1), ['containers', 'pods']);
  const { spec } = podOf(shell, name);
  assert.deepEqual([spec.nodeName, spec.hostPID, spec.hostNetwork],
    ['node-1', true, true]);
  assert.equal(shell.say('debug node/node-9 --image=busybox'),
    'Error from server (NotFound): nodes "node-9" not found');
});

test('a profile says what the container may do', () => {
  const shell = shellWithWeb();
  const contextOf = (profile: string): unknown => {
    const name = `by-${profile}`;
    shell.run(`debug web --image=busybox -c ${name} --profile=${profile}`);
    return podOf(shell, 'web').spec.ephemeralContainers
      ?.find((each) => each.name === name)?.securityContext;
  };
  assert.deepEqual(contextOf('general'),
    { capabilities: { add: ['SYS_PTRACE'] } });
  assert.deepEqual(contextOf('netadmin'),
    { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } });
  assert.deepEqual(contextOf('sysadmin'), { privileged: true });
  assert.equal(contextOf('baseline'), undefined);
});

const REFUSED: Readonly<Record<string, string>> = {
  'web': 'you must specify --image when not using --copy-to.',
  'web --image=busybox --profile=all': 'unknown profile: all',
  'web --image=busybox --replace': '--replace may only be used with --copy-to.',
  'web --image=busybox -t':
    '-i/--stdin is required for containers with -t/--tty=true',
  'deploy/web --image=busybox':
    '"apps/v1, Kind=Deployment" not supported by debug',
};

for (const [line, sentence] of Object.entries(REFUSED)) {
  test(`kubectl debug ${line} is refused`, () => {
    assert.equal(shellWithWeb().say(`debug ${line}`), `error: ${sentence}`);
  });
}
