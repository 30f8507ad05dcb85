// Tests RuntimeClasses end to end: admission, scheduling and sandbox creation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../engine/index.ts';
import type { Cluster, NodeSpec } from '../../../../engine/index.ts';
import type * as v1 from '../../../../engine/machinery/api/v1.ts';
import {
  create, podOf, podRunning, POLITE, trouble, written,
} from '../node-run.ts';

/** The RuntimeClass that kata-deploy installs. */
const KATA = {
  handler: 'kata',
  overhead: { podFixed: { memory: '160Mi', cpu: '250m' } },
  scheduling: {
    nodeSelector: { 'katacontainers.io/kata-runtime': 'true' },
    tolerations: [{ key: 'sandboxes', operator: 'Exists' }],
  },
};
const GVISOR = { handler: 'runsc' };
const KATA_NODE: NodeSpec = {
  name: 'node-2', runtimeHandlers: ['kata'],
  labels: KATA.scheduling.nodeSelector,
  taints: [{ key: 'sandboxes', effect: 'NoSchedule' }],
};

function withClasses(...nodes: readonly NodeSpec[]): Cluster {
  const cluster = createCluster({ nodes });
  for (const [name, fields] of Object.entries({ kata: KATA, gvisor: GVISOR })) {
    create(cluster, JSON.stringify({
      apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass',
      metadata: { name }, ...fields,
    }));
  }
  cluster.run('1s');
  return cluster;
}

/** Creates a Pod with this RuntimeClass, and returns kubectl's stderr. */
function told(cluster: Cluster, runtimeClassName: string, more = {}): string {
  const spec = { runtimeClassName, ...more };
  const run = cluster.kubectl(['create', '-f', '-'],
    podRunning('p', POLITE, {}, spec));
  cluster.run('1s');
  return run.result!.stderr.trim();
}

function specOf(cluster: Cluster): v1.PodSpec {
  return podOf(cluster, 'p')!.spec;
}

test('a Pod gets the overhead, the nodes and the tolerations of its class',
  () => {
    const cluster = withClasses({ name: 'node-1' }, KATA_NODE);
    const nodeSelector = { disk: 'fast' };
    assert.equal(told(cluster, 'kata', {
      nodeSelector,
      tolerations: [{ key: 'sandboxes', value: 'x' }, { key: 'own' }],
    }), '');
    const spec = specOf(cluster);
    assert.deepEqual(spec.overhead, KATA.overhead.podFixed);
    assert.deepEqual(spec.nodeSelector,
      { ...nodeSelector, ...KATA.scheduling.nodeSelector });
    assert.deepEqual(spec.tolerations?.map(({ key, value }) => [key, value]), [
      ['sandboxes', undefined], ['own', undefined],
      ['node.kubernetes.io/not-ready', undefined],
      ['node.kubernetes.io/unreachable', undefined],
    ]);
  });

test('what does not go with its class is refused', () => {
  const cluster = withClasses({ name: 'node-1' });
  const refusal = 'Error from server (Forbidden): error when creating "STDIN": '
    + 'pods "p" is forbidden: ';
  assert.equal(told(cluster, 'nope'),
    `${refusal}pod rejected: RuntimeClass "nope" not found`);
  assert.equal(told(cluster, 'kata', { overhead: { cpu: '1' } }), refusal
    + "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined "
    + 'Overhead');
  assert.equal(told(cluster, 'gvisor', { overhead: { cpu: '1' } }),
    `${refusal}pod rejected: Pod Overhead set without corresponding `
      + 'RuntimeClass defined Overhead');
  const label = 'katacontainers.io/kata-runtime';
  assert.equal(told(cluster, 'kata', { nodeSelector: { [label]: 'false' } }),
    `${refusal}conflict: runtimeClass.scheduling.nodeSelector[${label}] = `
      + `true; pod.spec.nodeSelector[${label}] = false`);
  const same = { overhead: { cpu: '0.25', memory: '163840Ki' } };
  assert.equal(told(cluster, 'kata', same), '');
});

