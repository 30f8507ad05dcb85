// Checks that the example files in docs/scheduler.md work: they are written to
// one folder, and each script must print what its comments promise.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { readScenario, Session } from '../../grader/scenario/index.ts';
import { parseYaml } from '../../grader/base/yaml.ts';

const ROOT = join(import.meta.dirname, '../..');
const PAGE = readFileSync(join(ROOT, 'docs/scheduler.md'), 'utf8');
const DOOR = pathToFileURL(join(ROOT, 'engine/index.ts')).href;

/** The page's code blocks whose first line is a comment with a file name, keyed
 *  by that name. */
const FILES = new Map([...PAGE.matchAll(
  /```\w+\n((?:#|\/\/) (\S+\.\w+)\n.*?)```/gs,
)].map(([, text, name]) => [name!, text!]));

function printed(script: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'scheduler-page-'));
  try {
    for (const [name, text] of FILES) {
      writeFileSync(join(folder, name),
        text.replaceAll("'clusterwright'", `'${DOOR}'`));
    }
    return execFileSync(process.execPath, [script],
      { cwd: folder, encoding: 'utf8' });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const scripts = [...FILES].flatMap(([name, text]) =>
  (text.includes('console.log') ? [name] : []));
for (const script of scripts) {
  test(`${script} prints what the page says`, () => {
    const promised = [...FILES.get(script)!
      .matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, text]) => text);
    assert.deepEqual(printed(script).trimEnd().split('\n'), promised);
  });
}

test('the page shows the plugin of examples/ as it is', () => {
  const path = join(ROOT, 'examples/scheduler/gang.mjs');
  assert.equal(FILES.get('gang.mjs'), readFileSync(path, 'utf8'));
});

test('the page\'s configuration is one that a scenario can name', async () => {
  const session = new Session({
    parseYaml, readFile: (name) => FILES.get(name)!,
  });
  const [, line = ''] = /```txt\n(cluster .*?)```/s.exec(PAGE) ?? [];
  for (const each of readScenario(line)) await session.execute(each);
  assert.equal(session.cluster.nodes.length, 3);
});
