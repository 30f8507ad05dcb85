// Tests the container calls of the CRI, as defined in
// engine/node/kubelet/cri.ts.

import assert from 'node:assert/strict';
import type { Process } from '../../../../../engine/kernel/process.ts';
import type { ApiError }
  from '../../../../../engine/machinery/api/errors.ts';
import {
  ABOUT, container, everyRuntime, failure, sandbox, started,
} from './cri-fixture.ts';
import type { Bench } from './cri-fixture.ts';

const DEAF = 'trap "" TERM; while :; do sleep 1; done';

everyRuntime('a container that was created exists, and does not run',
  function* ({ cri, clock }) {
    yield* cri.pullImage('busybox:1.36', ABOUT);
    const pod = yield* cri.runPodSandbox(sandbox());
    const config = container('exit 3', { attempt: 5, specHash: 99 });
    const id = yield* cri.createContainer(pod, config, ABOUT);
    yield* clock.sleep(5_000);
    const status = yield* cri.containerStatus(id);
    assert.deepEqual({ ...status, createdAt: '' }, {
      id, sandboxId: pod, name: 'main', attempt: 5, specHash: 99,
      state: 'CONTAINER_CREATED', createdAt: '',
      image: 'docker.io/library/busybox:1.36',
      imageRef: (yield* cri.imageStatus('busybox:1.36'))!.imageRef,
    });
  });

everyRuntime('without sandbox or image no container is created',
  function* ({ cri }) {
    const pod = yield* cri.runPodSandbox(sandbox());
    const config = container('true');
    const create = (id: string) => () =>
      cri.createContainer(id, config, ABOUT);
    assert.equal((yield* failure(create(pod))).reason, 'NotFound');
    yield* cri.pullImage(config.image, ABOUT);
    assert.equal((yield* failure(create('nobody'))).reason, 'NotFound');
    yield* create(pod)();
  });

everyRuntime('a container runs when the call to start it answers',
  function* ({ cri }) {
    const { id } = yield* started(cri, container('sleep 60'));
    const { state, startedAt } = yield* cri.containerStatus(id);
    assert.equal(state, 'CONTAINER_RUNNING');
    assert.ok(startedAt !== undefined);
  });

everyRuntime('a command that cannot be started never runs, and the call that '
  + 'finds out fails', function* ({ cri }) {
  const config = container('', { command: ['no-such-program'] });
  const { message } = yield* failure(() => started(cri, config));
  assert.match(message, /no-such-program/);
  assert.match(message, /executable file .*not found in \$PATH/);
  for (const left of yield* cri.listContainers()) {
    assert.deepEqual([left.state, left.exitCode, left.reason],
      ['CONTAINER_EXITED', 128, 'StartError']);
    assert.equal(left.message, message);
  }
});

everyRuntime('how a container ended is in its status', function* (bench) {
  const { cri, clock } = bench;
  const ends = [
    ['exit 0', 0, 'Completed'], ['exit 3', 3, 'Error'],
    ['kill -9 $$', 137, 'Error'],
  ] as const;
  yield* cri.pullImage('busybox:1.36', ABOUT);
  const pod = yield* cri.runPodSandbox(sandbox());
  for (const [attempt, [script, exitCode, reason]] of ends.entries()) {
    const config = container(script, { attempt });
    const id = yield* cri.createContainer(pod, config, ABOUT);
    yield* cri.startContainer(id, ABOUT);
    yield* clock.sleep(1_000);
    const status = yield* cri.containerStatus(id);
    assert.equal(status.state, 'CONTAINER_EXITED');
    assert.deepEqual([status.exitCode, status.reason], [exitCode, reason]);
    assert.ok(status.finishedAt! >= status.startedAt!);
  }
});

everyRuntime('a container gets the stop signal, and time to end by itself',
  function* ({ cri, clock }) {
    const { id } = yield* started(cri, container(
      'trap "sleep 2; exit 5" TERM; while :; do sleep 1; done'));
    const began = clock.now();
    yield* cri.stopContainer(id, 30_000, ABOUT);
    const took = clock.now() - began;
    assert.ok(took >= 2_000 && took < 4_000, `it took ${took} ms`);
    assert.equal((yield* cri.containerStatus(id)).exitCode, 5);
  });

everyRuntime('after the grace a container is killed, and the call answers once '
  + 'it has ended', function* ({ cri, clock }) {
  const { id } = yield* started(cri, container(DEAF));
  const began = clock.now();
  yield* cri.stopContainer(id, 3_000, ABOUT);
  const took = clock.now() - began;
  assert.ok(took >= 3_000 && took < 4_000, `it took ${took} ms`);
  assert.equal((yield* cri.containerStatus(id)).exitCode, 137);
});

