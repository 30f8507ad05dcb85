// Tests a multi-machine control plane: its configurations, its failures, and
// the invariants that survive them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster, createRandom, explainPod, Leaders }
  from '@clusterwright/engine';
import type { Cluster, ClusterOptions, v1 } from '@clusterwright/engine';
import { managerWithElection } from '../../../engine/seams.ts';

const MANAGER = 'kube-controller-manager';
const WEB = 'create deployment web --image=nginx:1.27 --replicas=3';

function ha(options: ClusterOptions = {}): Cluster {
  return createCluster({ nodes: 2, controlPlane: { machines: 3 }, ...options });
}

function kubectl(cluster: Cluster, line: string): string {
  const run = cluster.kubectl(line.split(' '));
  cluster.runUntil(() => run.result !== undefined);
  return run.printed.trim();
}

function running(cluster: Cluster, slot: string): string[] {
  return cluster.components.filter((name) => name.startsWith(`${slot}/`)
    && cluster.kernel.instance(name).state === 'running');
}

test('apps stay off the machines of the control plane', () => {
  const cluster = ha();
  kubectl(cluster, WEB);
  assert.ok(cluster.runUntil('converged'));
  assert.equal(cluster.objects('nodes').length, 5);
  const pods = cluster.objects<v1.Pod>('pods');
  assert.deepEqual(pods.map(({ spec }) => spec.nodeName?.slice(0, 4)),
    ['node', 'node', 'node']);
});

test('controllers run, freeze and end with their manager', () => {
  const cluster = ha();
  const at = (slot: string): string[] => running(cluster, slot)
    .map((name) => name.replace(slot, MANAGER));
  const first = cluster.leaderOf(MANAGER)!;
  assert.deepEqual(at('job-controller'), [first]);
  cluster.pause(first, '2s');
  assert.deepEqual(at('job-controller'), []);
  kubectl(cluster, WEB);
  kubectl(cluster, 'autoscale deployment web --max=4');
  assert.deepEqual(at('horizontal-pod-autoscaler'), []);
  cluster.run('3s');
  assert.deepEqual(at('job-controller'), [first]);
  assert.deepEqual(at('horizontal-pod-autoscaler'), [first]);
  cluster.crash(first);
  void cluster.start('job-controller');
  assert.deepEqual(at('job-controller'), []);
  cluster.run('25s');
  const second = cluster.leaderOf(MANAGER);
  assert.notEqual(second, first);
  assert.deepEqual(at('horizontal-pod-autoscaler'), [second]);
});

test('a manager that has exited waits for its kubelet', () => {
  const cluster = ha();
  const leader = cluster.leaderOf(MANAGER)!;
  const kubelet = leader.replace(MANAGER, 'kubelet');
  cluster.crash(kubelet);
  cluster.partition([leader], ['kube-apiserver']);
  cluster.run('30s');
  assert.ok(!running(cluster, MANAGER).includes(leader));
  void cluster.start(kubelet);
  cluster.run('2s');
  assert.ok(running(cluster, MANAGER).includes(leader));
});

test('a manager leads by the election that a seam gives it', () => {
  const manager = managerWithElection(function* (ctx, { onStartedLeading }) {
    if (ctx.name.endsWith('cp-1')) onStartedLeading();
    yield* ctx.clock.sleep(5_000);
  });
  const cluster = ha({ slots: { [MANAGER]: manager } });
  cluster.run('1s');
  assert.deepEqual(running(cluster, 'job-controller'), ['job-controller/cp-1']);
  cluster.run('4500ms');
  assert.deepEqual(running(cluster, 'job-controller'), []);
});

test('a custom controller starts once, after the boot', () => {
  let starts = 0;
  const cluster = ha({ slots: { 'job-controller': () => void (starts += 1) } });
  assert.equal(starts, 0);
  cluster.run('1m');
  assert.equal(starts, 1);
  assert.equal(running(cluster, 'job-controller').length, 1);
});

test('--controllers leaves out what it names, with one manager too', () => {
  const flags = { [MANAGER]: { controllers: '*,-replicaset-controller' } };
  for (const cluster of [ha({ flags }), createCluster({ flags })]) {
    kubectl(cluster, WEB);
    cluster.run('5s');
    assert.equal(cluster.objects('replicasets.apps').length, 1);
    assert.equal(cluster.objects('pods').length, 0);
  }
});

test('what cannot be meant is refused in a sentence', () => {
  assert.throws(() => ha({ controlPlane: { machines: 0 } }),
    /expected 1 to 7 control-plane machines, found 0/);
  assert.throws(() => ha({ controlPlane: { machines: 3, managers: 4 } }),
    /expected 1 to 3 managers, found 4/);
  assert.throws(() => ha({ flags: { [MANAGER]: { controllers: 'nobody' } } }),
    /expected controllers as .*found "nobody"/);
  assert.throws(() => createCluster().crash('leader of etcd'),
    /use a replicated control plane, such as the fixture ha/);
  const cluster = ha({ controlPlane: { machines: 1 } });
  assert.throws(() => cluster.crash('leader of kubelet'), /found "kubelet"/);
  assert.throws(() => cluster.crash('follower of etcd'),
    /has no follower right now/);
});

