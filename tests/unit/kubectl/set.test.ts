// Tests that each `kubectl set` subcommand changes only the field that it is
// meant for, and reports the change once.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { Shell } from './run.ts';

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      initContainers:
      - {name: first, image: "busybox:1.36", command: ["true"]}
      containers:
      - name: web
        image: busybox:1.36
        command: [sleep, "9999"]
        env:
        - {name: A, value: "1"}
        - name: ME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
      - {name: web-side, image: "busybox:1.36", command: [sleep, "9999"]}
`;

function shellWithWeb(): Shell {
  const shell = new Shell();
  shell.run('create -f -', WEB);
  return shell;
}

function podOf(shell: Shell): v1.PodSpec {
  const deployment = shell.cluster.object('deployments.apps', 'default/web');
  return (deployment as unknown as {
    readonly spec: { readonly template: { readonly spec: v1.PodSpec } };
  }).spec.template.spec;
}

test('set image changes a container, or all of them', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('set image deploy web web=busybox:1.35'),
    'deployment.apps/web image updated');
  const images = (): readonly string[] => {
    const { initContainers = [], containers } = podOf(shell);
    return [...initContainers, ...containers]
      .map(({ image = '' }) => image.slice(-2));
  };
  assert.deepEqual(images(), ['36', '35', '36']);
  assert.equal(shell.say("set image deploy/web '*=busybox:1.37'"),
    'deployment.apps/web image updated');
  assert.deepEqual(images(), ['37', '37', '37']);
  // Setting the same image again prints nothing.
  assert.equal(shell.say("set image deploy/web '*=busybox:1.37'"), '');
});

test('set image does what it can, and tells what it cannot', () => {
  const shell = shellWithWeb();
  const done = shell.run('set image deploy/web nope=x web=busybox:1.35');
  assert.deepEqual([done.stdout, done.stderr, done.code], [
    'deployment.apps/web image updated\n',
    'error: unable to find container named "nope"\n', 1,
  ]);
  assert.equal(shell.say('set image svc/kubernetes a=b'), 'error: '
    + 'services/kubernetes the object is not a pod or does not have a pod '
    + 'template: *v1.Service');
});

test('set env sets, replaces and removes, in place', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('set env deploy/web -c web B=2 A=3 ME-'),
    'deployment.apps/web env updated');
  assert.deepEqual(podOf(shell).containers.map(({ env }) => env), [
    [{ name: 'A', value: '3' }, { name: 'B', value: '2' }], undefined,
  ]);
  assert.equal(shell.say('set env deploy/web A=4 --overwrite=false'),
    "error: 'A' already has a value (3), and --overwrite is false");
  assert.equal(shell.say('set env deploy/web -c none A=4'), 'Warning: '
    + 'Deployment/web does not have any containers matching "none"');
});

test('set env takes keys of a ConfigMap or a Secret', () => {
  const shell = shellWithWeb();
  shell.run('create configmap conf --from-literal=sky.color=blue '
    + '--from-literal=SEA=green');
  assert.equal(
    shell.say("set env deploy/web -c 'web-*' --from=cm/conf --prefix=X_"),
    'deployment.apps/web env updated\n'
      + 'Warning: key sky.color transferred to SKY_COLOR',
  );
  const list = shell.say('set env deploy/web --list');
  assert.equal(list, `# Deployment web, container web
A=1
# ME from field path metadata.name
# Deployment web, container web-side
# X_SEA from configmap conf, key SEA
# X_SKY_COLOR from configmap conf, key sky.color
# Deployment web, container first`);
});

test('set env --list --resolve looks references up', () => {
  const shell = new Shell();
  shell.run('create configmap conf --from-literal=color=blue');
  shell.run('create secret generic key --from-literal=word=hope');
  const sources = Object.entries({
    B: { configMapKeyRef: { name: 'conf', key: 'color' } },
    C: { secretKeyRef: { name: 'key', key: 'word' } },
    D: { fieldRef: { fieldPath: 'metadata.name' } },
    E: { resourceFieldRef: { resource: 'limits.memory' } },
    F: { secretKeyRef: { name: 'key', key: 'no' } },
  });
  const env = [{ name: 'A', value: '1' },
    ...sources.map(([name, valueFrom]) => ({ name, valueFrom }))];
  const resources = { limits: { memory: '1Ki' } };
  shell.run('create -f -', JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' },
    spec: { containers: [{ name: 'c', image: 'x', env, resources }] },
  }));
  assert.deepEqual(shell.run('set env pod/p --list --resolve'), {
    code: 0,
    stdout: '# Pod p, container c\nA=1\nB=blue\nC=hope\nD=p\nE=1024\n'
      + '# F from secret key, key no\n',
    stderr: 'error retrieving reference for F: key no not found in secret '
      + 'key\n',
  });
});

