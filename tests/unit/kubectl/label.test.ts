// Tests `kubectl label` and `annotate`, with upstream's messages.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const shell = new Shell();
shell.run('create configmap a');
shell.run('create configmap b');

/** Commands and their expected output. They run in order against one
 *  cluster. */
const STEPS: readonly (readonly [string, string])[] = [
  ['label cm a x=1', 'configmap/a labeled'],
  ['label cm a x=1', 'configmap/a not labeled'],
  ['label cm a x=2 y=1', "error: 'x' already has a value (1), and --overwrite "
    + 'is false'],
  ['label cm a x=2 --overwrite --dry-run=client',
    'configmap/a labeled (dry run)'],
  ['label cm a y=1 x-', 'configmap/a modified'],
  ['label cm a x- y-', 'label "x" not found.\nconfigmap/a unlabeled'],
  ['label cm a x-', 'label "x" not found.\nconfigmap/a not labeled'],
  ['label cm a b k=v', 'configmap/a labeled\nconfigmap/b labeled'],
  ['label cm a --list', 'k=v'],
  ['label cm a b --list',
    'Listing labels for ConfigMap./a:\n k=v\nListing labels for '
      + 'ConfigMap./b:\n k=v'],
  ['label cm a x=1 x-', 'error: can not both modify and remove a label in the '
    + 'same command'],
  ['label cm a x=1=2', 'error: invalid label spec: x=1=2'],
  ['label cm a b x=1 --resource-version=1', 'error: --resource-version may '
    + 'only be used with a single resource'],
  ['annotate cm a note=hello', 'configmap/a annotated'],
  ['annotate cm a note=other more=1', 'error: --overwrite is false but found '
    + "the following declared annotation(s): 'note' already has a value "
    + '(hello)'],
  ['annotate cm a note=b note-', 'error: can not both modify and remove the '
    + 'following annotation(s) in the same command: note'],
  ['annotate cm a kubernetes.io/change-cause=one', 'configmap/a annotated'],
  ['annotate cm a kubernetes.io/change-cause=two', 'configmap/a annotated'],
  ['annotate cm a note-', 'configmap/a annotated'],
  ['label cm --all all=1 --dry-run=server', 'configmap/a labeled (server dry '
    + 'run)\nconfigmap/b labeled (server dry run)\nconfigmap/kube-root-ca.crt '
    + 'labeled (server dry run)'],
  ['label cm a b all=1 --dry-run=client -o name', 'configmap/a\nconfigmap/b'],
  ['label cm a --list', 'k=v'],
  ['label cm a --list -o yaml', 'error: --list and --output may not be '
    + 'specified together'],
  ['label cm --all -l k=v x=1', 'error: cannot set --all and --selector at the '
    + 'same time'],
  ['label all x=1', 'error: resource(s) were provided, but no name was '
    + 'specified'],
  ['label x=1', 'error: one or more resources must be specified as <resource> '
    + '<name> or <resource>/<name>'],
  ['label --local cm a x=1', 'error: can only use local files by -f pod.yaml '
    + 'or --filename=pod.json when --local=true is set'],
  ['label -f x --local --dry-run=server x=1', 'error: cannot specify --local '
    + 'and --dry-run=server - did you mean --dry-run=client?'],
];
for (const [line, output] of STEPS) {
  test(`kubectl ${line}`, () => assert.equal(shell.say(line), output));
}

const FILE = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n';

test('a file names the object, and with --local it is the object', () => {
  assert.equal(shell.say('label -f - from=file', FILE), 'configmap/b labeled');
  const { labels } = shell.cluster.object('configmaps', 'default/b')!.metadata;
  assert.deepEqual(labels, { k: 'v', from: 'file' });
  assert.equal(shell.say('label --local -f - a=b -o yaml', FILE),
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  labels:\n    a: b\n'
      + '  name: b');
  assert.equal(shell.say('label -f - cm b a=b', FILE), 'error: when paths, '
    + 'URLs, or stdin is provided as input, you may not specify resource '
    + 'arguments as well');
  assert.equal(shell.say('label -f - cm/b a=b', FILE), 'error: resource/name '
    + 'arguments cannot be provided when a path is specified');
});

test('--record notes the command, and is told to go away', () => {
  assert.deepEqual(shell.run('label cm b seen=1 --record'), {
    stdout: 'configmap/b labeled\n', code: 0,
    stderr: 'Flag --record has been deprecated, --record will be removed in '
      + 'the future\n',
  });
  assert.equal(shell.say('annotate cm b --list'),
    'kubernetes.io/change-cause=kubectl label cm b seen=1 --record=true');
  assert.doesNotMatch(shell.say('label --help'), /--record/);
});

test('a version that has passed is a conflict', () => {
  assert.match(shell.say('label cm a z=1 --resource-version=1'),
    /^Error from server \(Conflict\): /);
});

test('a label that nobody could have is refused', () => {
  assert.match(shell.say('label cm a x=-'),
    /^error: invalid label value: "x=-": a valid label must be /);
});
