// Tests scheduler preemption in a full cluster.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../engine/index.ts';
import type {
  Cluster, EntryOf, KubectlRun, NodeSpec, v1,
} from '../../../../engine/index.ts';

const ME = 'kube-scheduler';
const PRIORITIES = { high: 1_000, middle: 500, low: 100 };
/** A shell script that exits three seconds after SIGTERM. */
const SLOW = 'trap "sleep 3; exit 0" TERM; while :; do sleep 1 & wait $!; done';

type Class = keyof typeof PRIORITIES | 'never';
interface Asked {
  readonly cpu?: string;
  readonly node?: string;
  readonly grace?: number;
  readonly port?: number;
}

function clusterOf(...nodes: readonly NodeSpec[]): Cluster {
  const cluster = createCluster({ nodes, seed: 1 });
  const classes = Object.entries({ ...PRIORITIES, never: 1_000 }).map(
    ([name, value]) => ({
      apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass',
      metadata: { name }, value,
      ...(name === 'never' && { preemptionPolicy: 'Never' }),
    }));
  const made = create(cluster, ...classes);
  cluster.run('1s');
  assert.equal(made.result?.stderr, '');
  return cluster;
}

function create(cluster: Cluster, ...items: readonly object[]): KubectlRun {
  return cluster.kubectl(['create', '-f', '-'],
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}

function pod(name: string, priority: Class, {
  cpu = '3', node, grace, port,
}: Asked = {}): object {
  return {
    apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } },
    spec: {
      priorityClassName: priority,
      ...(grace !== undefined && { terminationGracePeriodSeconds: grace }),
      ...(node !== undefined
        && { nodeSelector: { 'kubernetes.io/hostname': node } }),
      containers: [{
        name: 'main', image: 'busybox:1.36', command: ['sh', '-c', SLOW],
        resources: { requests: { cpu } },
        ...(port !== undefined
          && { ports: [{ containerPort: port, hostPort: port }] }),
      }],
    },
  };
}

function budgetFor(app: string): object {
  return {
    apiVersion: 'policy/v1', kind: 'PodDisruptionBudget',
    metadata: { name: app },
    spec: { minAvailable: 1, selector: { matchLabels: { app } } },
  };
}

function podIn(cluster: Cluster, name: string): v1.Pod | undefined {
  return cluster.object<v1.Pod>('pods', `default/${name}`);
}

/** Summarizes where each Pod is. In 'low@a high->b', `low` is bound to node a
 *  and `high` is nominated for b. A leading '-' means terminating. */
function places(cluster: Cluster): string {
  return cluster.objects<v1.Pod>('pods').map(({ metadata, spec, status }) => {
    const { nominatedNodeName } = status;
    const place = spec.nodeName !== undefined ? `@${spec.nodeName}`
      : nominatedNodeName === undefined ? '' : `->${nominatedNodeName}`;
    const isLeaving = metadata.deletionTimestamp !== undefined;
    return `${isLeaving ? '-' : ''}${metadata.name}${place}`;
  }).sort().join(' ');
}

function reasons(cluster: Cluster, name: string): string[] {
  return [...cluster.entries()]
    .filter((entry): entry is EntryOf<'stored'> => entry.kind === 'stored'
      && entry.by === ME && entry.after?.kind === 'Event'
      && entry.before === undefined)
    .map(({ after }) => after as unknown as {
      readonly reason: string; readonly regarding?: v1.ObjectReference;
      readonly involvedObject?: v1.ObjectReference;
    })
    .filter((event) =>
      (event.regarding ?? event.involvedObject)?.name === name)
    .map(({ reason }) => reason);
}

test('a Pod of higher priority gets the room of a lower one', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  create(cluster, pod('high', 'high'));
  cluster.run('1s');
  assert.equal(places(cluster), '-low@a high->a');
  cluster.run('10s');
  assert.equal(places(cluster), 'high@a');
  assert.equal(podIn(cluster, 'high')?.status.nominatedNodeName, undefined);
  assert.deepEqual(reasons(cluster, 'low'), ['Scheduled', 'Preempted']);
});

test('victims have their own grace period to end in', () => {
  const ends = (grace: number): number => {
    const cluster = clusterOf({ name: 'a' });
    create(cluster, pod('low', 'low', { grace }));
    cluster.run('5s');
    create(cluster, pod('high', 'high'));
    const from = cluster.now;
    while (podIn(cluster, 'high')?.spec.nodeName === undefined) {
      cluster.run(100);
      assert.ok(cluster.now < from + 20_000);
    }
    return Math.round((cluster.now - from) / 1_000);
  };
  assert.deepEqual([ends(30), ends(1)], [3, 1]);
});

test('a node whose budget lets a Pod go is taken first', () => {
  for (const kept of ['one', 'two']) {
    const cluster = clusterOf({ name: 'a' }, { name: 'b' });
    create(cluster, pod('one', 'low', { node: 'a' }),
      pod('two', 'low', { node: 'b' }), budgetFor(kept));
    cluster.run('10s');
    create(cluster, pod('high', 'high'));
    cluster.run('10s');
    assert.equal(places(cluster),
      kept === 'one' ? 'high@b one@a' : 'high@a two@b');
  }
});

