// Tests the output formats of `kubectl get`. The expected text is what a real
// kubectl printed for the same commands against the same API server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recorded, Shell } from './run.ts';

const PODS = ['a', 'b'].map((name, i) => `
apiVersion: v1
kind: Pod
metadata:
  name: ${name}
  labels: {run: ${name}}
  annotations: {kubernetes.io/note: "<${name}> & more", port10: x, port2: "y"}
spec:
  priority: 0
  nodeName: node-${2 - i}
  containers:
  - {name: c, image: "busybox:1.36", command: [sleep, "3600"]}
  - {name: d, image: "busybox:1.36", command: [sleep, "3600"]}
`).join('---');
const MORE = `
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data: {a: "1", b: "two words"}
---
apiVersion: v1
kind: Secret
metadata: {name: sec}
stringData: {password: hunter2}
`;

const shell = new Shell({ nodes: 2 });
shell.run('create -f -', `${PODS}---${MORE}`);
shell.cluster.run('10s');

/** Runs kubectl with these exact arguments, without shell parsing. Returns
 *  stdout, stderr and the exit code. */
function ask(...args: readonly string[]): readonly [string, string, number] {
  const command = shell.cluster.kubectl(args);
  shell.cluster.runUntil(() => command.result !== undefined, 60_000);
  const { stdout, stderr, code } = command.result!;
  return [stdout, stderr, code];
}

function prints(output: string, text: string, ...what: string[]): void {
  const words = what.length === 0 ? ['pods'] : what;
  test(`get ${words.join(' ')} -o ${output}`, () => {
    assert.deepEqual(ask('get', ...words, '-o', output), [text, '', 0]);
  });
}

function refuses(sentence: string, ...args: readonly string[]): void {
  test(`get ${args.join(' ')} is refused`, () => {
    assert.deepEqual(ask('get', ...args), ['', `error: ${sentence}\n`, 1]);
  });
}

prints('jsonpath={.items[*].metadata.name}', 'a b');
prints('jsonpath={range .items[*]}{.metadata.name}{"\\t"}{.spec.nodeName}'
  + '{"\\n"}{end}.', 'a\tnode-2\nb\tnode-1\n.');
prints('jsonpath={.items[?(@.spec.nodeName=="node-1")].metadata.name}', 'b');
prints('jsonpath={.items[0:2].metadata.name} {.items[-1].metadata.name}',
  'a b b');
prints("jsonpath={.items[*]['metadata.name','spec.nodeName']}",
  'a b node-2 node-1');
prints('jsonpath={..containerPort}', '');
prints('jsonpath={.metadata.annotations}',
  '{"kubernetes.io/note":"\\u003ca\\u003e \\u0026 more","port10":"x",'
    + '"port2":"y"}', 'pod', 'a');
prints('jsonpath={.metadata.annotations.kubernetes\\.io/note}', '<a> & more',
  'pod', 'a');
prints('jsonpath={.spec.priority} {.x[0]}|{.spec.enableServiceLinks}',
  '0 |true', 'pod', 'a');
prints('jsonpath=.metadata.name', '.metadata.name', 'pod', 'a');
prints('jsonpath-as-json={.spec.containers[*].name}',
  '[\n    "c",\n    "d"\n]\n', 'pod', 'a');
prints('custom-columns=NAME:.metadata.name,L:metadata.labels,X:{.x},'
  + 'C:.spec.containers[*].name',
`NAME   L            X        C
a      map[run:a]   <none>   c,d
b      map[run:b]   <none>   c,d
`);
prints('go-template={{range .items}}{{.metadata.name}} {{if .x}}yes{{else}}no'
  + '{{end}}{{"\\n"}}{{end}}', 'a no\nb no\n');
prints('go-template={{.metadata.labels}} {{.x}} {{.metadata.x.y}}',
  'map[run:a] <no value> <no value>', 'pod', 'a');
