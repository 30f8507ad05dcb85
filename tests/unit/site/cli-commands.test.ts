// Tests that the site's CLI page lists every command.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { VERBS } from '../../../cli/verbs.ts';
import { runnerVerbs } from '../../../site/build/cli-commands.ts';

const TABLES = join(import.meta.dirname, '../../../cli/verbs/table');

test('the runner\'s page lists each verb of the runner', () => {
  const verbs = runnerVerbs((file) => readFileSync(join(TABLES, file), 'utf8'));
  const shown = verbs.map(({ name, summary }) => [name, summary]);
  assert.deepEqual(shown, Object.entries(VERBS)
    .map(([name, { summary }]) => [name, summary]));
  const watch = verbs.find(({ name }) => name === 'watch');
  assert.equal(watch?.words, 'EXERCISE');
});
