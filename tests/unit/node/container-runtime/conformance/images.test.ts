// Tests the image calls of the CRI, as defined in engine/node/kubelet/cri.ts.

import assert from 'node:assert/strict';
import { ABOUT, everyRuntime, failure } from './cri-fixture.ts';

const BUSYBOX = /^docker\.io\/library\/busybox@sha256:[0-9a-f]{64}$/;

everyRuntime('an image that is not on the node has no status',
  function* ({ cri }) {
    assert.equal(yield* cri.imageStatus('busybox:1.36'), undefined);
    yield* cri.pullImage('busybox:1.36', ABOUT);
    assert.notEqual(yield* cri.imageStatus('busybox:1.36'), undefined);
    assert.equal(yield* cri.imageStatus('busybox:1.35'), undefined);
  });

everyRuntime('an image that was pulled is known by all its names',
  function* ({ cri }) {
    const { imageRef } = yield* cri.pullImage('busybox:1.36', ABOUT);
    assert.match(imageRef, BUSYBOX);
    const pulled = yield* cri.pullImage('busybox:1.35', ABOUT);
    assert.deepEqual(pulled.names, [
      imageRef, 'docker.io/library/busybox:1.35',
      'docker.io/library/busybox:1.36',
    ]);
    for (const name of ['busybox:1.36', ...pulled.names]) {
      assert.deepEqual(yield* cri.imageStatus(name), pulled);
    }
    const listed = (yield* cri.listImages()).filter((each) =>
      each.imageRef === imageRef);
    assert.deepEqual(listed, [pulled]);
    assert.ok(pulled.sizeBytes > 2_000_000);
  });

everyRuntime('a pull that fails leaves no image, and says why in the '
  + 'runtime\'s own words', function* ({ cri }) {
  const { message } = yield* failure(() =>
    cri.pullImage('busybox:no-such-tag', ABOUT));
  assert.match(message, /docker\.io\/library\/busybox/);
  assert.match(message, /no-such-tag/);
  assert.equal(yield* cri.imageStatus('busybox:no-such-tag'), undefined);
});

everyRuntime('images are still there after the runtime was away',
  function* ({ cri, clock }) {
    const pulled = yield* cri.pullImage('nginx:1.27', ABOUT);
    yield* clock.sleep(10_000);
    assert.deepEqual(yield* cri.imageStatus('nginx:1.27'), pulled);
  }, (cluster) => {
    cluster.run('5s');
    cluster.crash('container-runtime/node-1');
    void cluster.start('container-runtime/node-1');
  });
