// Tests ReplicationControllers: defaulting, validation, and reconciliation by
// the ReplicaSet controller's logic.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { ControlPlane } from '../../../../harness/control-plane.ts';
import { Shell } from '../../../kubectl/run.ts';

const template = {
  metadata: { labels: { app: 'web', tier: 'front' } },
  spec: { containers: [{
    name: 'nginx', image: 'nginx:1.27', ports: [{ containerPort: 80 }],
  }] },
};

function manifest(spec: object = {}, name = 'web'): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'ReplicationController', metadata: { name },
    spec: { template, ...spec },
  });
}

/** Creates a cluster with a ReplicationController that has two Pods. */
function withTwo(): Shell {
  const shell = new Shell({ nodes: 2 });
  shell.say('apply -f -', manifest({ replicas: 2 }));
  shell.cluster.run('10s');
  return shell;
}

function podsOf({ cluster }: Shell): readonly v1.Pod[] {
  return cluster.objects<v1.Pod>('pods').filter(({ metadata }) =>
    metadata.deletionTimestamp === undefined);
}

function ownersOf(shell: Shell): readonly (string | undefined)[] {
  return podsOf(shell).map(({ metadata: { ownerReferences } }) =>
    ownerReferences?.[0]?.kind);
}

test('labels and selector are those of the template by default', () => {
  const shell = withTwo();
  const { metadata, spec, status } = shell.cluster
    .object<v1.ReplicationController>('replicationcontrollers', 'default/web')!;
  const { labels } = template.metadata;
  assert.deepEqual([metadata.labels, spec.selector], [labels, labels]);
  assert.deepEqual(status, {
    replicas: 2, fullyLabeledReplicas: 2, readyReplicas: 2,
    availableReplicas: 2, observedGeneration: 1,
  });
  assert.equal(shell.say('get rc -o wide'), [
    'NAME   DESIRED   CURRENT   READY   AGE   CONTAINERS   IMAGES       '
      + 'SELECTOR',
    'web    2         2         2       10s   nginx        nginx:1.27   '
      + 'app=web,tier=front',
  ].join('\n'));
  assert.equal(
    shell.say('get --raw /api/v1/namespaces/default/replicationcontrollers/'
      + 'web/scale').replace(/.*"status":/, ''),
    '{"replicas":2,"selector":"app=web,tier=front"}}');
});

test('what cannot be one is refused in upstream\'s words', () => {
  const refused = (spec: object): string =>
    new Shell().say('create -f -', manifest(spec));
  const start = 'The ReplicationController "web" is invalid: ';
  assert.equal(refused({ template: undefined }), `${start}\n`
    + '* spec.selector: Required value\n* spec.template: Required value');
  assert.equal(refused({ replicas: -1 }), `${start}spec.replicas: Invalid `
    + 'value: -1: must be greater than or equal to 0');
  assert.equal(refused({ selector: { app: 'db' } }), `${start}spec.template.`
    + 'metadata.labels: Invalid value: {"app":"web","tier":"front"}: '
    + '`selector` does not match template `labels`');
  const spec = { ...template.spec, activeDeadlineSeconds: 5 };
  assert.equal(refused({ template: { ...template, spec } }), `${start}spec.`
    + 'template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds '
    + 'in ReplicationController is not Supported');
});

test('it replaces, adopts and releases Pods', () => {
  const shell = withTwo();
  const [first, second] = podsOf(shell).map(({ metadata: { name } }) => name);
  shell.run(`delete pod ${first} --wait=false`);
  shell.run(`label pod ${second} app=other --overwrite`);
  shell.cluster.run('10s');
  assert.deepEqual(ownersOf(shell).toSorted(),
    ['ReplicationController', 'ReplicationController', undefined]);
  shell.run('delete rc web --cascade=orphan');
  assert.deepEqual(ownersOf(shell), [undefined, undefined, undefined]);
  shell.run('apply -f -', manifest({ replicas: 2 }));
  shell.cluster.run('10s');
  assert.equal(podsOf(shell).length, 3);
  assert.equal(ownersOf(shell).filter(Boolean).length, 2);
});

test('it lets go of Pods that its new selector does not find', () => {
  const shell = withTwo();
  shell.run('replace -f -', manifest({
    replicas: 2, selector: { app: 'new' },
    template: { ...template, metadata: { labels: { app: 'new' } } },
  }));
  shell.cluster.run('10s');
  assert.deepEqual(podsOf(shell).map(({ metadata: { labels }, metadata }) =>
    [labels!['app'], metadata.ownerReferences?.length ?? 0]).toSorted(),
  [['new', 1], ['new', 1], ['web', 0], ['web', 0]]);
});

test('a plain DELETE leaves its Pods, kubectl takes them along', () => {
  const plane = new ControlPlane();
  const path = '/api/v1/namespaces/default/replicationcontrollers';
  plane.send('POST', path, JSON.parse(manifest()));
  const { headers, body } = plane.send('DELETE', `${path}/web`);
  assert.deepEqual((body as v1.Pod).metadata.finalizers, ['orphan']);
  assert.equal(headers['Warning'], undefined);
  const shell = withTwo();
  shell.run('delete rc web');
  shell.cluster.run('40s');
  assert.deepEqual(podsOf(shell), []);
});

test('kubectl exposes it, shows its logs, and rolls nothing out', () => {
  const shell = withTwo();
  assert.equal(shell.say('expose rc web --port=80'), 'service/web exposed');
  assert.deepEqual(shell.cluster.object<v1.Service>('services', 'default/web')!
    .spec.selector, template.metadata.labels);
  assert.match(shell.say('logs rc/web'), /^Found 2 pods, using pod\/web-/m);
  assert.equal(shell.say('rollout status rc/web'), 'error: no status viewer '
    + 'has been implemented for ReplicationController');
  assert.equal(shell.say('scale rc/web --replicas=3'),
    'replicationcontroller/web scaled');
  shell.cluster.run('10s');
  assert.equal(podsOf(shell).length, 3);
});

test('only a cluster that has one watches Pods for them', () => {
  const watches = ({ cluster }: Shell): boolean =>
    [...cluster.entries()].some((entry) => entry.kind === 'request'
      && entry.actor === 'replication-controller'
      && entry.request.resource === 'pods');
  assert.equal(watches(new Shell()), false);
  assert.equal(watches(withTwo()), true);
});

test('a name that no host could have is warned of', () => {
  const warning = 'Warning: metadata.name: this is used in Pod names and '
    + 'hostnames, which can result in surprising behavior; a DNS label is '
    + 'recommended: [must not contain dots]';
  const shell = new Shell();
  assert.equal(shell.say('apply -f -', manifest({}, 'my.web')),
    `replicationcontroller/my.web created\n${warning}`);
  assert.match(shell.say('create deployment my.web --image=nginx'),
    /a DNS label is recommended/);
  assert.equal(shell.say('scale rc/my.web --replicas=2'),
    'replicationcontroller/my.web scaled');
});
