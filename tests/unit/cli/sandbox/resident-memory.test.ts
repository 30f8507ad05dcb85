// Tests reading a process's resident memory from /proc/PID/status.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { residentIn } from '../../../../cli/sandbox/resident-memory.ts';

test('memory is told in kB, whatever the size of a page', () => {
  const status = 'Name:\tnode\nVmHWM:\t  900000 kB\nVmRSS:\t  163840 kB\n'
    + 'RssAnon:\t  100 kB\n';
  assert.equal(residentIn(status), 160 * 1024 * 1024);
});

test('a process that has ended holds nothing', () => {
  assert.equal(residentIn('Name:\tnode\nState:\tZ (zombie)\n'), 0);
});
