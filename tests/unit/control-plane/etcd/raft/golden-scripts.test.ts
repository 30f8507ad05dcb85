// Golden tests of the Raft core. Entries are written as index/term:data. The
// commands `messages` and `logs` both deliver all messages in flight, and print
// the messages or the resulting logs.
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