prints('go-template={{range $k, $v := .data}}{{$k}}={{$v}}{{"\\n"}}{{end}}',
  'a=1\nb=two words\n', 'cm', 'conf');
prints('go-template={{.data.password | base64decode}}', 'hunter2', 'secret',
  'sec');
prints('go-template={{(index .items 1).metadata.name}} {{eq (len .items) 2}}',
  'b true');
prints('name', 'pod/a\npod/b\n');

refuses('error parsing jsonpath {.items[*, unterminated array', 'pods', '-o',
  'jsonpath={.items[*');
refuses('error parsing jsonpath {.a, unclosed action', 'pods', '-o',
  'jsonpath={.a');
refuses('template format specified but no template given', 'pods', '-o',
  'jsonpath');
refuses('error executing jsonpath "{.items[5]}": Error executing template: '
  + 'array index out of bounds: index 5, length 2', 'pods', '-o',
'jsonpath={.items[5]}');
refuses('error executing jsonpath "{.items[?(@.spec.priority==\\"0\\")]}": '
  + 'Error executing template: incompatible types for comparison', 'pods', '-o',
'jsonpath={.items[?(@.spec.priority=="0")]}');
refuses('unexpected custom-columns spec: N, expected '
  + '<header>:<json-path-expr>', 'pods', '-o', 'custom-columns=N');
refuses('error parsing template {{.a | shout}}{{, template: output:1: unclosed '
  + 'action', 'pods', '-o', 'go-template={{.a | shout}}{{');
refuses('error parsing template {{.a | shout}}, template: output:1: '
  + 'function "shout" not defined', 'pods', '-o', 'go-template={{.a | shout}}');
refuses('name cannot be provided when a selector is specified', 'pod', 'a',
  '-l', 'x=y');
refuses('a resource cannot be retrieved by name across all namespaces', 'pod',
  'a', '-A');
refuses('arguments in resource/name form may not have more than one slash',
  'pod/a/b');
refuses("the server doesn't have a resource type \"ship\"", 'ship.sea');
refuses('--show-labels option cannot be used with name printer', 'pods',
  '--show-labels', '-o', 'name');

test('get refuses a form that nobody knows as recorded', () => {
  const { output, code } = recorded('get')
    .find(({ line }) => line === 'get pods -o bad')!;
  assert.deepEqual(ask('get', 'pods', '-o', 'bad'), ['', `${output}\n`, code]);
});

