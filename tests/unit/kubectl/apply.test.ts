// Tests how `kubectl apply` updates existing objects.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { appsv1, v1 } from '@clusterwright/engine';
import { Shell } from './run.ts';

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {note: first}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        args: [nginx, -g, "daemon off;"]
        env: [{name: DEBUG, value: "1"}, {name: KEEP, value: "1"}]
        ports: [{name: http, containerPort: 80}]
        resources: {limits: {cpu: 100m}}
      - {name: helper, image: busybox:1.36, command: [sleep, "3600"]}
`;

const LEANER = WEB
  .replace(', annotations: {note: first}', '')
  .replace(/ +args: .*\n/, '')
  .replace('{name: DEBUG, value: "1"}, ', '')
  .replace('containerPort: 80', 'containerPort: 8080')
  .replace(/ +resources: .*\n/, '')
  .replace(/ +- \{name: helper.*\n/, '');

function deployment({ cluster }: Shell): appsv1.Deployment {
  return cluster.object('deployments.apps', 'default/web')!;
}

function containers(shell: Shell): readonly v1.Container[] {
  return deployment(shell).spec!.template.spec!.containers;
}

test('what the manifest no longer has goes away, in lists too', () => {
  const shell = new Shell();
  assert.equal(shell.say('apply -f -', WEB), 'deployment.apps/web created');
  shell.run('annotate deploy web theirs=1');
  assert.equal(shell.say('apply -f -', LEANER),
    'deployment.apps/web configured');
  const [only, ...others] = containers(shell);
  assert.deepEqual(others, []);
  assert.deepEqual([only!.args, only!.resources], [undefined, {}]);
  assert.deepEqual(only!.env, [{ name: 'KEEP', value: '1' }]);
  assert.deepEqual(only!.ports,
    [{ name: 'http', containerPort: 8080, protocol: 'TCP' }]);
  const { note, theirs } = deployment(shell).metadata.annotations!;
  assert.deepEqual([note, theirs], [undefined, '1']);
});

test('what others added stays, and what they changed is set back', () => {
  const shell = new Shell();
  shell.run('apply -f -', LEANER);
  shell.run('set env deploy/web THEIRS=1 KEEP=2');
  shell.run('scale deploy web --replicas=3');
  shell.run('apply -f -', LEANER);
  const values = containers(shell)[0]!.env!.map(({ name, value }) =>
    `${name}=${value}`);
  assert.deepEqual(values.sort(), ['KEEP=1', 'THEIRS=1']);
  assert.equal(deployment(shell).spec!.replicas, 3);
});

test('the same manifest again is unchanged, whoever wrote meanwhile', () => {
  const shell = new Shell();
  for (const done of ['created', 'unchanged', 'unchanged']) {
    assert.equal(shell.say('apply -f -', WEB), `deployment.apps/web ${done}`);
  }
  shell.cluster.run('30s');
  assert.equal(shell.say('apply -f -', WEB), 'deployment.apps/web unchanged');
});

test("a Service's port changes its number", () => {
  const shell = new Shell();
  const service = (port: number): string => 'apiVersion: v1\nkind: Service\n'
    + `metadata: {name: shop}\nspec: {ports: [{port: ${port}}]}\n`;
  shell.run('apply -f -', service(80));
  assert.equal(shell.say('apply -f -', service(8080)),
    'service/shop configured');
  const { spec } = shell.cluster.object<v1.Service>('services',
    'default/shop')!;
  assert.deepEqual(spec!.ports!.map(({ port }) => port), [8080]);
});

test('a Service has each port once', () => {
  const shell = new Shell();
  assert.match(shell.say('apply -f -', 'apiVersion: v1\nkind: Service\n'
    + 'metadata: {name: shop}\nspec: {ports: [{name: a, port: 80}, '
    + '{name: b, port: 80}, {name: c, port: 80, protocol: UDP}]}\n'),
  /^The Service "shop" is invalid: spec\.ports\[1\]: Duplicate value: \{/);
});

test('a note of what was applied last that is no JSON is told', () => {
  const shell = new Shell();
  const settings = `apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data: {b: "1"}
