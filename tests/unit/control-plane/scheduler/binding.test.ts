// Tests scheduler plugins that delay, reject or perform a Pod's binding.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster, timelineText } from '../../../../engine/index.ts';
import type { Cluster, ClusterOptions, v1 } from '../../../../engine/index.ts';
import { defaultProfile, schedulerWith }
  from '../../../../engine/control-plane/scheduler/index.ts';
import type { PluginHost, Profile }
  from '../../../../engine/control-plane/scheduler/index.ts';

/** Creates a one-node cluster whose scheduler has additional plugins. */
function clusterWith(
  more: (host: PluginHost) => Partial<Profile>,
): Cluster {
  const scheduler = schedulerWith({
    profiles: (knowledge, host) =>
      [{ ...defaultProfile(knowledge), ...more(host) }],
  });
  return createCluster({ slots: { 'kube-scheduler': scheduler }, seed: 1 });
}

function create(
  cluster: Cluster, name: string, cpu: string, priority?: string,
): void {
  cluster.kubectl(['create', '-f', '-'], JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name },
    spec: {
      ...(priority !== undefined && { priorityClassName: priority }),
      containers: [{
        name: 'main', image: 'busybox:1.36', command: ['sleep', '3600'],
        resources: { requests: { cpu } },
      }],
    },
  }));
}

function podIn(cluster: Cluster, name: string): v1.Pod {
  return cluster.object<v1.Pod>('pods', `default/${name}`)!;
}

function reasonOf(cluster: Cluster, name: string): string | undefined {
  return podIn(cluster, name).status.conditions
    ?.find(({ type }) => type === 'PodScheduled')?.message;
}

test('a Pod that has to wait keeps its room until it is allowed', () => {
  const pending: string[][] = [];
  const cluster = clusterWith(({ waiting }) => ({ permits: [{
    name: 'Gate',
    permit({ pod }) {
      if (pod.metadata.name === 'gang') return { waitMs: 60_000 };
      for (const each of waiting) {
        pending.push([...each.pendingPlugins]);
        each.allow('Gate');
        each.reject('Other', 'comes too late');
      }
      return undefined;
    },
  }] }));
  create(cluster, 'gang', '3');
  cluster.run('5s');
  create(cluster, 'late', '3');
  cluster.run('5s');
  const { spec, status } = podIn(cluster, 'gang');
  assert.deepEqual([spec.nodeName, status.nominatedNodeName],
    [undefined, 'node-1']);
  assert.match(reasonOf(cluster, 'late') ?? '', /Insufficient cpu/);
  create(cluster, 'bell', '10m');
  cluster.run('5s');
  assert.equal(podIn(cluster, 'gang').spec.nodeName, 'node-1');
  assert.deepEqual(pending, [['Gate']]);
});

test('a Pod that nobody allows in time gives its room to others', () => {
  const cluster = clusterWith(() => ({ permits: [{
    name: 'Gate',
    permit: ({ pod }) => (pod.metadata.name === 'gang'
      ? { waitMs: 90_000 } : undefined),
  }] }));
  create(cluster, 'gang', '3');
  cluster.run('5s');
  create(cluster, 'late', '3');
  cluster.run('80s');
  assert.equal(podIn(cluster, 'late').spec.nodeName, undefined);
  cluster.run('10s');
  assert.equal(podIn(cluster, 'late').spec.nodeName, 'node-1');
  assert.equal(podIn(cluster, 'gang').status.nominatedNodeName, undefined);
  assert.match(reasonOf(cluster, 'gang') ?? '', new RegExp(
    '^0/1 nodes are available: 1 (Insufficient cpu|rejected due to timeout '
    + 'after waiting 1m30s at plugin Gate)'));
});

