// Tests the reported resource usage of nodes and Pods, from simulated traffic
// through to `kubectl top`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import { Shell } from '../kubectl/run.ts';

function webOf(name: string, resources: string): string {
  return `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec:
  containers:
  - {name: c, image: "me/web", ports: [{containerPort: 80}], resources: ${
  resources}}
`;
}

/** Creates a cluster with a Pod that serves 100 requests per second. */
function busy(resources: string, images = {}): Shell {
  const shell = new Shell({ nodes: 2, images });
  shell.say('apply -f -', webOf('web', resources));
  shell.say('expose pod web --port=80');
  shell.cluster.tell('traffic', {
    traffic: 'users', to: 'default/web', rate: 100,
  });
  shell.cluster.run('45s');
  return shell;
}

/** Reads the CPU usage from `kubectl top`, in millicores. */
function cpuOf(shell: Shell, line = 'top pod web'): number {
  const [, cpu = ''] = /(\d+)m/.exec(shell.say(`${line} --no-headers`)) ?? [];
  return Number(cpu);
}

test('each request costs CPU time, up to the limit', () => {
  const free = cpuOf(busy('{}'));
  assert.ok(free > 450 && free < 550, String(free));
  assert.equal(cpuOf(busy('{limits: {cpu: 200m}}')), 200);
  const cheap = cpuOf(busy('{}', { 'me/web': { cpuPerRequest: '1ms' } }));
  assert.ok(cheap > 90 && cheap < 110, String(cheap));
});

test('a node uses what its containers do, and a little itself', () => {
  const shell = busy('{}');
  const { nodeName } = shell.cluster.objects<v1.Pod>('pods')[0]!.spec;
  assert.equal(cpuOf(shell, `top node ${nodeName}`), cpuOf(shell) + 50);
  const other = nodeName === 'node-1' ? 'node-2' : 'node-1';
  assert.match(shell.say(`top node ${other}`), /^\S+ +50m +1% +600Mi +7% *$/m);
});

test('a program uses what it usually does, and never more than it may', () => {
  const shell = new Shell();
  shell.say('run web --image=nginx');
  shell.say('run data --image=postgres --env=POSTGRES_PASSWORD=x');
  shell.say('run idle --image=nginx -- sleep 3600');
  shell.say('apply -f -', webOf('own', '{}'));
  shell.say('apply -f -', webOf('small', '{limits: {memory: 8Mi}}'));
  shell.cluster.run('40s');
  const said = shell.say('top pod --no-headers').matchAll(/^(\S+).* (\d+)Mi/gm);
  assert.deepEqual(Object.fromEntries([...said].map((row) => row.slice(1))), {
    data: '28', idle: '1', own: '14', small: '8', web: '4',
  });
});

test('memory is what the machine has measured', () => {
  const shell = new Shell();
  shell.say('run web --image=nginx');
  shell.cluster.run('30s');
  shell.cluster.tell('shim/node-1', { takes: 'web/web', memory: '300Mi' });
  shell.cluster.run('1s');
  assert.match(shell.say('top pod'), /^web +1m +300Mi *$/m);
});

test('a Pod has figures 10 s after its start at the earliest', () => {
  const shell = new Shell();
  shell.say('run web --image=nginx');
  shell.cluster.run('10s');
  assert.equal(shell.say('top pod'), 'error: metrics not available yet');
  shell.cluster.run('6s');
  assert.match(shell.say('top pod'), /^web +1m/m);
});

test('who asks while the server is away is told so', () => {
  const shell = new Shell();
  shell.cluster.crash('metrics-server');
  assert.equal(shell.say('top nodes'), 'Error from server (ServiceUnavailable)'
    + ': the server is currently unable to handle the request (get '
    + 'nodes.metrics.k8s.io)');
  assert.match(shell.say('get --raw /apis/metrics.k8s.io/v1beta1'),
    /"kind":"NodeMetrics"/);
});

test('a node whose kubelet is silent is unknown', () => {
  const shell = new Shell({ nodes: 2 });
  shell.cluster.crash('kubelet/node-2');
  assert.match(shell.say('top nodes'), /^node-1 +50m[^]*^node-2 +<unknown>/m);
});

test('whoever may look at Pods may see what they use', () => {
  const shell = new Shell();
  shell.say('create sa ada');
  const as = '--as=system:serviceaccount:default:ada';
  assert.match(shell.say(`top pods ${as}`), new RegExp('cannot '
    + 'list resource "pods" in API group "metrics.k8s.io"'));
  shell.say('create rolebinding ada --clusterrole=view '
    + '--serviceaccount=default:ada');
  assert.equal(shell.say(`top pods ${as}`),
    'No resources found in default namespace.');
});
