// Tests cloning learners' repositories with `clusterwright collect`.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { unfetchedIn } from '../../../../cli/grade/failed-clones.ts';
import { createTerminal } from '../../../../cli/terminal/terminal.ts';
import { runCollect } from '../../../../cli/verbs/collect.ts';
import { folderWith } from '../../../harness/class-folder.ts';

test('work is not missed when HEAD names a missing branch', async () => {
  const folder = folderWith({ 'one/keep-one.ts': 'work' });
  const at = (...names: string[]): string => join(folder, ...names);
  const git = (repository: string, ...args: string[]): void => {
    execFileSync('git', ['-C', at(repository), '-c', 'user.name=a',
      '-c', 'user.email=a@example.org', ...args], { stdio: 'ignore' });
  };
  git('one', 'init', '--initial-branch=main');
  cpSync(at('one'), at('empty'), { recursive: true });
  git('one', 'add', '.');
  git('one', 'commit', '-m', 'work');
  git('one', 'symbolic-ref', 'HEAD', 'refs/heads/gone');
  cpSync(at('one'), at('two'), { recursive: true });
  git('two', 'branch', 'draft', 'main');
  writeFileSync(at('list.csv'), 'Lab 1\nName,Repository\nAda,\n'
    + `Bob,${at('one')}\nCem,${at('two')}\nDee,${at('empty')}\n`);

  let printed = '';
  const stream = { write: (text: string) => { printed += text; } };
  const code = await runCollect([at('list.csv'), at('class')],
    createTerminal({ stdout: stream, stderr: stream, env: {} }));
  assert.equal(code, 1);
  assert.match(printed.replace(/\s+/g, ' '),
    /skipped "Lab 1".* Bob: .* its only branch, main, .* 2 of 4 fetched/);
  assert.ok(existsSync(at('class', 'Bob', 'keep-one.ts')));
  assert.ok(existsSync(at('class', 'Dee')));
  const unfetched = unfetchedIn(at('class'));
  assert.deepEqual([...unfetched.keys()], ['Ada', 'Cem']);
  assert.match(unfetched.get('Cem')!, /It has the branches draft, main: /);
});
