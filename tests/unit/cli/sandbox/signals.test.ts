// Tests that killing the CLI also kills its sandboxes. Otherwise a learner's
// infinite loop would keep a core busy forever.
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

/** How long to wait for the sandboxes to die. Only a failing test waits this
 *  long. */
const HANG_MS = 120_000;
const skip = existsSync('/proc/self/task') ? false : 'needs Linux\' /proc';

/** Lists the direct children of a process. */
function startedBy(pid: number): number[] {
  const path = `/proc/${pid}/task/${pid}/children`;
  return readFileSync(path, 'utf8').split(' ').filter(Boolean).map(Number);
}

/** Whether a process is alive. Zombies, which have exited but not been reaped,
 *  count as dead. */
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
    // Freeze each sandbox, so that it cannot notice that the CLI is gone. A
    // sandbox in an infinite loop could not notice either.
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
