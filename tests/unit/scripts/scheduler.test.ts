// Tests the scheduler that runs build and test jobs in parallel, in dependency
// order.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { runJobs } from '../../../scripts/test/scheduler.ts';

const PASSED = { passed: 1, failed: 0, skipped: 0 };
const FAILED = { passed: 0, failed: 1, skipped: 0 };

function job(title, run, needs = []) {
  return { phase: 'node', title, needs, run };
}

function run(jobs, more = {}) {
  return runJobs(jobs, { cores: 2, bail: false, onFinished() {}, ...more });
}

function outcomes(finished) {
  return Object.fromEntries(finished.map(({ title, failed, skips }) =>
    [title, skips?.[0].reason ?? (failed > 0 ? 'failed' : 'passed')]));
}

test('jobs start in order, one per core, after what they need', async () => {
  const finishers = new Map();
  const held = (title, needs) => job(title, () =>
    new Promise((done) => finishers.set(title, () => done(PASSED))), needs);
  const build = held('build');
  const all = run([build, held('browser', [build]), held('a'), held('b')]);
  assert.deepEqual([...finishers.keys()], ['build', 'a']);
  finishers.get('build')();
  await settled();
  assert.deepEqual([...finishers.keys()], ['build', 'a', 'browser']);
  finishers.get('a')();
  await settled();
  finishers.get('b')();
  finishers.get('browser')();
  assert.equal((await all).length, 4);
});

test('a failure skips the jobs that need it, and no others', async () => {
  const build = job('build', async () => { throw new Error('no'); });
  const browser = job('browser', async () => PASSED, [build]);
  assert.deepEqual(outcomes(await run([
    build, browser, job('later', async () => PASSED, [browser]),
    job('unit', async () => PASSED),
  ])), {
    build: 'failed', browser: '"build" did not pass',
    later: '"browser" did not pass', unit: 'passed',
  });
});

test('with bail, an interrupted job is skipped and not failed', async () => {
  const stopped = 'the run stopped at its first failure';
  assert.deepEqual(outcomes(await run([
    job('slow', (signal) => once(signal, 'abort').then(() => FAILED)),
    job('lint', async () => FAILED),
    job('unit', () => assert.fail('it must not start')),
  ], { bail: true })), { lint: 'failed', slow: stopped, unit: stopped });
});
