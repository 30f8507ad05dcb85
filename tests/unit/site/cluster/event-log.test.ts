// Tests how the playground's event log collapses repeated lines.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lastTold } from '../../../../site/cluster/event-log.ts';

const TOLD = ['cordoned', 'asks for a', 'asks for b', 'asks for a',
  'asks for b', 'asks for a', 'deleted', 'born', 'ready', 'bound', 'cordoned',
].map((text, at) => ({ at, text }));

test('failed requests of two components are listed once each', () => {
  const lines = lastTold(TOLD, 5);
  assert.deepEqual(lines, [
    { at: 5, text: 'asks for a', times: 3, first: 1 },
    { at: 4, text: 'asks for b', times: 2, first: 2 },
    { at: 0, text: 'cordoned', times: 1, first: 0 },
  ]);
});

test('what happens again much later is told again', () => {
  const cordoned = lastTold(TOLD, 10)
    .filter(({ text }) => text === 'cordoned');
  assert.deepEqual(cordoned.map(({ at }) => at), [10, 0]);
});
