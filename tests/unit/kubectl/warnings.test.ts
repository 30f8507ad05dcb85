// Tests that kubectl prints the API server's warnings and field validation
// errors.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recorded, Shell } from './run.ts';

const pod = (spec: string): string => 'apiVersion: v1\nkind: Pod\n'
  + `metadata: {name: web}\nspec: ${spec}\n`;

const WARNED: readonly (readonly [string, string])[] = [
  ['{nodeSelector: {beta.kubernetes.io/os: linux}, containers: [{name: c, '
    + 'image: x}]}',
  'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use '
    + '"kubernetes.io/os" instead'],
  ['{containers: [{name: c, image: x, resources: {requests: {memory: 1.1Gi'
    + '}}}]}',
  'spec.containers[0].resources.requests[memory]: fractional byte value '
    + '"1181116006400m" is invalid, must be an integer'],
  ['{containers: [{name: c, image: x, env: [{name: A, value: a}, {name: A, '
    + 'value: b}]}]}',
  'spec.containers[0].env[1]: hides previous definition of "A", which may be '
    + 'dropped when using apply'],
];

for (const [spec, text] of WARNED) {
  test(`a Pod is made with a warning of ${text.split(':')[0]}`, () => {
    const { stdout, stderr, code } = new Shell().run('create -f -', pod(spec));
    assert.deepEqual([stdout, stderr, code],
      ['pod/web created\n', `Warning: ${text}\n`, 0]);
  });
}

test('a variable that builds on its former value is fine', () => {
  assert.equal(new Shell().say('create -f -', pod('{containers: [{name: c, '
    + 'image: x, env: [{name: A, value: a}, {name: A, value: "$(A)b"}]}]}')),
  'pod/web created');
});

