// Whoever ends the runner ends what it started, too: a learner's endless loop
// would keep a core busy for ever.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';

const SANDBOXES = import.meta.resolve(
  '../../../../cli/sandbox/child-sandbox.ts');
const RUNNER = `import { ChildSandboxes } from '${SANDBOXES}';
await new ChildSandboxes().open();
console.log('open');
setInterval(() => {}, 1_000);`;

/** Only ends a hang: a stopped sandbox that is not killed stays forever. */
const HANG_MS = 120_000;
const skip = existsSync('/proc/self/task') ? false : 'needs Linux\' /proc';

/** Processes that were started by this one. */
function startedBy(pid: number): number[] {
  const path = `/proc/${pid}/task/${pid}/children`;
  return readFileSync(path, 'utf8').split(' ').filter(Boolean).map(Number);
}

/** One that has ended may stay listed until somebody asks how. */
function runs(pid: number): boolean {
  try {
    return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

for (const signal of ['SIGTERM', 'SIGHUP', 'SIGINT'] as const) {
  test(`${signal} to the runner ends its sandboxes`, { skip }, async () => {
    const runner = spawn(process.execPath,
      ['--input-type=module', '-e', RUNNER],
      { stdio: ['ignore', 'pipe', 'inherit'] });
    await once(runner.stdout, 'data');
    const children = startedBy(runner.pid!);
    assert.ok(children.length > 0);
    // Like a loop without an end, it does not notice that its runner is gone.
    for (const child of children) process.kill(child, 'SIGSTOP');
    try {
      runner.kill(signal);
      const [, endedBy] = await once(runner, 'exit');
      assert.equal(endedBy, signal);
      const hung = AbortSignal.timeout(HANG_MS);
      while (children.some(runs) && !hung.aborted) await delay(20);
      assert.deepEqual(children.filter(runs), []);
    } finally {
      for (const child of children.filter(runs)) process.kill(child, 'SIGKILL');
    }
  });
}
