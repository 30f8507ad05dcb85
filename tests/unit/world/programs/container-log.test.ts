// Tests line buffering and size limits of a container's log.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Log } from '../../../../engine/world/programs/container-log.ts';

const AT = '2026-01-31T08:00:00.000000Z';

function texts(log: Log, query = {}): string[] {
  return log.read(query).lines.map(({ text }) => text);
}

test('a line counts once it has ended, whoever else writes meanwhile', () => {
  const log = new Log();
  log.write('on', 'stdout', AT);
  log.write('problem\n', 'stderr', AT);
  log.write('e\ntwo\nthr', 'stdout', AT);
  assert.deepEqual(texts(log), ['problem\n', 'one\n', 'two\n']);
  log.close(AT);
  assert.deepEqual(texts(log, { from: 3 }), ['thr']);
  assert.equal(log.read({}).isOver, true);
});

test('a program that never stops writing fills no memory', () => {
  const log = new Log();
  for (let i = 0; i < 50_000; i += 1) log.write(`line ${i}\n`, 'stdout', AT);
  const { lines, next } = log.read({});
  assert.ok(lines.length >= 1_000 && lines.length < 2_000, `${lines.length}`);
  assert.equal(lines.at(-1)!.text, 'line 49999\n');
  assert.equal(next, 50_000);
  log.write('x'.repeat(1_000_000), 'stdout', AT);
  const letters = texts(log).join('').length;
  assert.ok(letters < 200_000, `${letters}`);
});

test('who asks for lines that are gone gets the oldest that are left', () => {
  const log = new Log();
  for (let i = 0; i < 2_500; i += 1) log.write(`${i}\n`, 'stdout', AT);
  assert.deepEqual(texts(log, { from: 5 }), texts(log));
  assert.deepEqual(texts(log, { from: 2_499 }), ['2499\n']);
});