test('set resources adds to what is there', () => {
  const shell = shellWithWeb();
  shell.run('set resources deploy/web -c web --limits=cpu=1,memory=1Gi');
  assert.equal(
    shell.say('set resources deploy/web -c web --limits=cpu=2 '
      + '--requests=cpu=10m'),
    'deployment.apps/web resource requirements updated',
  );
  assert.deepEqual(podOf(shell).containers[0]!.resources, {
    limits: { cpu: '2', memory: '1Gi' }, requests: { cpu: '10m' },
  });
});

test('set serviceaccount, selector and subject change their one field', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('set serviceaccount deploy web robot'),
    'deployment.apps/web serviceaccount updated');
  assert.equal(podOf(shell).serviceAccountName, 'robot');
  shell.run('create service clusterip web --tcp=80');
  assert.equal(shell.say('set selector service web tier=front,track=new'),
    'service/web selector updated');
  const service = shell.cluster.object('services', 'default/web');
  assert.deepEqual((service as v1.Service).spec.selector,
    { tier: 'front', track: 'new' });
  shell.run('create rolebinding r --role=a --user=ada');
  assert.equal(shell.say('set subject rolebinding r --user=jane --user=ada'),
    'rolebinding.rbac.authorization.k8s.io/r subjects updated');
  assert.match(shell.say('get rolebinding r -o wide'), /ada, jane/);
});

test('a dry run prints the object as it would be', () => {
  const shell = shellWithWeb();
  const line = 'set image deploy/web web=busybox:1.35 --dry-run=client';
  assert.equal(shell.say(line), 'deployment.apps/web image updated (dry run)');
  assert.match(shell.say(`${line} -o yaml`), /image: busybox:1.35/);
  assert.equal(podOf(shell).containers[0]!.image, 'busybox:1.36');
});

test('a dry run of the server asks it, and changes nothing', () => {
  const shell = shellWithWeb();
  const line = 'set image deploy/web --dry-run=server';
  assert.equal(shell.say(`${line} web=busybox:1.35`),
    'deployment.apps/web image updated (server dry run)');
  assert.match(shell.say(`${line} web=`), /^error: failed to patch image/);
  assert.equal(podOf(shell).containers[0]!.image, 'busybox:1.36');
});

const FILE = `apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: old}, ports: [{port: 80}]}
`;

test('a file names what set changes; with --local it is changed itself', () => {
  const shell = shellWithWeb();
  shell.run('create -f -', FILE);
  assert.equal(shell.say('set selector -f - app=new', FILE),
    'service/web selector updated');
  const service = shell.cluster.object('services', 'default/web') as v1.Service;
  assert.deepEqual(service.spec.selector, { app: 'new' });
  assert.match(shell.say('set selector --local -f - app=here -o yaml', FILE),
    /^metadata:\n {2}name: web\nspec:[^]*selector:\n {4}app: here$/m);
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: p}\n'
    + 'spec: {containers: [{name: a, image: b}, {name: c, image: d}]}\n';
  assert.match(shell.say('set image --local -f - a=x -o yaml', pod),
    /- image: x\n {4}name: a\n {2}- image: d\n {4}name: c$/);
  assert.match(shell.say('set image --local pod/p a=x'),
    /^error: you must specify resources by --filename when --local is set\./);
});

test('rollout history shows what --record noted', () => {
  const shell = shellWithWeb();
  shell.run('set image deploy/web web=busybox:1.35 --record');
  shell.cluster.run('1s');
  assert.match(shell.say('rollout history deploy/web'), new RegExp('^2 +'
    + 'kubectl set image deploy/web web=busybox:1.35 --record=true$', 'm'));
});

function refuses(line: string, sentence: string): void {
  test(`kubectl set ${line} is refused`, () => {
    const { stdout, stderr, code } = new Shell().run(`set ${line}`);
    assert.deepEqual([stdout, stderr, code], ['', `error: ${sentence}\n`, 1]);
  });
}

refuses('image deploy/web a=b deploy/x', 'all resources must be specified '
  + 'before image changes: deploy/x');
refuses("image deploy/web a=b '*=c'", 'all containers are already specified by '
  + '*, but saw more than one container_name=container_image pairs');
refuses('image a=b', 'one or more resources must be specified as <resource> '
  + '<name> or <resource>/<name>');
refuses('env deploy/web', 'at least one environment variable must be provided');
refuses('env deploy/web A=1 A-', 'can not both modify and remove the same '
  + 'environment variable in the same command');
refuses('env deploy/web --keys=a', 'when specifying --keys, a configmap or '
  + 'secret must be provided with --from');
refuses('resources deploy/web', 'you must specify an update to requests or '
  + 'limits (in the form of --requests/--limits)');
refuses('resources deploy/web --limits=cpu', 'invalid argument syntax cpu, '
  + 'expected <resource>=<value>');
refuses('selector deploy/web a=b',
  'setting a selector is only supported for Services');
refuses('subject rolebinding/x', 'you must specify at least one value of user, '
  + 'group or serviceaccount');
