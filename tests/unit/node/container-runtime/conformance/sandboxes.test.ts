// Tests the Pod sandbox calls of the CRI, as defined in
// engine/node/kubelet/cri.ts.

import assert from 'node:assert/strict';
import type { ContainerEvent }
  from '../../../../../engine/node/kubelet/cri.ts';
import {
  ABOUT, container, everyRuntime, failure, sandbox, started,
} from './cri-fixture.ts';

const MICROSECONDS = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

everyRuntime('a runtime says its name and its version', function* ({ cri }) {
  const { runtimeName, runtimeVersion } = yield* cri.version();
  assert.match(runtimeName, /^[a-z-]+$/);
  assert.match(runtimeVersion, /^\d+\.\d+\.\d+$/);
});

everyRuntime('the status says whether containers and network can be set up',
  function* ({ cri, clock }) {
    const { conditions } = yield* cri.status();
    assert.deepEqual(conditions.map(({ type, status }) => [type, status]),
      [['RuntimeReady', true], ['NetworkReady', true]]);
    yield* clock.sleep(2_000);
    const later = yield* cri.status();
    const network = later.conditions.find(({ type }) =>
      type === 'NetworkReady');
    assert.equal(network?.status, false);
    assert.equal(network.reason, 'NetworkPluginNotReady');
    const { message } = yield* failure(() => cri.runPodSandbox(sandbox()));
    assert.match(message, /network/);
    const config = { ...sandbox(), hostNetwork: true };
    const id = yield* cri.runPodSandbox(config);
    assert.equal((yield* cri.podSandboxStatus(id)).sandbox.ip, undefined);
  }, (cluster) => {
    cluster.run('1s');
    cluster.tell('container-runtime/node-1', { networkPlugin: 'gone' });
  });

everyRuntime('a sandbox is ready and has an address when the call answers',
  function* ({ cri }) {
    const config = sandbox('web', 3);
    const id = yield* cri.runPodSandbox(config);
    const { sandbox: made, containers } = yield* cri.podSandboxStatus(id);
    assert.equal(made.state, 'SANDBOX_READY');
    assert.deepEqual(made.metadata, config.metadata);
    assert.match(made.ip!, /^10\.244\.1\.\d+$/);
    assert.match(made.createdAt, MICROSECONDS);
    assert.deepEqual(containers, []);
  });

everyRuntime('a sandbox is run by any handler that the status lists, and by no '
  + 'other', function* ({ cri }) {
  const { runtimeHandlers } = yield* cri.status();
  const [own, ...named] = runtimeHandlers.map(({ name }) => name);
  assert.equal(own, '');
  assert.ok(named.length > 0);
  assert.deepEqual(named, [...named].sort());
  for (const [attempt, handler] of named.entries()) {
    const id = yield* cri.runPodSandbox(sandbox('web', attempt), handler);
    const { sandbox: made } = yield* cri.podSandboxStatus(id);
    assert.equal(made.runtimeHandler, handler);
  }
  const refused = yield* failure(() => cri.runPodSandbox(sandbox('b'), 'vm'));
  assert.match(refused.message, /\bvm\b/);
  assert.equal((yield* cri.listPodSandbox()).length, named.length);
  yield* cri.runPodSandbox(sandbox('b'));
});

everyRuntime('a sandbox of the same Pod and attempt is made once',
  function* ({ cri }) {
    yield* cri.runPodSandbox(sandbox());
    yield* failure(() => cri.runPodSandbox(sandbox()));
    yield* cri.runPodSandbox(sandbox('web', 1));
    assert.equal((yield* cri.listPodSandbox()).length, 2);
  });

everyRuntime('sandboxes are listed in the order of their creation',
  function* ({ cri }) {
    const ids = [];
    for (const name of ['c', 'a', 'b']) {
      ids.push(yield* cri.runPodSandbox(sandbox(name)));
    }
    assert.deepEqual((yield* cri.listPodSandbox()).map(({ id }) => id), ids);
  });

everyRuntime('stopping a sandbox ends what runs in it, at once',
  function* ({ cri, clock }) {
    const { pod, id } = yield* started(cri, container(
      'trap "" TERM; while :; do sleep 1; done'));
    const began = clock.now();
    yield* cri.stopPodSandbox(pod, ABOUT);
    assert.ok(clock.now() - began < 500);
    const { state, exitCode } = yield* cri.containerStatus(id);
    assert.deepEqual([state, exitCode], ['CONTAINER_EXITED', 137]);
    const { sandbox: now } = yield* cri.podSandboxStatus(pod);
    assert.equal(now.state, 'SANDBOX_NOTREADY');
  });