test('scheduler and kubelet count the overhead', () => {
  const cluster = withClasses({ ...KATA_NODE, cpu: '1' });
  const cpu = (amount: string): object =>
    ({ resources: { requests: { cpu: amount } } });
  const spec = { runtimeClassName: 'kata' };
  create(cluster, podRunning('fits', POLITE, cpu('750m'), spec));
  cluster.run('5s');
  create(cluster, podRunning('waits', POLITE, cpu('1m'), spec));
  const nodeName = 'node-2';
  create(cluster,
    podRunning('forced', POLITE, cpu('0'), { ...spec, nodeName }));
  cluster.run('5s');
  assert.equal(podOf(cluster, 'fits')!.status!.phase, 'Running');
  assert.match(podOf(cluster, 'waits')!.status!.conditions![0]!.message!,
    /^0\/1 nodes are available: 1 Insufficient cpu\./);
  const { reason, message } = podOf(cluster, 'forced')!.status!;
  assert.equal(reason, 'OutOfcpu');
  assert.match(message!, /requested: 250, used: 1000, capacity: 1000$/);
});

test('a handler that the node does not have makes no sandbox', () => {
  const cluster = withClasses(
    { name: 'node-1' }, { name: 'node-2', runtime: 'cri-o' });
  for (const nodeName of ['node-1', 'node-2']) {
    create(cluster, podRunning(nodeName, POLITE, {}, {
      nodeName, runtimeClassName: 'gvisor',
    }));
  }
  cluster.run('60s');
  const failures = written(cluster).filter((line) =>
    line.startsWith('FailedCreatePodSandBox'));
  const start = 'FailedCreatePodSandBox: Failed to create pod sandbox: rpc '
    + 'error: code = Unknown desc = ';
  const [one, other] = [/ OCI /, /list/].map((words) =>
    failures.filter((line) => words.test(line)));
  assert.match(one![0]!.slice(start.length), new RegExp('^unable to get OCI '
    + 'runtime for sandbox "[0-9a-f]{64}": no runtime for "runsc" is '
    + 'configured$'));
  assert.equal(other![0], `${start}failed to find runtime handler runsc from `
    + 'runtime list map[crun runc]');
  assert.ok(one!.length >= 4 && one!.length <= 7,
    'the kubelet tries again after 10 to 15 s');
  const { phase, containerStatuses } = podOf(cluster, 'node-1')!.status!;
  assert.equal(phase, 'Pending');
  assert.equal(containerStatuses![0]!.state!.waiting!.reason,
    'ContainerCreating');
});

test('a class that is gone by the time of the sandbox is missed', () => {
  const cluster = withClasses({ name: 'node-1' });
  cluster.stop('kubelet/node-1');
  assert.equal(told(cluster, 'gvisor'), '');
  cluster.kubectl(['delete', 'runtimeclass', 'gvisor']);
  cluster.run('1s');
  void cluster.start('kubelet/node-1');
  cluster.run('5s');
  assert.ok(written(cluster).includes('FailedCreatePodSandBox: Failed to '
    + 'create pod sandbox: runtimeclass.node.k8s.io "gvisor" not found'));
  assert.deepEqual(trouble(cluster), []);
});

test('a node says which handlers it has', () => {
  const cluster = createCluster({
    nodes: [{ name: 'a' }, {
      name: 'b', runtime: 'cri-o', runtimeHandlers: ['runsc', 'runc'],
    }],
  });
  const names = ['a', 'b'].map((node) =>
    cluster.object<v1.Node>('nodes', node)!.status!.runtimeHandlers!
      .map(({ name }) => name));
  assert.deepEqual(names, [['', 'runc'], ['', 'crun', 'runc', 'runsc']]);
});

test('a kernel of its own takes a Pod longer to start', () => {
  const cluster = createCluster({
    nodes: [{ name: 'node-1', runtimeHandlers: ['kata', 'runsc'] }],
  });
  const took = ['runc', 'runsc', 'kata'].map((handler) => {
    create(cluster, JSON.stringify({
      apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass',
      metadata: { name: handler }, handler,
    }));
    cluster.run('1s');
    const began = cluster.now;
    create(cluster, podRunning(handler, POLITE, { image: 'busybox:1.36' },
      { runtimeClassName: handler }));
    cluster.runUntil(() =>
      podOf(cluster, handler)?.status?.phase === 'Running');
    return cluster.now - began;
  });
  assert.ok(took[2]! - took[0]! > 400, took.join(' '));
});
