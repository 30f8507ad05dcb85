// Tests kubectl with RBAC: impersonation, service account tokens, and access
// reviews.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const forbidden = (what: string, where = 'in the namespace "default"') =>
  `Error from server (Forbidden): ${what} ${where}`;

test('a user may do what his bindings say, and no more', () => {
  const shell = new Shell();
  assert.equal(shell.say('get pods --as=jane'), forbidden('pods is forbidden: '
    + 'User "jane" cannot list resource "pods" in API group ""'));
  shell.run('create role reader --verb=get,list,watch --resource=pods');
  shell.run('create rolebinding readers --role=reader --user=jane');
  assert.equal(shell.say('get pods --as=jane'),
    'No resources found in default namespace.');
  assert.equal(shell.say('run web --image=busybox:1.36 --as=jane'),
    forbidden('pods is forbidden: User "jane" cannot create resource "pods" in '
      + 'API group ""'));
  assert.equal(shell.say('scale deploy web --replicas=2 --as=jane'), forbidden(
    'deployments.apps "web" is forbidden: User "jane" cannot get resource '
      + '"deployments" in API group "apps"'));
  assert.equal(shell.say('get pods -n kube-system --as=jane'), forbidden(
    'pods is forbidden: User "jane" cannot list resource "pods" in API group '
      + '""', 'in the namespace "kube-system"'));
  assert.equal(shell.say('get nodes --as=jane'), forbidden('nodes is forbidden:'
    + ' User "jane" cannot list resource "nodes" in API group ""',
  'at the cluster scope'));
});

test('a watch of a user is let in, and ends as any other', () => {
  const shell = new Shell();
  shell.run('create deployment web --image=busybox:1.36 -- sleep 9999');
  shell.run('create rolebinding views --clusterrole=view --group=dev');
  assert.equal(
    shell.say('rollout status deploy/web --as=jane --as-group=dev')
      .split('\n').at(-1),
    'deployment "web" successfully rolled out',
  );
});

test('an account asks by its token, as long as both last', () => {
  const shell = new Shell();
  shell.run('create serviceaccount robot');
  shell.run('create rolebinding robots --clusterrole=view '
    + '--serviceaccount=default:robot');
  const token = shell.say('create token robot --duration=10m');
  const get = (): string => shell.say(`get pods --token=${token}`);
  const denied = 'error: You must be logged in to the server (Unauthorized)';
  assert.equal(get(), 'No resources found in default namespace.');
  assert.match(shell.say(`get secrets --token=${token}`),
    /User "system:serviceaccount:default:robot" cannot list/);
  const [head, , signature] = token.split('.');
  const forged = btoa(JSON.stringify({ sub: 'system:masters' }));
  assert.equal(shell.say(`get pods --token=${head}.${forged}.${signature}`),
    denied);
  shell.cluster.run('10m');
  assert.equal(get(), denied);
  const next = shell.say('create token robot');
  shell.run('delete serviceaccount robot');
  shell.run('create serviceaccount robot');
  assert.equal(shell.say(`get pods --token=${next}`), denied);
});

test('an account without a namespace is one beside its binding', () => {
  const shell = new Shell();
  const bind = (kind: string): string => shell.say('create -f -',
    JSON.stringify({
      apiVersion: 'rbac.authorization.k8s.io/v1', kind,
      metadata: { name: 'b' },
      subjects: [{ kind: 'ServiceAccount', name: 'r' }],
      roleRef: {
        apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole',
        name: 'view',
      },
    }));
  assert.equal(bind('RoleBinding'),
    'rolebinding.rbac.authorization.k8s.io/b created');
  assert.equal(
    shell.say('auth can-i get pods --as=system:serviceaccount:default:r'),
    'yes');
  assert.match(bind('ClusterRoleBinding'),
    /subjects\[0\]\.namespace: Required value$/);
});

test('who may impersonate is a right, too', () => {
  const shell = new Shell();
  shell.run('create serviceaccount robot');
  const token = shell.say('create token robot');
  assert.equal(shell.say(`get pods --token=${token} --as=jane`), forbidden(
    'users "jane" is forbidden: User "system:serviceaccount:default:robot" '
      + 'cannot impersonate resource "users" in API group ""',
    'at the cluster scope'));
  assert.equal(shell.say('get pods --as-group=dev'), 'error: requesting uid, '
    + 'groups or user-extra for  without impersonating a user');
});

