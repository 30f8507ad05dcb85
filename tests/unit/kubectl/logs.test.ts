// Tests container logs and `kubectl logs`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import { Shell } from './run.ts';

interface Container {
  readonly name?: string;
  readonly script: string;
  readonly image?: string;
}

function containerText({ name = 'c', script, image = 'busybox' }: Container) {
  const command = `[sh, -c, ${JSON.stringify(script)}]`;
  return `\n  - {name: ${name}, image: ${image}, command: ${command}}`;
}

function pod(name: string, containers: readonly Container[], more = '') {
  return `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name.split('-')[0]}}}
spec:
  ${more}
  containers:${containers.map(containerText).join('')}
`;
}

function running(...manifests: string[]): Shell {
  const shell = new Shell({ epoch: '2026-01-31T08:00:00Z' });
  shell.run('create -f -', manifests.join('---'));
  shell.cluster.run('10s');
  return shell;
}

const COUNTS = 'for i in 1 2 3 4; do echo line $i; sleep 1; done; sleep 600';

test('a container writes, and its log has all of it, errors too', () => {
  const shell = running(pod('web', [{
    script: 'echo one; echo two >&2; printf three; nosuch; sleep 600',
  }]));
  assert.equal(shell.say('logs web'),
    'one\ntwo\nsh: nosuch: not found');
  assert.equal(shell.run('logs web').code, 0);
});

test('only the last lines, or those of the last seconds, are shown', () => {
  const shell = running(pod('web', [{ script: COUNTS }]));
  assert.equal(shell.say('logs web --tail=2'), 'line 3\nline 4');
  assert.equal(shell.say('logs web --tail=0'), '');
  assert.equal(shell.say('logs web --since=1h --limit-bytes=7'), 'line 1');
  shell.cluster.run('1m');
  assert.equal(shell.say('logs web --since=30s'), '');
  const lines = shell.say('logs web --timestamps').split('\n');
  assert.equal(lines.length, 4);
  for (const line of lines) {
    assert.match(line, /^2026-01-31T08:00:0\d\.\d{6}000Z line \d$/);
  }
  const third = lines[2]!.split(' ')[0];
  assert.equal(shell.say(`logs web --since-time=${third}`), 'line 3\nline 4');
});

test('who follows a log has all lines once the container has ended', () => {
  const shell = running(pod('job', [{
    script: 'echo begin; sleep 70; echo end',
  }], 'restartPolicy: Never'));
  const { now } = shell.cluster;
  assert.equal(shell.say('logs -f job --tail=1'), 'begin\nend');
  assert.ok(shell.cluster.now - now > 55_000);
});

test('the run before the last restart is asked for apart', () => {
  const shell = running(pod('web', [{
    script: 'date; echo oops; exit 1',
  }]));
  shell.cluster.run('2s');
  const now = shell.say('logs web');
  const before = shell.say('logs web -p');
  assert.match(before, /^.*2026.*\noops$/);
  assert.notEqual(now, before);
});

test('of several containers one is chosen, or all are shown', () => {
  const shell = running(pod('web', [
    { name: 'app', script: 'echo app; sleep 600' },
    { name: 'proxy', script: 'echo proxy; sleep 600' },
  ], "initContainers: [{name: first, image: busybox, command: ['echo', first]}]"
  ));
  assert.equal(shell.say('logs web'), 'app\nDefaulted container "app" out of: '
    + 'app, proxy, first (init)');
  assert.equal(shell.say('logs web proxy'), 'proxy');
  assert.equal(shell.say('logs web -c first'), 'first');
  assert.equal(shell.say('logs web --all-containers --prefix'),
    '[pod/web/first] first\n[pod/web/app] app\n[pod/web/proxy] proxy');
  assert.equal(shell.say('logs web -c no'),
    'error: container no is not valid for pod web out of: '
      + 'app, proxy, first (init)');
  shell.run('debug web --image=busybox -c look -- echo seen');
  shell.cluster.run('5s');
  assert.equal(shell.say('logs web -c look'), 'seen');
  assert.match(shell.say('logs web'), /: app, proxy, look \(ephem\), first /);
});

test('Pods are found by label, and by what made them', () => {
  const shell = running(pod('web-1', [{ script: COUNTS }]),
    pod('web-2', [{ script: 'echo two; sleep 600' }]));
  assert.equal(shell.say('logs -l app=web --tail=1 --prefix'),
    '[pod/web-1/c] line 4\n[pod/web-2/c] two');
  assert.equal(shell.say('logs -l app=no'),
    'No resources found in default namespace.');
  shell.run('create deployment shop --image=busybox --replicas=2 -- '
    + "sh -c 'echo open; sleep 600'");
  shell.cluster.run('10s');
  assert.match(shell.say('logs deploy/shop'),
    /^open\nFound 2 pods, using pod\/shop-\w+-\w+$/);
  assert.match(shell.say('logs deploy/shop --all-pods'),
    /^(\[pod\/shop-\w+-\w+\/busybox\] open\n?){2}$/);
});

test('a container without a log is a refusal in upstream\'s words', () => {
  const shell = running(
    pod('typo', [{ script: 'true', image: 'busybox:no-such' }]),
    pod('web', [{ script: 'sleep 600' }]),
    pod('far', [{ script: 'true' }], 'nodeSelector: {no: node}'),
  );
  const refusal = 'Error from server (BadRequest): container "c" in pod '
    + '"typo" is waiting to start: ';
  assert.match(shell.say('logs typo'), new RegExp(`^${
    refusal.replace(/[()]/g, '\\$&')}(trying and failing to pull image|`
    + 'image can\'t be pulled)$'));
  assert.equal(shell.say('logs web -p'), 'Error from server (BadRequest): '
    + 'previous terminated container "c" in pod "web" not found');
  assert.equal(shell.say('logs far'), '');
  assert.equal(shell.say('logs nobody'),
    'error: error from server (NotFound): pods "nobody" not found in namespace '
      + '"default"');
});

test('the API server tells a log over HTTP, as plain text', () => {
  let told: unknown;
  const cluster = createCluster({ slots: {
    'controllers/reader': (ctx) => ctx.spawn('reader', function* () {
      yield* ctx.clock.sleep(10_000);
      told = yield* ctx.client.request({
        method: 'GET',
        path: '/api/v1/namespaces/default/pods/web/log?tailLines=1&follow=true',
      });
    }),
  } });
  cluster.kubectl(['create', '-f', '-'], pod('web', [{
    script: 'echo one; echo two; sleep 12; echo three',
  }], 'restartPolicy: Never'));
  cluster.run('30s');
  assert.deepEqual(told, {
    code: 200, headers: { 'Content-Type': 'text/plain' }, body: 'two\nthree\n',
  });
});

test('the API server asks for a name where there are several containers',
  () => {
    let refusal = '';
    const cluster = createCluster({ slots: {
      'controllers/reader': (ctx) => ctx.spawn('reader', function* () {
        yield* ctx.clock.sleep(10_000);
        yield* ctx.client.pods.log('default/web').catch(
          (error: Error) => { refusal = error.message; });
      }),
    } });
    cluster.kubectl(['create', '-f', '-'], pod('web', [
      { name: 'a', script: 'sleep 99' }, { name: 'b', script: 'sleep 99' },
    ], 'initContainers: [{name: i, image: busybox, command: [sleep, "0"]}]'));
    cluster.run('20s');
    assert.equal(refusal, 'a container name must be specified for pod web, '
      + 'choose one of: [a b] or one of the init containers: [i]');
  });