test('a Pod that is refused at the last moment says by whom', () => {
  let isOpen = false;
  const cluster = clusterWith(() => ({ permits: [{
    name: 'Gate',
    permit: () => (isOpen ? undefined : { reason: 'the gate is closed' }),
    isHelpedBy: (_, { kind }) => kind === 'node-changed',
  }] }));
  create(cluster, 'web', '1');
  cluster.run('5s');
  assert.equal(reasonOf(cluster, 'web'),
    '0/1 nodes are available: 1 the gate is closed.');
  isOpen = true;
  cluster.run('60s');
  assert.equal(podIn(cluster, 'web').spec.nodeName, undefined);
  cluster.kubectl(['label', 'node', 'node-1', 'gate=open']);
  cluster.run('5s');
  assert.equal(podIn(cluster, 'web').spec.nodeName, 'node-1');
});

test('a Pod that waits to be bound leaves for a more important one', () => {
  const cluster = clusterWith(() => ({ permits: [{
    name: 'Gate',
    permit: ({ pod }) => (pod.metadata.name === 'gang'
      ? { waitMs: 600_000 } : undefined),
  }] }));
  create(cluster, 'gang', '3');
  cluster.run('5s');
  create(cluster, 'high', '3', 'system-cluster-critical');
  cluster.run('5s');
  assert.equal(podIn(cluster, 'high').spec.nodeName, 'node-1');
  assert.equal(podIn(cluster, 'gang').metadata.deletionTimestamp, undefined);
});

test('the first Bind plugin that takes a Pod binds it', () => {
  const bound: string[] = [];
  const cluster = clusterWith(({ ctx }) => ({
    binds: [{
      name: 'Ferry',
      bind({ pod, key }, nodeName) {
        if (pod.metadata.name !== 'ferry') return undefined;
        bound.push(key);
        return (function* () {
          yield* ctx.client.pods.bind(key, nodeName);
        })();
      },
    }],
    postBinds: [{
      name: 'Log', postBind: ({ key }, nodeName) => {
        bound.push(`${key} is on ${nodeName}`);
      },
    }],
  }));
  create(cluster, 'ferry', '1');
  create(cluster, 'web', '1');
  cluster.run('5s');
  assert.deepEqual(bound.sort(), ['default/ferry',
    'default/ferry is on node-1', 'default/web is on node-1']);
});

test('a Bind plugin that fails is named, and the Pod is tried again', () => {
  let fails = 1;
  const cluster = clusterWith(({ ctx }) => ({ binds: [{
    name: 'Ferry',
    bind() {
      if (fails === 0) return undefined;
      fails -= 1;
      return (function* () {
        yield* ctx.clock.sleep(1);
        throw new Error('the ferry is full');
      })();
    },
  }] }));
  create(cluster, 'web', '3');
  cluster.run('500ms');
  assert.equal(reasonOf(cluster, 'web'), 'binding rejected: running Bind '
    + 'plugin "Ferry": the ferry is full');
  cluster.run('5s');
  assert.equal(podIn(cluster, 'web').spec.nodeName, 'node-1');
});

const config = JSON.stringify({
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
});
const SCHEDULERS: Readonly<Record<string, ClusterOptions>> = {
  'without a configuration': {},
  'with a configuration': { flags: { 'kube-scheduler': { config } } },
};

for (const [name, options] of Object.entries(SCHEDULERS)) {
  test(`a slow bind misses a new Pod of the same name, ${name}`, () => {
    const cluster = createCluster({ ...options, seed: 1 });
    cluster.interfere({
      method: 'pods.bind', what: 'delay', ms: [3_000, 3_000], when: 'before',
      once: true,
    });
    create(cluster, 'web', '1');
    cluster.run('1s');
    cluster.kubectl(['delete', 'pod', 'web']);
    cluster.run('500ms');
    create(cluster, 'web', '1000');
    cluster.run('5s');
    assert.equal(podIn(cluster, 'web').spec.nodeName, undefined);
    assert.match(reasonOf(cluster, 'web')!, /Insufficient cpu/);
    // The old Pod's failed binding must not be reported as an error of the new
    // Pod.
    const said = timelineText([...cluster.entries()]);
    assert.match(said, /Insufficient cpu/);
    assert.doesNotMatch(said, /SchedulerError/);
  });
}
