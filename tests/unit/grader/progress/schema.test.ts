// Tests reading, migrating and validating saved progress files.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { encodingOf } from '../../../../grader/progress/encoding.ts';
import { TEXT_MAX } from '../../../../grader/progress/limits.ts';
import {
  ProgressError, readProgress,
} from '../../../../grader/progress/schema.ts';

/** Reads a fixture that was saved by the released version 1. */
function saved(name: string): string {
  return readFileSync(join(import.meta.dirname, 'saved', name), 'utf8');
}

test('the runner\'s file of version 1 opens whole', () => {
  const old = JSON.parse(saved('runner-1.json'));
  assert.deepEqual(readProgress(saved('runner-1.json')), {
    ...old, version: 2,
  });
  assert.equal(old.exercises['first-loop'].best, 7);
});

test('the page\'s file of version 1 opens whole, code included', () => {
  const old = JSON.parse(saved('page-1.json')).exercises;
  const { exercises } = readProgress(saved('page-1.json'));
  assert.deepEqual(Object.keys(exercises), Object.keys(old));
  assert.deepEqual(exercises['first-loop'], {
    text: old['first-loop'].text, savedAt: old['first-loop'].savedAt,
    best: 10, hasPassed: true,
  });
  assert.deepEqual(exercises['node-heartbeat'], {
    text: old['node-heartbeat'].text, savedAt: old['node-heartbeat'].savedAt,
    hints: old['node-heartbeat'].hintsSeen,
  });
  assert.match(exercises['node-heartbeat']?.text ?? '', /Grüße/);
});

function refused(json: string): string {
  try {
    readProgress(json);
  } catch (error) {
    assert.ok(error instanceof ProgressError);
    return error.message;
  }
  return assert.fail('it was taken');
}

function withExercise(exercise: object): string {
  return JSON.stringify({ version: 2, exercises: { 'first-loop': exercise } });
}

test('what is no progress is refused, and says where', () => {
  assert.equal(refused('{'), 'it is not JSON');
  assert.equal(refused('[]'), 'it is no export of this course');
  assert.equal(refused('{"a": 1}'), 'it is no export of this course');
  assert.match(refused('{"version": 3}'), /newer version/);
  assert.match(refused('{"version": 2, "exercises": {"../x": {}}}'),
    /^exercises\.\.\.\/x/);
  assert.match(refused(withExercise({ text: 1 })),
    /^exercises\.first-loop\.text: .*expected string/);
  assert.match(refused(withExercise({ text: 'x'.repeat(TEXT_MAX + 1) })),
    /1000000 characters/);
  assert.match(refused(withExercise({ savedAt: '9999-12-31T23:59:59Z' })),
    /savedAt: expected a time before the year 3000/);
  assert.match(refused(withExercise({
    more: JSON.parse('['.repeat(60) + ']'.repeat(60)),
  })), /more than 50 deep/);
});

test('a seed that is a command of the scenario language is refused', () => {
  const replay = {
    exercise: 'first-loop', scenario: 'start-empty',
    seed: '1 latency=20s', ordering: [], at: 0, codeDigest: '',
  };
  assert.match(refused(withExercise({ failed: { check: 'x', replay } })),
    /replay\.seed/);
});

test('UTF-16 is known with its mark and without', () => {
  const text = '{"version": 2}';
  const little = Buffer.from(text, 'utf16le');
  const big = Buffer.from(little).swap16();
  assert.equal(encodingOf(little), 'utf-16le');
  assert.equal(encodingOf(big), 'utf-16be');
  assert.equal(encodingOf([0xff, 0xfe, ...little]), 'utf-16le');
  assert.equal(encodingOf([0xfe, 0xff, ...big]), 'utf-16be');
  assert.equal(encodingOf(Buffer.from(text)), 'utf-8');
  assert.equal(encodingOf([]), 'utf-8');
});
