// Tests how `kubectl auth reconcile` creates and updates roles and bindings.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiObject } from '@clusterwright/engine';
import { Shell } from './run.ts';

const ROLE = (verbs: string): string => `
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: dev, labels: {by: us}}
rules:
- {apiGroups: [""], resources: [pods], verbs: [${verbs}]}
`;
const BINDING = (role: string, user: string): string => `
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers, namespace: dev}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${role}}
subjects: [{kind: User, name: ${user}}]
`;
const SAID = 'role.rbac.authorization.k8s.io/reader reconciled\n';

function partOf<T>(shell: Shell, resource: string, name: string): T {
  return shell.cluster.object(`${resource}.rbac.authorization.k8s.io`,
    `dev/${name}`) as ApiObject & T;
}

test('a role is made with its namespace, and then gets what it lacks', () => {
  const shell = new Shell();
  const rule = (verb: string): string => `\t\t{Verbs:[${verb}] APIGroups:[] `
    + 'Resources:[pods] ResourceNames:[] NonResourceURLs:[]}\n';
  const file = 'auth reconcile -f -';
  assert.deepEqual(shell.run(`${file} --dry-run=client`, ROLE('get')).stdout,
    SAID.replace('\n', ' (dry run)\n'));
  assert.match(shell.say('get role -n dev'), /^No resources found/);
  assert.deepEqual(shell.run(file, ROLE('get')), {
    stdout: SAID, code: 0,
    stderr: '\treconciliation required create\n\tmissing rules added:\n'
      + rule('get'),
  });
  assert.deepEqual(shell.run(file, ROLE('get')),
    { stdout: SAID, stderr: '', code: 0 });
  assert.equal(shell.run(file, ROLE('list')).stderr,
    `\treconciliation required update\n\tmissing rules added:\n${
      rule('list')}`);
  const verbs = (): readonly string[] =>
    partOf<{ rules: { verbs: string[] }[] }>(shell, 'roles', 'reader')
      .rules.flatMap((each) => each.verbs);
  assert.deepEqual(verbs(), ['get', 'list']);
  assert.equal(shell.run(`${file} --remove-extra-permissions`, ROLE('list'))
    .stderr, `\treconciliation required update\n\textra rules removed:\n${
    rule('get')}`);
  assert.deepEqual(verbs(), ['list']);
});

test('a binding keeps its subjects, unless it is for another role', () => {
  const shell = new Shell();
  const file = 'auth reconcile -f -';
  shell.run(file, BINDING('reader', 'jane'));
  shell.run(file, BINDING('reader', 'kim'));
  const names = (): readonly string[] =>
    partOf<{ subjects: { name: string }[] }>(shell, 'rolebindings', 'readers')
      .subjects.map(({ name }) => name);
  assert.deepEqual(names(), ['jane', 'kim']);
  assert.match(shell.run(file, BINDING('writer', 'kim')).stderr,
    /^\treconciliation required recreate\n$/);
  assert.deepEqual(names(), ['kim']);
  shell.run('annotate rolebinding readers -n dev '
    + 'rbac.authorization.kubernetes.io/autoupdate=false');
  assert.match(shell.run(file, BINDING('writer', 'jane')).stderr,
    /required update, but object opted out \(rbac/);
  assert.deepEqual(names(), ['kim']);
});