everyRuntime('nothing happens to a container that does not run or is gone',
  function* ({ cri }) {
    const { id } = yield* started(cri, container('sleep 60'));
    yield* cri.stopContainer(id, 0, ABOUT);
    const before = yield* cri.containerStatus(id);
    yield* cri.stopContainer(id, 1_000, ABOUT);
    assert.deepEqual(yield* cri.containerStatus(id), before);
    yield* cri.removeContainer(id, ABOUT);
    yield* cri.removeContainer(id, ABOUT);
    yield* cri.stopContainer(id, 1_000, ABOUT);
    const gone = yield* failure(() => cri.containerStatus(id));
    assert.equal(gone.reason, 'NotFound');
  });

everyRuntime('a container that runs is killed when it is removed',
  function* ({ cri }) {
    const { pod, id } = yield* started(cri, container(DEAF, { ports: [80] }));
    yield* cri.removeContainer(id, ABOUT);
    assert.deepEqual(yield* cri.listContainers(pod), []);
  });

everyRuntime('containers are listed in the order of their creation, of one '
  + 'sandbox or of all', function* ({ cri }) {
  yield* cri.pullImage('busybox:1.36', ABOUT);
  const all: string[] = [];
  const pods = [];
  for (const pod of ['b', 'a']) {
    const id = yield* cri.runPodSandbox(sandbox(pod));
    pods.push(id);
    for (const name of ['y', 'x']) {
      all.push(yield* cri.createContainer(
        id, container('true', { name }), ABOUT));
    }
  }
  const ids = function* (sandboxId?: string): Process<string[]> {
    return (yield* cri.listContainers(sandboxId)).map(({ id }) => id);
  };
  assert.deepEqual(yield* ids(), all);
  assert.deepEqual(yield* ids(pods[1]), all.slice(2));
  const { containers } = yield* cri.podSandboxStatus(pods[0]!);
  assert.deepEqual(containers.map(({ id }) => id), all.slice(0, 2));
});

everyRuntime('a command runs beside the container\'s own, which goes on',
  function* ({ cri, clock }) {
    const { id } = yield* started(cri, container('sleep 60', {
      env: { WHO: 'me' }, workingDir: '/tmp',
    }));
    const run = (script: string, timeoutMs = 10_000) =>
      cri.execSync(id, { command: ['sh', '-c', script], timeoutMs });
    const began = clock.now();
    assert.deepEqual(
      yield* run('sleep 2; echo $WHO in $(pwd); echo no >&2; exit 4'),
      { stdout: 'me in /tmp\n', stderr: 'no\n', exitCode: 4 });
    assert.ok(clock.now() - began >= 2_000);
    assert.notEqual((yield* run('sleep 30', 1_000)).exitCode, 0);
    assert.ok(clock.now() - began < 5_000);
    assert.equal((yield* cri.containerStatus(id)).state, 'CONTAINER_RUNNING');
    yield* cri.stopContainer(id, 0, ABOUT);
    yield* failure(() => run('true'));
  });

everyRuntime('a container finds what the kubelet has put into its mounts',
  function* ({ cri }) {
    const mount = {
      hostPath: '/var/lib/kubelet/pods/uid-web/volumes/v',
      containerPath: '/etc/v', files: { '/a/b': 'text' },
    };
    const { id } = yield* started(cri, container('sleep 60', {
      mounts: [{ ...mount, readOnly: true }],
    }));
    const script = 'cat /etc/v/a/b; echo more > /etc/v/a/b';
    const { stdout, exitCode } = yield* cri.execSync(id, {
      command: ['sh', '-c', script], timeoutMs: 1_000,
    });
    assert.equal(stdout, 'text');
    assert.notEqual(exitCode, 0);
  });

everyRuntime('containers live on while their runtime is away',
  function* (bench) {
    const { cri, clock } = bench;
    const { id } = yield* started(cri, container('sleep 4'));
    const short = yield* cri.containerStatus(id);
    yield* clock.sleep(2_000);
    yield* untilItAnswers(bench);
    // Give the restarted runtime a moment to recover its containers' state.
    yield* clock.sleep(100);
    const now = yield* cri.containerStatus(id);
    assert.equal(now.startedAt, short.startedAt);
    assert.equal(now.state, 'CONTAINER_EXITED');
    assert.equal(now.exitCode, 0);
    assert.match(now.finishedAt!, /:04\.\d+Z$/, 'as the machine saw it');
  }, (cluster) => {
    cluster.run('2s');
    cluster.crash('container-runtime/node-1');
    cluster.run('10s');
    void cluster.start('container-runtime/node-1');
  });

function* untilItAnswers({ cri, clock }: Bench): Process {
  for (;;) {
    try {
      yield* cri.version();
      return;
    } catch (error) {
      assert.equal((error as ApiError).reason, 'Unavailable');
      yield* clock.sleep(500);
    }
  }
}