test('the balancer takes clients away from a silent server', () => {
  for (const machine of ['cp-1', 'cp-2', 'cp-3']) {
    const cluster = ha();
    cluster.pause(`kube-apiserver/${machine}`);
    cluster.run('10s');
    kubectl(cluster, WEB);
    assert.ok(cluster.runUntil('converged', 25_000), machine);
  }
});

test('two servers do not give one node port to two Services', () => {
  const codes: unknown[] = [];
  const asks = (name: string): ClusterOptions['slots'] => ({
    [`controllers/${name}`]: (ctx) => ctx.spawn('ask', function* () {
      const { code } = yield* ctx.client.request({
        method: 'POST', path: '/api/v1/namespaces/default/services',
        body: {
          apiVersion: 'v1', kind: 'Service', metadata: { name },
          spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] },
        },
      });
      codes.push(code);
    }),
  });
  ha({ slots: { ...asks('a'), ...asks('b'), ...asks('c') } }).run('5s');
  assert.deepEqual(codes.sort(), [201, 422, 422]);
});

test('a token of one server counts at the others', () => {
  const cluster = ha();
  const token = kubectl(cluster, 'create token default');
  for (const machine of ['cp-1', 'cp-2']) {
    cluster.crash(`kube-apiserver/${machine}`);
    cluster.run('1s');
    assert.match(kubectl(cluster, `auth whoami --token=${token}`),
      /system:serviceaccount:default:default/);
  }
});

test('a Pod\'s node is explained whichever scheduler has chosen it', () => {
  const cluster = ha();
  cluster.crash('leader of kube-scheduler');
  kubectl(cluster, 'run web --image=nginx:1.27');
  assert.ok(cluster.runUntil('converged'));
  const { spec } = cluster.object<v1.Pod>('pods', 'default/web')!;
  const { nodes, nodeName } = explainPod(cluster.entries(), 'default/web');
  assert.equal(nodes.length, 5);
  assert.equal(nodeName, spec.nodeName);
});

const VICTIMS = ['etcd', 'kube-apiserver', 'kube-scheduler', MANAGER]
  .flatMap((slot) => [`${slot}/cp-1`, `${slot}/cp-2`])
  .concat('etcd/cp-3', 'cp-1', 'cp-2', 'cp-3');

function stormy(seed: number): Cluster {
  const cluster = ha({ seed });
  const random = createRandom(`storm ${seed}`);
  const victim = (): string => VICTIMS[random.integer(0, VICTIMS.length - 1)]!;
  const faults = [
    () => cluster.crash(victim()), () => cluster.pause(victim(), '20s'),
    () => cluster.stop(victim()), () => cluster.start(victim()),
    () => cluster.partition([victim()], ['cp-1', 'cp-2', 'cp-3']),
    () => cluster.heal(),
  ];
  kubectl(cluster, WEB);
  for (let round = 0; round < 10; round += 1) {
    void faults[random.integer(0, faults.length - 1)]!();
    cluster.kubectl(['scale', 'deployment/web', `--replicas=${round % 4}`]);
    cluster.run(random.integer(100, 15_000));
  }
  cluster.heal();
  cluster.run('70s');
  for (const name of ['cp-1', 'cp-2', 'cp-3']) void cluster.start(name);
  cluster.run('2m');
  return cluster;
}

for (const seed of [1, 2, 3]) {
  test(`after storm ${seed} one leads, and each write is told once`, () => {
    const cluster = stormy(seed);
    kubectl(cluster, 'scale deployment/web --replicas=5');
    assert.ok(cluster.runUntil('converged', 120_000));
    assert.equal(cluster.objects('pods').filter(({ metadata }) =>
      metadata.deletionTimestamp === undefined).length, 5);
    const leaders = new Leaders();
    const versions = new Map<string, string | undefined>();
    for (const entry of cluster.entries()) {
      leaders.read(entry);
      if (entry.kind === 'says') assert.ok(!entry.trouble, entry.text);
      if (entry.kind !== 'stored') continue;
      const key = `${entry.resource} ${entry.key}`;
      assert.equal(entry.before?.metadata.resourceVersion, versions.get(key));
      versions.set(key, entry.after?.metadata.resourceVersion);
    }
    assert.deepEqual(
      leaders.all().filter(({ does }) => does === 'leads')
        .map(({ name }) => name).sort(),
      ['etcd', MANAGER, 'kube-scheduler'].map((it) => cluster.leaderOf(it)));
  });
}

test('the same seed gives the same bytes, also through text', () => {
  const digest = (throughText: boolean): string => {
    const cluster = ha({ throughText });
    cluster.crash('leader of etcd');
    kubectl(cluster, WEB);
    cluster.run('5s');
    return cluster.digest();
  };
  assert.equal(digest(true), digest(false));
});
