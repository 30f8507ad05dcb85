// Tests removing noisy fields, such as versions and heartbeats, from displayed
// object changes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tellingPart }
  from '../../../site/widgets/player/strip-noisy-fields.ts';

test('a change tells neither versions nor heartbeats', () => {
  const node = {
    metadata: { name: 'node-1', uid: 'u', resourceVersion: '7' },
    status: {
      conditions: [{
        type: 'Ready', status: 'True',
        lastHeartbeatTime: '1969-12-31T23:59:05Z',
      }],
    },
  };
  assert.deepEqual(tellingPart(node, 0), {
    metadata: { name: 'node-1' },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
});

test('what holds nothing else goes, what was empty stays', () => {
  const object = { metadata: { uid: 'u' }, spec: {} };
  assert.deepEqual(tellingPart(object, 0), { spec: {} });
});

test('a date is a moment of the run, counted as the ruler does', () => {
  const taint = { key: 'gone', timeAdded: '1970-01-01T00:01:05Z' };
  assert.deepEqual(tellingPart(taint, 5_000), {
    key: 'gone', timeAdded: 'at 60 s',
  });
});
