// Tests `kubectl config`, and the flags that override the kubeconfig.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Shell } from './run.ts';

const NONE = 'No resources found in default namespace.';

test('a user of the settings asks with the token that is set', () => {
  const shell = new Shell();
  shell.run('create serviceaccount robot');
  shell.cluster.run('1s');
  const token = shell.say('create token robot');
  assert.equal(shell.say(`config set-credentials robot --token=${token}`),
    'User "robot" set.');
  const forbidden = /^Error from server \(Forbidden\): pods is forbidden: User/;
  assert.match(shell.say('get pods --user=robot'), forbidden);
  shell.run('config set-context robot --user=robot');
  assert.match(shell.say('get pods --context robot'), forbidden);
  assert.match(shell.say('get pods --context robot --watch'), forbidden);
  assert.equal(shell.say('get pods --context robot --user admin'), NONE);
  assert.match(shell.say('config view'), /^ {4}token: REDACTED$/m);
  assert.match(shell.say('config view --raw'), new RegExp(`token: ${token}`));
  assert.equal(shell.say('config delete-user robot'), 'deleted user robot');
  assert.equal(shell.say('get pods --user=robot'),
    'error: auth info "robot" does not exist');
  shell.run('config set-credentials kim --client-certificate=kim.crt');
  assert.match(shell.say('get pods --user=kim'),
    /^error: nobody has a certificate here: /);
  shell.run('config set-credentials kim --username=kim --password=x');
  shell.run('config unset users.kim.client-certificate');
  assert.equal(shell.say('get pods --user=kim'),
    'error: You must be logged in to the server (Unauthorized)');
});

test('a server that nobody runs cannot be reached', () => {
  const shell = new Shell();
  for (const server of ['https://127.0.0.1:6443', 'localhost:6443']) {
    assert.equal(shell.say(`get pods -s ${server}`), NONE);
  }
  const sentence = 'Unable to connect to the server: dial tcp 10.9.9.9:6443: '
    + 'connect: no route to host';
  const server = 'https://10.9.9.9:6443';
  assert.equal(shell.say(`get pods --server=${server}`), sentence);
  assert.equal(shell.say(`config set-cluster far --server=${server}`),
    'Cluster "far" set.');
  assert.equal(shell.say('get pods --cluster=far'), sentence);
  assert.equal(shell.say('get pods --cluster=near'),
    'error: cluster "near" does not exist');
  assert.equal(shell.say('config get-clusters'), 'NAME\nclusterwright\nfar');
  assert.equal(shell.say('config delete-cluster far'), 'deleted cluster far');
  assert.equal(shell.say('config delete-cluster far'),
    'error: cannot delete cluster far, not in the settings');
});

test('one value of the settings is set and unset by its path', () => {
  const shell = new Shell();
  const path = 'contexts.a.b.namespace';
  assert.equal(shell.say(`config set ${path} ferry`),
    `Property "${path}" set.`);
  assert.equal(shell.say('get pods --context=a.b'),
    'No resources found in ferry namespace.');
  assert.equal(shell.say(`config unset ${path}`), `Property "${path}" unset.`);
  assert.equal(shell.say('get pods --context=a.b'), NONE);
  shell.run('config unset contexts.a.b');
  assert.equal(shell.say('get pods --context=a.b'),
    'error: context "a.b" does not exist');
  shell.run('config unset current-context');
  assert.equal(shell.say('config current-context'),
    'error: current-context is not set');
  assert.equal(shell.say('config set contexts x'),
    "error: can't set a map to a value: contexts");
  assert.match(shell.say('config set ship.a x'),
    /^error: unable to parse ship\.a /);
});

test('a context that is renamed or deleted stays or ends in use', () => {
  const shell = new Shell();
  assert.equal(shell.say('config rename-context clusterwright sea'),
    'Context "clusterwright" renamed to "sea".');
  assert.equal(shell.say('config current-context'), 'sea');
  shell.run('config set-context lake');
  assert.equal(shell.say('config rename-context lake sea'),
    'error: cannot rename the context "lake", the context "sea" already exists '
      + 'in the settings');
  assert.equal(shell.say('config delete-context sea'),
    'deleted context sea\nwarning: this removed your active context, use '
      + '"kubectl config use-context" to select a different one');
  assert.equal(shell.say('config delete-context'),
    'error: Unexpected args: []');
});

test('-v=6 tells each request, and a kubeconfig changes nothing', () => {
  const shell = new Shell();
  const url = 'https://127.0.0.1:6443/api/v1/namespaces/default/pods';
  const { stdout, stderr } = shell.run('-v 6 get pods web --kubeconfig=x');
  assert.equal(stdout, '');
  assert.match(stderr,
    /^I0101 00:00:00\.000000 {7}1 round_trippers\.go:632\] /);
  const told = /"Response" (.*) milliseconds=\d+\nError from server/;
  assert.equal(told.exec(stderr)?.[1],
    `verb="GET" url="${url}/web" status="404 Not Found"`);
  assert.equal(shell.say('get pods -v=5'), NONE);
  shell.run('create deployment web --image=busybox:1.36 -- sleep 99');
  assert.match(shell.say('scale deploy/web --replicas=2 -v=8'),
    /"PATCH" url="[^"]*\/apis\/apps\/v1\/namespaces\/default\/deployments\//);
});

test('a warning of the server can be an error', () => {
  const { stderr, code } = new Shell().run('get ep --warnings-as-errors');
  assert.match(stderr, /\nerror: 1 warning received\n$/);
  assert.equal(code, 1);
});
