// Tests a kubelet whose syncPod is replaced by custom code, as in the
// exercises.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { kubeletWith } from '../../../../engine/seams.ts';
import { create, oneNode, podOf, podRunning, written } from '../node-run.ts';

/** Creates a kubelet whose syncPod lists containers before and after its steps,
 *  as exercise solutions do. `seen` is called on every sync. */
function kubelet(seen = () => {}) {
  return kubeletWith({
    *syncPod(steps) {
      seen();
      const { sandbox, containers } = yield* steps.list();
      const home = sandbox ?? (yield* steps.runPodSandbox());
      for (const container of steps.pod.spec.containers) {
        const now = containers.find(({ name }) => name === container.name);
        if (now !== undefined && now.restart !== 'now') continue;
        try {
          if (!(yield* steps.hasImage(container.image!))) {
            yield* steps.pullImage(container);
          }
          const id = yield* steps.createContainer(home, container);
          yield* steps.startContainer(id, container);
        } catch {
          // Ignore the error, so that the other containers still start.
        }
      }
      yield* steps.list();
      steps.tell({ phase: 'Running', isReady: true });
    },
  });
}

test('a wait is told of about as often as by a real kubelet', () => {
  const cluster = oneNode({ slots: { 'kubelet/node-1': kubelet() } });
  const from = cluster.journal.length;
  create(cluster, podRunning('crash', 'exit 1'));
  cluster.run('90s');
  const backOffs = written(cluster, from).filter((line) =>
    line.startsWith('BackOff: Back-off restarting'));
  // In recordings of real crash loops, there are 3 or 4 BackOff Events by this
  // time.
  assert.ok(backOffs.length >= 2 && backOffs.length <= 5, `${backOffs.length}`);
});

test('what has nothing to do is called once a minute', () => {
  let count = 0;
  const slot = kubelet(() => { count += 1; });
  const cluster = oneNode({ slots: { 'kubelet/node-1': slot } });
  create(cluster, podRunning('calm', 'sleep 3600'));
  cluster.run('10s');
  const before = count;
  cluster.run('10m');
  assert.ok(count - before >= 6 && count - before <= 11, `${count - before}`);
});

test('a failure that the sync has swallowed is tried again later', () => {
  let count = 0;
  const slot = kubelet(() => { count += 1; });
  const cluster = oneNode({ slots: { 'kubelet/node-1': slot } });
  create(cluster, podRunning('lost', 'sleep 1', { image: 'web:no-such' }));
  cluster.run('60s');
  assert.ok(count >= 4 && count <= 9, `${count}`);
  const [status] = podOf(cluster, 'lost')?.status?.containerStatuses ?? [];
  assert.match(status?.state?.waiting?.reason ?? '',
    /ErrImagePull|ImagePullBackOff/);
});

test('what has started leads to another call', () => {
  const seen: string[] = [];
  const slot = kubeletWith({
    *syncPod(steps) {
      const { sandbox, containers: [now] } = yield* steps.list();
      seen.push(now?.state ?? (sandbox === undefined ? 'nothing' : 'sandbox'));
      const [container] = steps.pod.spec.containers;
      if (sandbox === undefined) yield* steps.runPodSandbox();
      else if (now === undefined) {
        yield* steps.pullImage(container!);
        yield* steps.createContainer(sandbox, container!);
      } else if (now.state === 'created') {
        yield* steps.startContainer(now.id, container!);
      }
    },
  });
  const cluster = oneNode({ slots: { 'kubelet/node-1': slot } });
  create(cluster, podRunning('calm', 'sleep 3600'));
  cluster.run('15s');
  assert.deepEqual([...new Set(seen)],
    ['nothing', 'sandbox', 'created', 'running']);
});
