// Tests that untrusted text cannot inject terminal escape sequences or GitHub
// Actions workflow commands.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createTerminal } from '../../../../cli/terminal/terminal.ts';
import type { Terminal } from '../../../../cli/terminal/terminal.ts';

function printed(
  env: Readonly<Record<string, string>>, print: (to: Terminal) => void,
): string {
  let text = '';
  const write = (more: string): void => {
    text += more;
  };
  print(createTerminal({
    env, stdout: { isTTY: true, columns: 80, write }, stderr: { write },
  }));
  return text;
}

const STEERING = 'a\u001b[2J\u009b2J\u001b]0;title\u0007\r\u202eb';

test('a complaint and a passing note hold nothing that steers', () => {
  assert.equal(printed({}, (to) => to.complain(STEERING)),
    'a[2J2J]0;titleb\n');
  assert.equal(printed({}, (to) => to.progress(STEERING)),
    '\r\u001b[Ka[2J2J]0;titleb');
});

test('in a workflow only the runner itself can give a command', () => {
  const inWorkflow = { GITHUB_ACTIONS: 'true' };
  const text = '  ::error ::x\n##[error]y\n::stop-commands::z';
  for (const way of ['say', 'complain'] as const) {
    const lines = printed(inWorkflow, (to) => to[way](text));
    assert.doesNotMatch(lines, /^\s*::|##\[/m);
  }
  // Line wrapping must not move a workflow command to the start of a line.
  const long = `${'x'.repeat(75)} ::error ::x`;
  assert.doesNotMatch(printed(inWorkflow, (to) => to.complain(long)),
    /^\s*::/m);
  assert.equal(printed(inWorkflow, (to) => to.instruct('::error ::x')),
    '::error ::x\n');
  assert.equal(printed({}, (to) => to.say('::x')), '::x\n');
});
