// Tests how the options of delete requests are encoded in HTTP.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { httpMessage } from '../../../../cli/attach/http-message.ts';

const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'ferry' };

test('a deleted collection keeps its selectors where they are read', () => {
  const { path, body } = httpMessage({
    ...PODS, verb: 'deletecollection',
    options: {
      labelSelector: 'app=web', fieldSelector: 'spec.nodeName=node-1',
      gracePeriodSeconds: 0,
    },
  }, true);
  const { pathname, searchParams } = new URL(path, 'https://kube.example');
  assert.equal(pathname, '/api/v1/namespaces/ferry/pods');
  assert.deepEqual(Object.fromEntries(searchParams), {
    labelSelector: 'app=web', fieldSelector: 'spec.nodeName=node-1',
  });
  assert.deepEqual(JSON.parse(body!), {
    kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0,
    dryRun: ['All'],
  });
});

test('one deleted object has its options in the body alone', () => {
  const { path, body } = httpMessage({
    ...PODS, verb: 'delete', name: 'web', options: { gracePeriodSeconds: 5 },
  }, false);
  assert.equal(path, '/api/v1/namespaces/ferry/pods/web');
  assert.equal((JSON.parse(body!) as object as { gracePeriodSeconds: number })
    .gracePeriodSeconds, 5);
});