test('YAML has the quotes and the order of fields that Go gives it', () => {
  const [text] = ask('get', 'pod', 'a', '-o', 'yaml');
  assert.match(text, /^ {4}kubernetes\.io\/note: <a> & more$/m);
  assert.match(text, /^ {4}port2: "y"\n {4}port10: x$/m);
  assert.match(text, /^ {2}creationTimestamp: "\d{4}-/m);
});

test('KYAML has braces, quotes and commas', () => {
  const [text] = ask('get', 'cm', 'conf', '-o', 'kyaml');
  assert.match(text, /^---\n\{\n {2}apiVersion: "v1",\n {2}data: \{\n/);
  assert.match(text, /^ {4}b: "two words",\n {2}\},$/m);
});

test('any field gives the order, and what lacks it comes first', () => {
  const names = (field: string): string =>
    ask('get', 'pods', '--sort-by', field, '-o', 'name')[0];
  assert.equal(names('.spec.nodeName'), 'pod/b\npod/a\n');
  assert.equal(names('{.metadata.name}'), 'pod/a\npod/b\n');
  const [table] = ask('get', 'pods', '--sort-by=.spec.nodeName');
  assert.match(table, /^NAME.*\nb .*\na /);
  assert.deepEqual(ask('get', 'pods', '--sort-by=.x', '-o', 'name')[1],
    'error: couldn\'t find any field with path "{.x}" in the list of '
      + 'objects\n');
});

test('labels get columns, names their kind', () => {
  const [table] = ask('get', 'pods', '-L', 'run', '--label-columns=x/y',
    '--show-kind', '--show-labels');
  assert.match(table, /AGE +RUN +Y +LABELS\npod\/a .* a {8,}run=a\n/);
});

test('what is not there is no failure if one says so', () => {
  const [stdout, stderr, code] = ask('get', 'pod', 'a', 'x',
    '--ignore-not-found', '--no-headers');
  assert.match(stdout, /^a +2\/2 /);
  assert.deepEqual([stderr, code], ['', 0]);
  assert.deepEqual(ask('get', 'pod', 'x', '--ignore-not-found', '-o', 'yaml'),
    ['', '', 0]);
});

test('a raw address gives the server\'s own answer', () => {
  assert.deepEqual(ask('get', '--raw', '/healthz'), ['ok', '', 0]);
  const [text] = ask('get', '--raw', '/api/v1/namespaces/default/pods/a');
  assert.equal((JSON.parse(text) as { kind: string }).kind, 'Pod');
  assert.equal(ask('get', '--raw', '/nope')[1], 'Error from server (NotFound): '
    + 'the server could not find the requested resource\n');
});

test('managedFields are told if one asks for them', () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own}\n'
    + 'data: {a: b}\n';
  shell.run('apply --server-side -f -', text);
  assert.doesNotMatch(ask('get', 'cm', 'own', '-o', 'yaml')[0], /managedF/);
  const [whole] = ask('get', 'cm', 'own', '-o', 'yaml',
    '--show-managed-fields');
  assert.match(whole, /^ {2}managedFields:$/m);
});

test('a watch tells what there is, then each change, until its time is up',
  () => {
    const { cluster } = new Shell({ nodes: 1 });
    const began = cluster.now;
    const command = cluster.kubectl(
      ['get', 'pods', '-w', '--request-timeout=20s']);
    cluster.run('1s');
    assert.equal(command.stdout, '');
    cluster.kubectl(['run', 'web', '--image=busybox:1.36', '--', 'sleep', '9']);
    cluster.run('5s');
    const lines = command.stdout.split('\n');
    assert.match(lines[0]!, /^NAME +READY +STATUS/);
    assert.match(lines[1]!, /^web +0\/1 +Pending/);
    assert.match(command.stdout, /^web +1\/1 +Running/m);
    assert.equal(command.result, undefined);
    assert.ok(cluster.runUntil(() => command.result !== undefined, 60_000));
    assert.equal(Math.round((cluster.now - began) / 1_000), 20);
    assert.equal(command.result!.code, 0);
  });

test('Ctrl-C ends a watch, which keeps what it has printed', () => {
  const { cluster } = new Shell({ nodes: 1 });
  const command = cluster.kubectl(['get', 'nodes', '--watch', '-o', 'name']);
  cluster.run('1s');
  command.interrupt();
  assert.deepEqual(command.result, {
    stdout: 'node/node-1\n', stderr: '', code: 130,
  });
  cluster.kubectl(['label', 'node', 'node-1', 'a=b']);
  cluster.run('1s');
  assert.equal(command.stdout, 'node/node-1\n');
});

test('a watch tells of one object alone, --watch-only of changes alone', () => {
  const { cluster } = new Shell({ nodes: 2 });
  const of = ['get', 'node', 'node-1', '-o', 'name'];
  const [both, changes] = ['--watch', '--watch-only']
    .map((flag) => cluster.kubectl([...of, flag]));
  cluster.run('1s');
  assert.deepEqual([both!.stdout, changes!.stdout], ['node/node-1\n', '']);
  for (const name of ['node-1', 'node-2']) {
    cluster.kubectl(['label', 'node', name, 'a=b']);
  }
  cluster.run('1s');
  assert.deepEqual([both!.stdout, changes!.stdout],
    ['node/node-1\nnode/node-1\n', 'node/node-1\n']);
});
