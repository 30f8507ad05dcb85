// Golden tests of the Raft core. Log entries are written as index/term:data.
// The script commands `messages` and `logs` both deliver all messages in
// flight. The first prints the messages, and the second prints the resulting
// logs.
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { readScenario } from '@clusterwright/grader';
import { difference, rewritten } from '../../../../harness/golden.ts';
import { Story } from '../../../../harness/raft/script-interpreter.ts';

for (const file of globSync(join(import.meta.dirname, 'stories/*.txt'))) {
  test(basename(file, '.txt').replaceAll('-', ' '), () => {
    const text = readFileSync(file, 'utf8');
    const story = new Story();
    const played = readScenario(text).map((directive) => ({
      directive, output: story.execute(directive.command, directive.words),
    }));
    if (process.env['GOLDEN_REWRITE'] === '1') {
      writeFileSync(file, rewritten(text, played));
    } else assert.equal(difference(file, played), '');
  });
}