test('a ClusterRole has the rules of those that it selects', () => {
  const shell = new Shell();
  shell.run('create clusterrole all --aggregation-rule=team=a');
  shell.run('create clusterrolebinding all --clusterrole=all --user=jane');
  assert.equal(shell.run('auth can-i get nodes -A --as=jane').code, 1);
  shell.run('create clusterrole nodes --verb=get --resource=nodes');
  shell.run('label clusterrole nodes team=a');
  assert.deepEqual(shell.run('auth can-i get nodes -A --as=jane'),
    { stdout: 'yes\n', stderr: '', code: 0 });
  // The built-in `view` role aggregates other ClusterRoles by label.
  shell.run('label clusterrole nodes '
    + 'rbac.authorization.k8s.io/aggregate-to-view=true');
  shell.run('create clusterrolebinding views --clusterrole=view --user=ada');
  assert.equal(shell.say('auth can-i get nodes -A --as=ada'), 'yes');
});

test('can-i says why not where a role is missing', () => {
  const shell = new Shell();
  shell.run('create rolebinding x --role=nope --user=jane');
  assert.deepEqual(shell.run('auth can-i get pods --as=jane'), {
    stdout: 'no - RBAC: role.rbac.authorization.k8s.io "nope" not found\n',
    stderr: '', code: 1,
  });
  assert.deepEqual(shell.run('auth can-i get pods --as=jane -q'),
    { stdout: '', stderr: '', code: 1 });
});

test('can-i lists all that is allowed', () => {
  const shell = new Shell();
  const lines = shell.say('auth can-i --list').split('\n');
  assert.deepEqual(lines.slice(0, 4), [
    'Resources                                       Non-Resource URLs   '
      + 'Resource Names   Verbs',
    '*.*                                             []                  '
      + '[]               [*]',
    '                                                [*]                 '
      + '[]               [*]',
    'selfsubjectreviews.authentication.k8s.io        []                  '
      + '[]               [create]',
  ]);
  shell.run('create role one --verb=get --resource=pods --resource-name=web');
  shell.run('create rolebinding one --role=one --user=jane');
  assert.match(shell.say('auth can-i --list --as=jane'),
    /^pods +\[\] +\[web\] +\[get\]$/m);
});

test('whoami knows people, accounts and groups', () => {
  const shell = new Shell();
  assert.equal(shell.say('auth whoami'), `\
ATTRIBUTE   VALUE
Username    kubernetes-admin
Groups      [system:masters system:authenticated]`);
  assert.equal(shell.say('auth whoami --as=jane --as-uid=7 --as-group=dev '
    + '--as-group=system:authenticated'), `\
ATTRIBUTE   VALUE
Username    jane
UID         7
Groups      [dev system:authenticated]`);
  assert.match(
    shell.say('auth whoami --as=system:serviceaccount:a:b'),
    /\[system:serviceaccounts system:serviceaccounts:a system:authenticated\]/,
  );
});

test('reviews answer and are not kept', () => {
  const shell = new Shell();
  const review = (kind: string, spec: string, space = ''): string =>
    `apiVersion: authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {${
      space}}\nspec: ${spec}\n`;
  const pods = '{verb: get, resource: pods, namespace: default}';
  shell.run('create rolebinding v --clusterrole=view --user=jane');
  const asked = shell.run('create -f - -o yaml',
    review('SubjectAccessReview', `{user: jane, resourceAttributes: ${pods}}`));
  assert.match(asked.stdout, /^ {2}allowed: true\n {2}reason: 'RBAC: /m);
  assert.match(asked.stdout, /RoleBinding "v\/default" of ClusterRole "view"/);
  const local = shell.run('create -f - -o yaml', review(
    'LocalSubjectAccessReview', `{user: ada, resourceAttributes: ${pods}}`,
    'namespace: default',
  ));
  assert.match(local.stdout, /^ {2}allowed: false$/m);
  assert.match(shell.run('create -f -',
    review('SubjectAccessReview', '{user: jane}')).stderr,
  /exactly one of nonResourceAttributes or resourceAttributes must be /);
  assert.match(shell.say('get subjectaccessreviews'), /does not allow this/);
  const token = shell.say('create token default');
  const holder = shell.run('create -f - -o yaml', 'apiVersion: '
    + `authentication.k8s.io/v1\nkind: TokenReview\nspec: {token: ${token}}\n`);
  assert.match(holder.stdout, /^ {2}authenticated: true$/m);
  assert.match(holder.stdout, /username: \S+:serviceaccount:default:default/);
});

test('a cluster where nobody asks as somebody has no roles to keep', () => {
  const shell = new Shell();
  shell.run('create deployment web --image=busybox:1.36 -- sleep 9999');
  const roles = (): number => [...shell.cluster.journal.entries(0)]
    .filter((entry) => entry.kind === 'stored'
      && entry.resource.startsWith('clusterroles')).length;
  assert.equal(roles(), 0);
  assert.match(shell.say('get clusterrole view'), /^view +\d{4}-/m);
  assert.ok(roles() > 0);
});
