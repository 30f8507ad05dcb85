// Tests how nodes get their Pod CIDRs, and what cannot proceed until they have
// one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import { CidrSet } from
  '../../../../../engine/control-plane/controller-manager/node/cidr-set.ts';
import { NGINX, typedTo } from '../../../../harness/scenario-session.ts';

const ON = 'trio seed=1 allocate-node-cidrs=true';
const RANGES = 'kubectl get nodes -o jsonpath={.items[*].spec.podCIDR}';
const rangeOf = (node: string): string =>
  `kubectl get node ${node} -o jsonpath={.spec.podCIDRs[0]}`;
const ipOf = (pod: string): string =>
  `kubectl get pod ${pod} -o jsonpath={.status.podIP}`;

test('without the flag there is no controller, and no range', async () => {
  const { session, type } = await typedTo('trio');
  assert.equal(await type(RANGES), '');
  assert.ok(!session.cluster.components.includes('node-ipam-controller'));
});

test('Pods get addresses out of the range of their Node, and are reached',
  async () => {
    const { type, pod } = await typedTo(ON);
    assert.deepEqual((await type(RANGES)).split(' ').sort(),
      ['10.244.0.0/24', '10.244.1.0/24', '10.244.2.0/24']);
    for (const node of ['node-1', 'node-2', 'node-3']) {
      await pod(node, `nodeName: ${node}, ${NGINX}`);
      const ip = await type('run for 10s', ipOf(node));
      assert.equal(ip, (await type(rangeOf(node))).replace('0/24', '2'));
      assert.match(await type(`trace pod/node-1 ${ip}:80`), /: answered/);
    }
  });

test('the flag counts when the controller manager alone is given it', () => {
  const cluster = createCluster({
    flags: { 'kube-controller-manager': { 'allocate-node-cidrs': 'true' } },
  });
  cluster.kubectl(['run', 'web', '--image=nginx']);
  cluster.runUntil('converged');
  assert.match(JSON.stringify(cluster.objects('pods')), /"10\.244\.0\.2"/);
});

test('a node is not ready before it has a range, and a new controller gives '
  + 'none twice', async () => {
  const { type } = await typedTo(ON);
  await type('crash node-ipam-controller', 'join node-4', 'run for 20s');
  assert.match(await type('kubectl describe node node-4'),
    /Ready +False .*cni plugin not initialized/);
  await type('start node-ipam-controller', 'run for 2s');
  assert.equal(await type(rangeOf('node-4')), '10.244.3.0/24');
  assert.match(await type('kubectl get node node-4'), /node-4 +Ready/);
});

test('a runtime keeps its range when it starts again', async () => {
  const { type, pod } = await typedTo('solo allocate-node-cidrs=true');
  await pod('a', NGINX);
  await type('run for 10s', 'replace container-runtime/node-1', 'run for 10s');
  await pod('b', NGINX);
  assert.equal(await type('run for 10s', ipOf('b')), '10.244.0.3');
});

test('a write that fails costs no range', async () => {
  const { type } = await typedTo(ON);
  await type('refuse nodes.patch of node-ipam-controller with 500 once',
    'join node-4', 'run for 5s');
  assert.equal(await type(rangeOf('node-4')), '10.244.3.0/24');
  assert.match(await type('kubectl get events'), /CIDRAssignmentFailed/);
});

test('the range of a deleted Node is given again when no other is left',
  async () => {
    const { session, type } = await typedTo(ON);
    const create = (name: string, podCIDR?: string): unknown =>
      session.cluster.kubectl(['create', '-f', '-'], JSON.stringify({
        apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: { podCIDR },
      }));
    create('all', '10.244.0.0/16');
    await type('run for 1s');
    create('late');
    assert.match(await type('run for 1s', 'kubectl get events'),
      /Node late status is now: CIDRNotAvailable/);
    await type('kubectl delete node all', 'run for 5s');
    assert.equal(await type(rangeOf('late')), '10.244.3.0/24');
  });

test('a range that was given back rests until all others have had a turn',
  () => {
    const set = new CidrSet('10.0.0.0/22', 24);
    const given = ['a', 'b'].map((node) => set.allocate(node));
    set.release('a');
    given.push(...['c', 'd', 'e', 'f'].map((node) => set.allocate(node)));
    assert.deepEqual(given.map((cidr) => cidr?.split('.')[2]),
      ['0', '1', '2', '3', '0', undefined]);
  });

test('a range written by hand is checked, stays, and can be used up',
  async () => {
    const { type, pod } = await typedTo(ON);
    const patch = (cidr: string): Promise<string> =>
      type(`kubectl patch node node-4 -p '{"spec":{"podCIDR":"${cidr}"}}'`);
    await type('crash node-ipam-controller', 'join node-4', 'run for 2s');
    assert.match(await patch('10.244.9.0'), /must be a valid CIDR value/);
    assert.equal(await patch('10.244.9.0/30'), 'node/node-4 patched');
    assert.match(await patch('10.244.8.0/24'), /may not change podCIDR/);
    await pod('a', `nodeName: node-4, ${NGINX}`);
    assert.equal(await type('run for 10s', ipOf('a')), '10.244.9.2');
    await pod('b', `nodeName: node-4, ${NGINX}`);
    assert.match(await type('run for 5s', 'kubectl describe pod b'),
      /no IP addresses available in range set: 10.244.9.1-10.244.9.2\n?/);
    await type('kubectl delete pod a', 'run for 20s');
    assert.equal(await type(ipOf('b')), '10.244.9.2');
  });
