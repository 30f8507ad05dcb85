// Tests the version comparisons that choose the pinned Node release.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { isBetter, isNewer } from '../../../cli/pinned-node.mjs';
import { successorOf } from '../../../scripts/check-node-pins.mjs';

test('versions are compared by their numbers', () => {
  assert.equal(isNewer('24.9.0', '24.10.0'), false);
  assert.equal(isNewer('24.10.1', '24.10.0'), true);
  assert.equal(isNewer('24.10.0', '24.10.0'), false);
  assert.equal(isNewer('26.0.0', '24.10.0'), true);
});

test('the next one to pin is the newest release of the same line', () => {
  const published = ['24.9.0', '24.24.1', '24.24.0', '24.25.0-rc.1', '26.1.0'];
  assert.equal(successorOf('24.10.0', published), '24.24.1');
  assert.equal(successorOf('24.24.1', published), undefined);
});

test('a machine\'s own Node takes the place of an older one, unless its line '
  + 'was given up', () => {
  for (const version of ['24.24.0', '26.0.0']) {
    assert.equal(isBetter(version, '24.18.1'), true, version);
  }
  for (const version of ['24.18.1', '22.30.0', '25.9.0', '']) {
    assert.equal(isBetter(version, '24.18.1'), false, version);
  }
});