everyRuntime('the address of a sandbox that was stopped is given again',
  function* ({ cri }) {
    const seen = new Set<string>();
    for (let attempt = 0; attempt < 254; attempt += 1) {
      const id = yield* cri.runPodSandbox(sandbox('web', attempt));
      seen.add((yield* cri.podSandboxStatus(id)).sandbox.ip!);
      yield* cri.stopPodSandbox(id, ABOUT);
    }
    assert.equal(seen.size, 253);
  });

everyRuntime('nothing happens to a sandbox that is stopped or gone',
  function* ({ cri }) {
    const id = yield* cri.runPodSandbox(sandbox());
    yield* cri.stopPodSandbox(id, ABOUT);
    const before = yield* cri.listPodSandbox();
    yield* cri.stopPodSandbox(id, ABOUT);
    assert.deepEqual(yield* cri.listPodSandbox(), before);
    yield* cri.removePodSandbox(id, ABOUT);
    yield* cri.removePodSandbox(id, ABOUT);
    yield* cri.stopPodSandbox(id, ABOUT);
  });

everyRuntime('a sandbox is removed with all its containers',
  function* ({ cri }) {
    const { pod, id } = yield* started(cri, container('sleep 60'));
    yield* cri.removePodSandbox(pod, ABOUT);
    assert.deepEqual(yield* cri.listPodSandbox(), []);
    assert.deepEqual(yield* cri.listContainers(), []);
    for (const ask of [
      () => cri.podSandboxStatus(pod), () => cri.containerStatus(id),
    ]) assert.equal((yield* failure(ask)).reason, 'NotFound');
  });

everyRuntime('a sandbox has another revision after each change of it',
  function* ({ cri }) {
    const { pod, id } = yield* started(cri, container('sleep 60'));
    const revisions = [];
    for (const change of [
      () => cri.stopContainer(id, 0, ABOUT),
      () => cri.removeContainer(id, ABOUT),
      () => cri.stopPodSandbox(pod, ABOUT),
    ]) {
      revisions.push((yield* cri.podSandboxStatus(pod)).sandbox.revision);
      yield* change();
    }
    revisions.push((yield* cri.podSandboxStatus(pod)).sandbox.revision);
    assert.equal(new Set(revisions).size, 4);
    assert.deepEqual(revisions, [...revisions].sort((a, b) => a - b));
  });

everyRuntime('whoever listens is told of each change, and of the end',
  function* ({ cri, clock }) {
    const told: ContainerEvent[] = [];
    let hasEnded = false;
    cri.containerEvents((events) => told.push(...events),
      () => { hasEnded = true; });
    const { pod, id } = yield* started(cri, container('sleep 60'));
    const last = (): ContainerEvent | undefined => told.at(-1);
    yield* cri.stopContainer(id, 0, ABOUT);
    const { sandbox: { revision } } = yield* cri.podSandboxStatus(pod);
    assert.deepEqual(last(), { podUid: 'uid-web', sandbox: pod, revision });
    yield* cri.removePodSandbox(pod, ABOUT);
    assert.deepEqual(last(), { podUid: 'uid-web' });
    yield* clock.sleep(60_000);
    assert.equal(last()?.podUid, '', 'its own status is another one');
    assert.equal(hasEnded, true);
  }, (cluster) => {
    cluster.run('20s');
    cluster.tell('container-runtime/node-1', { networkPlugin: 'gone' });
    cluster.run('20s');
    cluster.crash('container-runtime/node-1');
  });

everyRuntime('a call whose outcome was lost may have happened: ask again',
  function* ({ cri, clock }) {
    const error = yield* failure(function* () {
      for (let attempt = 0; ; attempt += 1) {
        yield* cri.runPodSandbox(sandbox('web', attempt));
      }
    });
    assert.equal(error.reason, 'Unavailable');
    yield* clock.sleep(2_000);
    const known = yield* cri.listPodSandbox();
    const { attempt } = known.at(-1)!.metadata;
    yield* failure(() => cri.runPodSandbox(sandbox('web', attempt)));
    yield* cri.runPodSandbox(sandbox('web', attempt + 1));
  }, (cluster) => {
    cluster.run('5s');
    cluster.crash('container-runtime/node-1');
    cluster.run('1s');
    void cluster.start('container-runtime/node-1');
  });
