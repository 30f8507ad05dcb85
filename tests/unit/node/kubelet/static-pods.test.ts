// Tests static Pods and their mirror Pods.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../../../../engine/index.ts';
import { oneNode, podOf, processes, trouble } from '../node-run.ts';

const FOLDER = '/etc/kubernetes/manifests';

function web(command: string): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - {name: web, image: busybox:1.36, command: [${command}]}
`;
}

function put(cluster: Cluster, files: Record<string, string>): void {
  cluster.tell('shim/node-1', { writeFolder: FOLDER, files });
}

test('a manifest on a node becomes a Pod with a mirror', () => {
  const cluster = oneNode();
  put(cluster, { '/web.yaml': web('sleep, "3600"') });
  cluster.run(5_000);
  const { metadata, spec, status } = podOf(cluster, 'web-node-1')!;
  assert.equal(status!.phase, 'Running');
  assert.deepEqual(metadata.labels, { app: 'web' });
  const { annotations = {}, ownerReferences = [] } = metadata;
  assert.equal(annotations['kubernetes.io/config.source'], 'file');
  assert.equal(annotations['kubernetes.io/config.mirror'],
    annotations['kubernetes.io/config.hash']);
  assert.deepEqual(ownerReferences.map(({ kind, name }) => [kind, name]),
    [['Node', 'node-1']]);
  assert.ok(spec.tolerations?.some((each) =>
    each.operator === 'Exists' && each.key === undefined));
  assert.deepEqual(trouble(cluster), []);
});

test('a bad manifest is named, and those beside it run', () => {
  const head = 'apiVersion: v1\nkind: Pod\nmetadata: {name: bad}\n';
  for (const [bad, why] of [
    ['a: [', /yaml/],
    [`${head}spec: {containers: 5}`, /cannot unmarshal number/],
    [`${head}spec: {containers: []}`, /spec.containers: Required value/],
    [web('sleep').replace('name: web,', 'name: We_b,'), /RFC 1123/],
  ] as const) {
    const cluster = oneNode();
    put(cluster, { '/bad.yaml': bad, '/web.yaml': web('sleep, "3600"') });
    cluster.run(5_000);
    assert.equal(podOf(cluster, 'web-node-1')?.status?.phase, 'Running');
    const said = [...cluster.entries()].flatMap((entry) =>
      entry.kind === 'says' && entry.actor === 'kubelet/node-1'
        ? [entry.text] : []);
    assert.equal(said.length, 1);
    assert.match(said[0]!, /^cannot read \S+\/bad\.yaml: /);
    assert.match(said[0]!, why);
  }
});

test('a drain leaves the Pods of the node itself alone', () => {
  const cluster = oneNode();
  put(cluster, { '/web.yaml': web('sleep, "3600"') });
  cluster.run(5_000);
  const drain = cluster.kubectl(['drain', 'node-1']);
  cluster.run(5_000);
  assert.match(drain.result!.stdout, /node\/node-1 drained/);
  assert.deepEqual(processes(cluster), ['web started']);
});

test('who deletes the mirror gets another one, and the Pod runs on', () => {
  const cluster = oneNode();
  put(cluster, { '/web.yaml': web('sleep, "3600"') });
  cluster.run(5_000);
  const { uid } = podOf(cluster, 'web-node-1')!.metadata;
  cluster.kubectl(['delete', 'pod', 'web-node-1', '--wait=false']);
  cluster.run(5_000);
  const after = podOf(cluster, 'web-node-1')!;
  assert.notEqual(after.metadata.uid, uid);
  assert.equal(after.status!.phase, 'Running');
  assert.deepEqual(processes(cluster), ['web started']);
  assert.deepEqual(trouble(cluster), []);
});

test('a changed manifest replaces the Pod, and a removed one ends it', () => {
  const cluster = oneNode();
  put(cluster, { '/web.yaml': web('sleep, "3600"') });
  cluster.run(5_000);
  put(cluster, { '/web.yaml': web('sleep, "7200"') });
  cluster.run(40_000);
  const pod = podOf(cluster, 'web-node-1')!;
  assert.deepEqual(pod.spec.containers[0]!.command, ['sleep', '7200']);
  assert.equal(pod.status!.phase, 'Running');
  assert.deepEqual(processes(cluster), [
    'web started', 'web signalled SIGTERM', 'web signalled SIGKILL',
    'web exited 137', 'web started',
  ]);
  put(cluster, {});
  cluster.run(40_000);
  assert.equal(podOf(cluster, 'web-node-1'), undefined);
  assert.equal(processes(cluster).at(-1), 'web exited 137');
  assert.deepEqual(trouble(cluster), []);
});

test('a static Pod needs no API server, and outlives its kubelet', () => {
  const cluster = oneNode();
  cluster.crash('kube-apiserver');
  put(cluster, { '/web.yaml': web('sleep, "3600"') });
  cluster.run(5_000);
  assert.deepEqual(processes(cluster), ['web started']);
  cluster.start('kube-apiserver');
  cluster.run(60_000);
  assert.equal(podOf(cluster, 'web-node-1')?.status?.phase, 'Running');
  cluster.crash('kubelet/node-1');
  cluster.run(3_000);
  cluster.start('kubelet/node-1');
  cluster.run(30_000);
  assert.deepEqual(processes(cluster), ['web started']);
  assert.equal(podOf(cluster, 'web-node-1')?.status?.phase, 'Running');
});
