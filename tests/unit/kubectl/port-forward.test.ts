// Tests `kubectl port-forward`, using curl and wget in the simulated terminal.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allVerbs } from '../../../grader/scenario/load-kubectl-verbs.ts';
import { NGINX, typedTo } from '../../harness/scenario-session.ts';
import type { Typed } from '../../harness/scenario-session.ts';

const WELCOME = /Welcome to nginx/;
const REFUSED = /^curl: \(7\)/;
const WEB = 'containers: [{name: app, image: nginx, '
  + 'ports: [{name: http, containerPort: 80}]}]';

async function withWeb(spec = WEB): Promise<Typed> {
  const typed = await typedTo('solo');
  await typed.pod('web', spec);
  await typed.type('kubectl create service clusterip web --tcp=8000:http',
    'run for 10s');
  await allVerbs();
  return typed;
}

test('a port leads to the Pod until it is interrupted', async () => {
  const { session: { cluster }, type } = await withWeb();
  const run = cluster.kubectl(['port-forward', 'svc/web', '8000', ':8000']);
  assert.match(await type('curl localhost:8000'), WELCOME);
  assert.match(await type('wget -qO- 127.0.0.1:32768'), WELCOME);
  assert.equal(run.printed, `Forwarding from 127.0.0.1:8000 -> 80
Forwarding from [::1]:8000 -> 80
Forwarding from 127.0.0.1:32768 -> 80
Forwarding from [::1]:32768 -> 80
Handling connection for 8000
Handling connection for 32768
`);
  assert.match(await type('kubectl port-forward web 8000:80'),
    /address already in use\]\nerror: unable to listen .*: \[\{8000 80\}\]$/);
  run.interrupt();
  assert.match(await type('curl localhost:8000'), REFUSED);
});

test('a line may start it, use it and end it', async () => {
  const { type } = await withWeb();
  assert.match(await type('kubectl port-forward web 8080:http > /dev/null & '
    + 'sleep 1; curl -s localhost:8080; kill $!'), WELCOME);
  assert.match(await type('curl localhost:8080'), REFUSED);
});

test('one that a line has left behind ends by interrupt', async () => {
  const { type } = await withWeb();
  assert.match(await type(
    'kubectl port-forward web 8080:80 & curl -s localhost:8080'), WELCOME);
  assert.match(await type('curl localhost:8080'), WELCOME);
  assert.match(await type('interrupt', 'curl localhost:8080'), REFUSED);
});

test('it needs no rules, no ready Pod and no route', async () => {
  const { type, pod } = await typedTo('solo');
  await type('misconfigure network plugin of node-1');
  await pod('web', 'containers: [{name: app, image: nginx, '
    + 'readinessProbe: {tcpSocket: {port: 1}}}]');
  await type('kubectl expose pod web --port=80', 'crash kube-proxy',
    'run for 10s', 'kubectl port-forward svc/web 8080:80 &');
  assert.match(await type('curl localhost:8080'), WELCOME);
});

test('it reaches a Pod in the host\'s network', async () => {
  const { type } = await withWeb(`hostNetwork: true, ${NGINX}`);
  await type('kubectl port-forward web 8080:80 &');
  assert.match(await type('curl localhost:8080'), WELCOME);
});

test('it ends at a connection that nobody takes', async () => {
  const { session: { cluster }, type } = await withWeb();
  const run = cluster.kubectl(['port-forward', 'web', '8080:81']);
  assert.match(await type('curl localhost:8080'), /\(52\) Empty reply/);
  assert.match(run.stderr,
    /8080 -> 81: .* 127\.0\.0\.1:81: connect: connection refused/);
  assert.match(run.stderr, /\nerror: lost connection to pod\n$/);
  assert.equal(run.result?.code, 1);
  assert.match(await type('curl localhost:8080'), REFUSED);
});

test('it ends with its Pod, though another has the name', async () => {
  const { session: { cluster }, type, pod } = await withWeb();
  const [gone, replaced] = ['1:80', '2:80'].map((ports) =>
    cluster.kubectl(['port-forward', 'web', ports]));
  await type('run for 1s', 'kubectl delete pod web');
  assert.match(await type('curl localhost:1'), /Empty reply/);
  await pod('web', WEB);
  assert.match(await type('run for 5s', 'curl localhost:2'), /Empty reply/);
  for (const run of [gone!, replaced!]) {
    assert.match(run.stderr, /find sandbox .*\nerror: lost connection to pod/);
  }
});

test('it says what is wrong before it listens', async () => {
  const { type, pod } = await withWeb();
  await pod('stuck', 'containers: [{name: app, image: nginx:missing}]');
  await type('kubectl create role see --verb=get --resource=pods',
    'kubectl create rolebinding see --role=see --user=ada');
  for (const [line, words] of [
    ['svc/web 81', 'Service web does not have a service port 81'],
    ['svc/web http', "Service 'web' does not have a named port 'http'"],
    ['web https', "Pod 'web' does not have a named port 'https'"],
    ['web 1:2:3', "invalid port format '1:2:3'"],
    ['web 70000:80', 'value out of range'],
    ['web 80:0', 'remote port must be > 0'],
    ['web 80 --address=here', 'here is not a valid IP'],
    ['svc/nope 80', 'services "nope" not found'],
    ['stuck 80', 'pod is not running. Current status=Pending'],
    ['web 80 --as=ada', 'cannot create resource "pods/portforward"'],
  ] as const) {
    const said = await type(`kubectl port-forward ${line}`);
    assert.ok(said.includes(words), `${line}: ${said}`);
  }
  assert.match(await type('curl localhost:80'), REFUSED);
});
