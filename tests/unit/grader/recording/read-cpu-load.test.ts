// Tests reading the initial CPU load from a recording of metrics server
// responses.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLoad } from '../../../../grader/parity/recording/read-cpu-load.ts';

test('adds up what the Pods of the first answer use', () => {
  const line = (pods: number, milliCPUperPod: number): string =>
    JSON.stringify({ t: 18, selector: 'app=web', pods, milliCPUperPod });
  assert.equal(readLoad(`${line(3, 37.333)}\n${line(3, 300)}\n`), '112m');
  assert.equal(readLoad(''), undefined);
});

test('says what is wrong with a line', () => {
  assert.throws(() => readLoad('pods: 2'),
    /line 1 of the metrics: expected the line to be one JSON object/);
  assert.throws(() => readLoad('{"pods": 2}'), /"milliCPUperPod"/);
});
