// Tests ephemeral containers added with `kubectl debug`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  create, oneNode, podOf, podRunning, POLITE, trouble, written,
} from '../node-run.ts';

test('a shell for debugging waits beside a Pod that runs on', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', POLITE));
  cluster.run(5_000);
  const command = ['debug', '-it', 'p', '--image=busybox:1.36'];
  const run = cluster.kubectl(command);
  cluster.run(5_000);
  assert.match(run.result!.stdout,
    /^Defaulting debug container name to debugger-[a-z0-9]{5}\.\n/);
  const { status, spec } = podOf(cluster, 'p')!;
  const [now] = status!.ephemeralContainerStatuses!;
  const { name } = now!;
  assert.ok(now!.state?.running);
  assert.deepEqual([now!.ready, now!.started], [false, undefined]);
  assert.equal(spec.containers.length, 1);
  assert.equal(status!.containerStatuses![0]!.restartCount, 0);
  const look = cluster.kubectl(['exec', 'p', '-c', name, '--', 'echo', 'in']);
  cluster.run(500);
  assert.equal(look.result!.stdout, 'in\n');
  assert.deepEqual(trouble(cluster), []);
});

test('a container for debugging runs once', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', POLITE));
  cluster.run(5_000);
  const line = ['debug', 'p', '--image=busybox:1.36', '-c', 'look'];
  cluster.kubectl([...line, '--', 'sh', '-c', 'exit 3']);
  cluster.run(30_000);
  const [now] = podOf(cluster, 'p')!.status!.ephemeralContainerStatuses!;
  assert.deepEqual([now!.restartCount, now!.state!.terminated!.exitCode],
    [0, 3]);
  assert.equal(podOf(cluster, 'p')!.status!.phase, 'Running');
  cluster.kubectl(['delete', 'pod', 'p', '--wait=false']);
  cluster.run(5_000);
  assert.equal(podOf(cluster, 'p'), undefined);
});

test('an ephemeral container that is there cannot be changed', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', POLITE));
  cluster.run(3_000);
  const line = ['debug', 'p', '-c', 'look', '--', 'sleep', '100'];
  cluster.kubectl([...line.slice(0, 2), '--image=busybox:1.36',
    ...line.slice(2)]);
  cluster.run(3_000);
  const again = cluster.kubectl([...line.slice(0, 2), '--image=busybox:1.35',
    ...line.slice(2)]);
  cluster.run(1_000);
  assert.match(again.result!.stderr, new RegExp('spec.ephemeralContainers: '
    + 'Forbidden: existing ephemeral containers "look" may not be changed'));
  assert.ok(written(cluster).some((line) => line.startsWith('Started')));
});
