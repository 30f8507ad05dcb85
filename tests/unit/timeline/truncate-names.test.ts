// Tests truncating long object names while keeping their distinguishing suffix.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fitted } from '../../../engine/timeline/drawing/truncate-names.ts';

test('a name keeps what tells it from its neighbours', () => {
  const pod = 'pod/tickets-6484466965-2659j';
  assert.equal(fitted(pod, 40), pod);
  assert.equal(fitted(pod, 23), 'pod/tickets-…2659j');
  assert.equal(fitted(pod, 12), 'pod/ti…2659j');
  assert.equal(fitted('deployment/very-long-name-of-an-app', 20),
    'deployment/ver…n-app');
});
