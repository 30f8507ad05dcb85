// Tests how a KubeSchedulerConfiguration affects scheduling in a full cluster.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../../engine/index.ts';
import type { Cluster, ClusterOptions, v1 }
  from '../../../../../engine/index.ts';

const HEAD = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
`;

function clusterWith(config: string, options: ClusterOptions = {}): Cluster {
  return createCluster({
    nodes: 3, seed: 1, ...options,
    flags: { 'kube-scheduler': { config: `${HEAD}${config}` } },
  });
}

function podText(name: string, spec: object, labels = {}): string {
  const containers = [{ name: 'main', image: 'nginx:1.27' }];
  return JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name, labels },
    spec: { containers, ...spec },
  });
}

function apply(cluster: Cluster, text: string): void {
  const run = cluster.kubectl(['apply', '-f', '-'], text);
  cluster.run('5s');
  assert.equal(run.result?.stderr, '');
}

function nodeOf(cluster: Cluster, name: string): string | undefined {
  return cluster.object<v1.Pod>('pods', `default/${name}`)?.spec.nodeName;
}

function printed(cluster: Cluster, line: string): string {
  const run = cluster.shell(line);
  cluster.run('2s');
  return run.printed;
}

test('places each Pod by the profile that it names', () => {
  const cluster = clusterWith(`profiles:
- schedulerName: default-scheduler
- schedulerName: packer
  plugins:
    score:
      disabled: [{name: '*'}]
      enabled: [{name: NodeResourcesFit}]
  pluginConfig:
  - name: NodeResourcesFit
    args: {scoringStrategy: {type: MostAllocated}}
`);
  const names = ['a', 'b', 'c'];
  for (const name of names) {
    apply(cluster, podText(name, { schedulerName: 'packer' }));
  }
  assert.equal(new Set(names.map((name) => nodeOf(cluster, name))).size, 1);
  apply(cluster, podText('d', {}));
  assert.notEqual(nodeOf(cluster, 'd'), nodeOf(cluster, 'a'));
  const events = printed(cluster, 'kubectl get events --field-selector '
    + 'reason=Scheduled -o jsonpath="{.items[*].reportingComponent}"');
  assert.deepEqual(events.trim().split(' '),
    ['packer', 'packer', 'packer', 'default-scheduler']);
});

test('demands of nodes what the administrator adds', () => {
  const cluster = clusterWith(`profiles:
- pluginConfig:
  - name: NodeAffinity
    args:
      addedAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions: [{key: quay, operator: Exists}]
`);
  apply(cluster, podText('a', {}));
  assert.match(printed(cluster, 'kubectl events'),
    /3 node\(s\) didn't match scheduler-enforced node affinity/);
  cluster.join({ name: 'node-4', labels: { quay: '3' } });
  cluster.run('30s');
  assert.equal(nodeOf(cluster, 'a'), 'node-4');
});

test('spreads by the constraints that the administrator lists', () => {
  const cluster = clusterWith(`profiles:
- pluginConfig:
  - name: PodTopologySpread
    args:
      defaultingType: List
      defaultConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
`);
  printed(cluster, 'kubectl cordon node-3');
  printed(cluster, 'kubectl create deployment web --image=nginx --replicas=3');
  cluster.run('20s');
  assert.match(printed(cluster, 'kubectl events --types=Warning'),
    /2 node\(s\) didn't match pod topology spread constraints/);
});

test('lets Pods in that want more of an ignored resource', () => {
  const requests = { 'example.com/berth': '1' };
  const pod = podText('a', {
    containers: [{
      name: 'main', image: 'nginx:1.27',
      resources: { requests, limits: requests },
    }],
  });
  const cluster = clusterWith(`profiles:
- pluginConfig:
  - {name: NodeResourcesFit, args: {ignoredResourceGroups: [example.com]}}
`);
  apply(cluster, pod);
  assert.notEqual(nodeOf(cluster, 'a'), undefined);
});

test('waits as long before the next attempt as it is told', () => {
  const placedAfter10s = (config: string): boolean => {
    const cluster = clusterWith(config);
    cluster.interfere({ method: 'pods.bind', what: 'refuse', once: true });
    apply(cluster, podText('a', {}));
    cluster.run('5s');
    return nodeOf(cluster, 'a') !== undefined;
  };
  assert.equal(placedAfter10s(''), true);
  assert.equal(placedAfter10s(
    'podInitialBackoffSeconds: 30\npodMaxBackoffSeconds: 60'), false);
});

test('refuses a wrong configuration before the cluster is made', () => {
  assert.throws(() => clusterWith('profile: []'), {
    message: 'config of kube-scheduler: strict decoding error: unknown field '
      + '"profile"',
  });
});
