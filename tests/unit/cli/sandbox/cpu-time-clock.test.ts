// Tests sandbox deadlines that count CPU time rather than wall time.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Work, workClock } from '../../../../cli/sandbox/cpu-time-clock.ts';

const HANG_MS = 120_000;
const MOCK_MS_MAX = 10_000;

/** Runs a deadline on a mocked clock, and returns the time at which it expires,
 *  or Infinity if it does not. */
function lateAfter(
  t: TestContext, worked: (at: number) => number, deadline = 20,
): number {
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let lateAt = Infinity;
  workClock(worked).after(deadline, () => {
    lateAt = now;
  });
  while (now < MOCK_MS_MAX) {
    now += 1;
    t.mock.timers.tick(1);
  }
  return lateAt;
}

test('who has not worked yet is not late', (t) => {
  const said: number[] = [];
  const lateAt = lateAfter(t, () => {
    said.push(said.length * 200);
    return said.at(-1)!;
  }, 400);
  assert.deepEqual(said, [0, 200, 400]);
  assert.equal(lateAt, 400 + 400 + 200);
});

test('who only waits is late after a while', (t) => {
  assert.equal(lateAfter(t, () => 0, 20), 4 * 20);
});

test('a system that does not say it counts all time', (t) => {
  const work = new Work(undefined);
  work.sample();
  assert.equal(work.since(0), Infinity);
  assert.equal(lateAfter(t, (at) => work.since(at), 20), 20);
});

test('an answer in time stops the clock', async () => {
  let isLate = false;
  const stop = workClock(() => Infinity).after(5, () => {
    isLate = true;
  });
  stop();
  await sleep(20);
  assert.equal(isLate, false);
});

test('the work of a process is told from its waiting', {
  skip: process.platform === 'linux' ? false : 'only Linux says it',
}, async () => {
  const lazy = spawn(process.execPath,
    ['-e', 'console.log("started"); setInterval(() => {}, 1000)']);
  const busy = spawn(process.execPath, ['-e', 'for (;;);']);
  try {
    const [idle, working] = [new Work(lazy.pid), new Work(busy.pid)];
    // Wait for the idle process to finish starting, because startup uses CPU.
    await once(lazy.stdout, 'data');
    for (const each of [idle, working]) each.sample();
    const now = performance.now();
    const hung = AbortSignal.timeout(HANG_MS);
    while (working.since(now) < 300 && !hung.aborted) await sleep(50);
    assert.ok(working.since(now) >= 300);
    assert.ok(idle.since(now) < working.since(now));
  } finally {
    lazy.kill('SIGKILL');
    busy.kill('SIGKILL');
  }
});
