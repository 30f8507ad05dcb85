// Tests `kubectl scale` and `patch`, including dry runs and errors.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { appsv1 } from '@clusterwright/engine';
import { Shell } from './run.ts';

function shellWithWeb(): Shell {
  const shell = new Shell();
  shell.run('create deployment web --image=busybox:1.36 -- sleep 3600');
  shell.cluster.run('5s');
  return shell;
}

function replicas({ cluster }: Shell): number | undefined {
  return cluster.object<appsv1.Deployment>('deployments.apps', 'default/web')!
    .spec.replicas;
}

const FILE = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n';

test('a dry run shows the new size and scales nothing', () => {
  const shell = shellWithWeb();
  const line = 'scale deploy web --replicas=3';
  assert.equal(shell.say(`${line} --dry-run=client`),
    'deployment.apps/web scaled (dry run)');
  assert.equal(shell.say(`${line} --dry-run=server`),
    'deployment.apps/web scaled (server dry run)');
  assert.match(shell.say(`${line} --dry-run=client -o yaml`), /replicas: 3$/m);
  assert.equal(replicas(shell), 1);
});

test('scale takes its object from a file', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('scale -f - --replicas=2 -o name', FILE),
    'deployment.apps/web');
  assert.equal(replicas(shell), 2);
});

test('scale has conditions, and may wait for the Pods', () => {
  const shell = shellWithWeb();
  const line = 'scale deploy web --replicas=2';
  assert.equal(shell.say(`${line} --current-replicas=3`),
    'error: Expected replicas to be 3, was 1');
  assert.match(shell.say(`${line} --resource-version=1`),
    /^error: Expected resource version to be 1, was \d+$/);
  assert.equal(shell.say(`${line} --current-replicas=1 --timeout=1m`),
    'deployment.apps/web scaled');
  const { status } = shell.cluster
    .object<appsv1.Deployment>('deployments.apps', 'default/web')!;
  assert.equal(status.replicas, 2);
  shell.cluster.crash('kube-controller-manager');
  assert.equal(shell.say('scale deploy web --replicas=5 --timeout=9s'),
    'error: timed out waiting for "web" to be synced');
  assert.equal(replicas(shell), 5);
});

test('a patch of the scale is a Scale, one of the status is no spec', () => {
  const shell = shellWithWeb();
  assert.equal(shell.say('patch deploy web --subresource=scale --type=merge '
    + '-p {"spec":{"replicas":2}}'), 'scale.autoscaling/web patched');
  assert.equal(replicas(shell), 2);
  shell.run('patch deploy web --subresource=status '
    + '-p {"spec":{"replicas":7},"status":{"collisionCount":4}}');
  const { spec, status } = shell.cluster
    .object<appsv1.Deployment>('deployments.apps', 'default/web')!;
  assert.deepEqual([spec.replicas, status.collisionCount], [2, 4]);
  assert.equal(shell.say('patch deploy web --subresource=x -p {"a":1}'),
    'Error from server (NotFound): the server could not find the requested '
      + 'resource');
});

test('a dry run of a patch prints what would be, and keeps nothing', () => {
  const shell = shellWithWeb();
  const line = 'patch deploy web -p {"spec":{"replicas":3}}';
  assert.equal(shell.say(`${line} --dry-run=client`),
    'deployment.apps/web patched (dry run)');
  assert.equal(shell.say(`${line} --dry-run=server`),
    'deployment.apps/web patched (server dry run)');
  assert.match(shell.say(`${line} --dry-run=client -o yaml`), /replicas: 3$/m);
  assert.equal(replicas(shell), 1);
  assert.equal(shell.say('patch deploy web -p {"spec":{"replicas":1}} '
    + '--dry-run=client'), 'deployment.apps/web patched (no change) (dry run)');
  assert.match(shell.say('patch deploy web --type=json --dry-run=client '
    + '-o yaml -p [{"op":"replace","path":"/spec/replicas","value":4}]'),
  /replicas: 4$/m);
});

test('a patch may stand in a file, and be applied to a file', () => {
  const shell = shellWithWeb();
  const files = { 'p.yaml': 'spec: {replicas: 2}', 'web.yaml': FILE };
  assert.equal(shell.say('patch deploy web --patch-file=p.yaml', { files }),
    'deployment.apps/web patched');
  assert.equal(replicas(shell), 2);
  assert.equal(shell.say('patch --local -f web.yaml --patch-file ./p.yaml -o '
    + 'yaml', { files }), 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n'
    + '  name: web\nspec:\n  replicas: 2');
  assert.equal(shell.say('patch deploy web --patch-file=q', { files }),
    'error: unable to read patch file: open q: no such file or directory');
  assert.equal(shell.say('patch deploy web --patch-file=p.yaml -p x'),
    'error: cannot specify --patch and --patch-file together');
  assert.equal(shell.say('patch deploy web --local -p {"a":1}'),
    'error: cannot specify --local and server resources');
});