test("a template's warning comes when it changes, and once", () => {
  const shell = new Shell();
  const web = (image: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: c, image: ${image}, resources: {limits: {memory: 1m}}}
`;
  const warning = 'Warning: spec.template.spec.containers[0].resources.limits'
    + '[memory]: fractional byte value "1m" is invalid, must be an integer';
  assert.equal(shell.say('apply -f -', web('a')),
    `deployment.apps/web created\n${warning}`);
  assert.equal(shell.say('apply -f -', web('a')),
    'deployment.apps/web unchanged');
  assert.equal(shell.say('apply -f -', web('b')),
    `deployment.apps/web configured\n${warning}`);
  shell.run('delete deploy web');
  assert.equal(shell.say('create -f -',
    `${web('a')}---\n${web('a').replace('name: web}', 'name: two}')}`),
  `deployment.apps/web created\ndeployment.apps/two created\n${warning}`);
});

test('a deprecated kind is told of as recorded', () => {
  const { output } = recorded('get').find(({ line }) =>
    line === 'get endpoints')!;
  const [warning] = output.split('\n');
  assert.equal(new Shell().run('get endpoints').stderr.split('\n')[0], warning);
});

const MISSPELT = pod('{restartpolicy: Never, containers: [{name: c, image: x, '
  + 'commnd: [a]}]}');

test('unknown fields are refused, told or passed over, as one asks', () => {
  const shell = new Shell();
  assert.equal(shell.say('create -f -', MISSPELT),
    'Error from server (BadRequest): error when creating "STDIN": Pod in '
      + 'version "v1" cannot be handled as a Pod: strict decoding error: '
      + 'unknown field "spec.containers[0].commnd", unknown field '
      + '"spec.restartpolicy"');
  assert.equal(shell.say('apply --validate=warn -f -', MISSPELT),
    'pod/web created\n'
      + 'Warning: unknown field "spec.containers[0].commnd"\n'
      + 'Warning: unknown field "spec.restartpolicy"');
  shell.run('delete pod web --force');
  assert.equal(shell.say('create --validate=false -f -', MISSPELT),
    'pod/web created');
  assert.equal(shell.run('patch pod web -p {"nope":1}').stderr,
    'Warning: unknown field "nope"\n');
});

test('what get prints of several objects can be applied', () => {
  const shell = new Shell();
  const map = (name: string): string => 'apiVersion: v1\nkind: ConfigMap\n'
    + `metadata: {name: ${name}}\ndata: {a: b}\n`;
  shell.run('apply -f -', `${map('a')}---\n${map('b')}`);
  const saved = shell.say('get cm a b -o yaml');
  const list = shell.say('get cm -o yaml');
  shell.run('delete cm a b');
  const fresh = (text: string): string =>
    text.replace(/^ +(resourceVersion|uid): .*\n/gm, '');
  assert.equal(shell.say('apply -f -', fresh(saved)),
    'configmap/a created\nconfigmap/b created');
  assert.match(list, /^- apiVersion: v1$/m);
  assert.match(list, /^ {2}kind: ConfigMap$/m);
});

test('whoever asks for Endpoints is told of EndpointSlices', () => {
  const { stderr } = new Shell().run('get endpoints');
  assert.equal(stderr, 'Warning: v1 Endpoints is deprecated in v1.33+; use '
    + 'discovery.k8s.io/v1 EndpointSlice\n');
});

test('a list that was got as YAML can be applied', () => {
  const shell = new Shell();
  for (const name of ['a', 'b']) shell.run(`create configmap ${name}`);
  const { stdout } = shell.run('get configmaps a b -o yaml');
  const { code, stdout: said } = shell.run('apply -f -', stdout);
  assert.deepEqual([said, code],
    ['configmap/a configured\nconfigmap/b configured\n', 0]);
});

const object = (kind: string, more: string, apiVersion = 'v1'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a.b}\n${more}`;

/** Manifests, with the warnings that Kubernetes 1.36 returns for them. */
const FURTHER: readonly (readonly [string, readonly string[]])[] = [
  [object('Pod', 'spec: {containers: [{name: a, image: x, ports: '
    + '[{containerPort: 80, name: web}]}, {name: b, image: x, ports: '
    + '[{containerPort: 80}, {containerPort: 80, hostPort: 80}, '
    + '{containerPort: 81, name: web}]}]}'), [
    "metadata.name: this is used in the Pod's hostname, which can result in "
    + 'surprising behavior; a DNS label is recommended: [must not contain '
    + 'dots]',
    'spec.containers[1].ports[0]: duplicate port definition with '
    + 'spec.containers[0].ports[0]',
    'spec.containers[1].ports[1]: overlapping port definition with '
    + 'spec.containers[0].ports[0]',
    'spec.containers[1].ports[1]: overlapping port definition with '
    + 'spec.containers[1].ports[0]',
    'spec.containers[1].ports[2]: duplicate port name "web" with '
    + 'spec.containers[0].ports[0], services and probes that select ports by '
    + 'name will use spec.containers[0].ports[0]',
  ]],
  [object('PersistentVolume', 'spec: {capacity: {storage: 1Gi}, accessModes: '
    + '[ReadWriteOnce], hostPath: {path: /a}, persistentVolumeReclaimPolicy: '
    + 'Recycle}'), [
    'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is '
    + 'deprecated. Instead, the recommended approach is to use dynamic '
    + 'provisioning.',
  ]],
  [object('Service', 'spec: {clusterIP: None, sessionAffinity: ClientIP, '
    + 'ports: [{port: 80}]}').replace('a.b', 'db'),
  ['spec.SessionAffinity is ignored for headless services']],
  [object('Service', 'spec: {clusterIP: None, ports: [{port: 80}]}')
    .replace('a.b', 'db'), []],
];

test('ineffective or repeated fields of a manifest get a warning', () => {
  for (const [manifest, texts] of FURTHER) {
    const { stderr } = new Shell().run('create -f -', manifest);
    assert.equal(stderr, texts.map((text) => `Warning: ${text}\n`).join(''));
  }
});

test("an Ingress's old way to name its class is warned of", () => {
  const { stderr } = new Shell().run('create -f -', object('Ingress',
    'spec: {defaultBackend: {service: {name: a, port: {number: 80}}}}',
    'networking.k8s.io/v1').replace('{name: a.b}',
    '{name: a, annotations: {kubernetes.io/ingress.class: nginx}}'));
  assert.match(stderr, new RegExp('^Warning: annotation '
    + '"kubernetes.io/ingress.class" is deprecated, please use '
    + "'spec.ingressClassName' instead\\n"));
});