`;
  shell.run('apply -f -', settings);
  const note = 'kubectl.kubernetes.io/last-applied-configuration';
  shell.run(`annotate cm a --overwrite ${note}='{"a": "\\x1B"}'`);
  const { code, stdout, stderr } = shell.run('apply -f -', settings);
  assert.deepEqual([code, stdout], [1, '']);
  const why = 'invalid JSON document';
  assert.ok(stderr.startsWith(`\
warning: error calculating patch from openapi v3 spec: ${why}
warning: error calculating patch from openapi spec: ${why}
error: error when applying patch:

to:
Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"
Name: "a", Namespace: "default"
for: "STDIN": error when patching "STDIN": creating patch with:
original:
{"a": "\\x1B"}
modified:
{"apiVersion":"v1","data":{"b":"1"},"kind":"ConfigMap",`), stderr);
  assert.ok(stderr.endsWith(`\n\nfor: ${why}\n`), stderr);
  assert.equal(shell.say('apply view-last-applied cm a'), `error: ${why}`);
});

test('an object without a name is refused, whatever is asked', () => {
  const shell = new Shell();
  const nameless = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: }\n';
  for (const verb of ['apply', 'replace', 'diff', 'delete']) {
    assert.match(shell.say(`${verb} -f -`, nameless),
      /^error: (.*\n)*.*resource name may not be empty$/, verb);
  }
  assert.match(shell.say('create -f -', nameless),
    /^Error from server.* name or generateName is required$|^The ConfigMap/);
});

test('a generated name is refused', () => {
  const shell = new Shell();
  assert.equal(shell.say('apply -f -', 'apiVersion: v1\nkind: ConfigMap\n'
    + 'metadata: {generateName: trial-}\n'),
  'error: from trial-: cannot use generate name with apply');
});

test('a dry run of the server keeps nothing', () => {
  const shell = new Shell();
  const dry = (text: string): string =>
    shell.say('apply -f - --dry-run=server', text);
  assert.equal(dry(WEB), 'deployment.apps/web created (server dry run)');
  assert.equal(deployment(shell), undefined);
  shell.run('apply -f -', WEB);
  assert.equal(dry(LEANER),
    'deployment.apps/web configured (server dry run)');
  assert.equal(dry(WEB), 'deployment.apps/web unchanged (server dry run)');
  assert.equal(containers(shell).length, 2);
});

test('a dry run of the client shows the object as it would be', () => {
  const shell = new Shell();
  shell.run('apply -f -', WEB);
  const text = shell.say('apply -f - --dry-run=client -o yaml', LEANER);
  assert.match(text, /containerPort: 8080/);
  assert.doesNotMatch(text, /helper/);
  assert.equal(containers(shell).length, 2);
});

test('--force recreates an object that cannot be patched', () => {
  const shell = new Shell();
  shell.run('apply -f -', WEB);
  const { uid } = deployment(shell).metadata;
  const other = WEB.replaceAll('app: web', 'app: other');
  assert.match(shell.say('apply -f -', other), /field is immutable$/);
  assert.equal(shell.say('apply --force -f -', other),
    'deployment.apps/web configured');
  assert.notEqual(deployment(shell).metadata.uid, uid);
});

test('flags that contradict each other are refused', () => {
  const shell = new Shell();
  const refused = (flags: string): string =>
    shell.say(`apply -f - ${flags}`, WEB);
  assert.equal(refused('--server-side --dry-run=client'),
    "error: --dry-run=client doesn't work with --server-side (did you mean "
      + '--dry-run=server instead?)');
  assert.equal(refused('--force --dry-run=server'),
    'error: --dry-run=server cannot be used with --force');
  assert.equal(refused('--force-conflicts'),
    'error: --force-conflicts only works with --server-side');
  assert.equal(refused('--validate=maybe'), 'error: invalid - validate option '
    + '"maybe"; must be one of: strict (or true), warn, ignore (or false)');
  assert.equal(refused('web'), 'error: Unexpected args: [web]\n'
    + "See 'kubectl apply -h' for help and examples");
});