test('a budget is violated where there is no other way', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'), budgetFor('low'));
  cluster.run('10s');
  create(cluster, pod('high', 'high'));
  cluster.run('10s');
  assert.equal(places(cluster), 'high@a');
});

test('a less important Pod does not take the room that is being made', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  create(cluster, pod('high', 'high'));
  cluster.run('1s');
  create(cluster, pod('middle', 'middle', { cpu: '2' }));
  cluster.run('20s');
  assert.equal(places(cluster), 'high@a middle');
});

test('a more important Pod takes the room that is being made', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  create(cluster, pod('middle', 'middle'));
  cluster.run('1s');
  assert.equal(places(cluster), '-low@a middle->a');
  create(cluster, pod('high', 'high'));
  cluster.run('20s');
  assert.equal(places(cluster), 'high@a middle');
});

test('who loses the room that is being made hears of it at once', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low-1', 'low', { cpu: '1' }),
    pod('low-2', 'low', { cpu: '2' }));
  cluster.run('5s');
  create(cluster, pod('middle', 'middle', { cpu: '2' }));
  cluster.run('1s');
  assert.equal(places(cluster), '-low-2@a low-1@a middle->a');
  create(cluster, pod('high', 'high', { cpu: '3800m' }));
  cluster.run('1s');
  assert.equal(places(cluster), '-low-1@a -low-2@a high->a middle');
});

test('a node that becomes free earlier is taken at once', () => {
  const cluster = clusterOf({ name: 'a' }, { name: 'b' });
  create(cluster, pod('low', 'low', { node: 'a' }),
    pod('other', 'high', { node: 'b' }));
  cluster.run('5s');
  create(cluster, pod('high', 'high'));
  cluster.run('1s');
  assert.equal(places(cluster), '-low@a high->a other@b');
  cluster.kubectl(['delete', 'pod', 'other', '--grace-period=0', '--force']);
  cluster.run('1s');
  assert.equal(places(cluster), '-low@a high@b');
});

test('nobody leaves for a Pod that does not preempt', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  create(cluster, pod('patient', 'never'));
  cluster.run('60s');
  assert.equal(places(cluster), 'low@a patient');
  const [condition] = podIn(cluster, 'patient')!.status.conditions!;
  assert.match(condition!.message!, /not eligible due to preemptionPolicy=Nev/);
});

test('two that come at once have different Pods leave', () => {
  const cluster = clusterOf({ name: 'a' }, { name: 'b' });
  create(cluster, pod('one', 'low', { node: 'a' }),
    pod('two', 'low', { node: 'b' }));
  cluster.run('5s');
  create(cluster, pod('high-1', 'high'), pod('high-2', 'high'));
  cluster.run('1s');
  assert.match(places(cluster),
    /^-one@a -two@b high-1->(a high-2->b|b high-2->a)$/);
  cluster.run('10s');
  assert.match(places(cluster), /^high-1@(a high-2@b|b high-2@a)$/);
});

test('a restarted scheduler still knows the nominated Pods', () => {
  const cluster = clusterOf({ name: 'a' }, { name: 'b' });
  create(cluster, pod('one', 'low', { node: 'a' }),
    pod('two', 'middle', { node: 'b' }));
  cluster.run('5s');
  create(cluster, pod('high', 'high'));
  cluster.run('1s');
  cluster.crash(ME);
  void cluster.start(ME);
  create(cluster, pod('late', 'middle', { node: 'a' }));
  cluster.run('20s');
  assert.equal(places(cluster), 'high@a late two@b');
});

test('a victim that could not be deleted is asked once more', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  cluster.interfere({
    method: 'pods.delete', of: ME, what: 'refuse', once: true,
  });
  create(cluster, pod('high', 'high'));
  cluster.run('20s');
  assert.equal(places(cluster), 'high@a');
  assert.deepEqual(reasons(cluster, 'low'), ['Scheduled', 'Preempted']);
});

test('a Pod that is leaving already is not asked again', () => {
  const cluster = clusterOf({ name: 'a' });
  create(cluster, pod('low', 'low'));
  cluster.run('5s');
  cluster.kubectl(['delete', 'pod', 'low', '--wait=false']);
  cluster.run('500ms');
  create(cluster, pod('high', 'high'));
  cluster.run('1s');
  assert.equal(places(cluster), '-low@a high->a');
  cluster.run('10s');
  assert.equal(places(cluster), 'high@a');
  assert.deepEqual(reasons(cluster, 'low'), ['Scheduled']);
});

test('victims that are gone at once do not leave a Pod waiting', () => {
  const cluster = clusterOf({ name: 'a' });
  // The Pod `high` fails the port filter first, so the only event that would
  // requeue it is the deletion of the Pod that holds the port.
  create(cluster, pod('port', 'middle', { cpu: '1', port: 80, grace: 0 }),
    pod('cpu', 'low', { cpu: '2', grace: 0 }));
  cluster.run('5s');
  create(cluster, pod('high', 'high', { cpu: '3500m', port: 80 }));
  cluster.run('15s');
  assert.equal(places(cluster), 'high@a');
});
