// Tests the scheduler cache's count of nodes that have an image.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cache } from '../../../../engine/control-plane/scheduler/cache.ts';

test('images of a node that is deleted and registers again count once', () => {
  const node = {
    metadata: { name: 'node-1' }, spec: {},
    status: { images: [{ names: ['web:1'], sizeBytes: 1 }] },
  };
  const cache = new Cache();
  cache.setNode(node);
  // The Pod keeps the node's entry in the cache after the node is deleted.
  cache.setPod({
    metadata: { name: 'web', namespace: 'default', uid: 'a' },
    spec: { nodeName: 'node-1', containers: [{ image: 'web:1' }] },
  });
  cache.removeNode('node-1');
  assert.equal(cache.nodesWithImage('web:1'), 0);
  cache.setNode(node);
  assert.equal(cache.nodesWithImage('web:1'), 1);
});
