// docs/scenarios.md has one row for each command of the scenario language, with
// the syntax that the parser accepts. GOLDEN_REWRITE=1 regenerates the syntax
// column. The descriptions are written by hand.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { COMMAND_FORMS, readScenario, Session }
  from '../../grader/scenario/index.ts';
import { parseYaml } from '../../grader/base/yaml.ts';

const PAGE = join(import.meta.dirname, '../../docs/scenarios.md');
/** Matches a row of a command table, capturing the command's name and its
 *  description. */
const ROW = /^\| `([a-z]+)[^`]*`.*? \| ((?:[^|\n]|\\\|)+) \|$/gm;

/** Formats a command's syntax as a Markdown table cell. Pipes are escaped,
 *  because they would end the cell. */
function formsCell(name: string, forms: readonly string[]): string {
  const shown = forms.length > 0 ? forms : [`${name} …`];
  return shown.map((form) => `\`${form.replaceAll('|', '\\|')}\``)
    .join('<br>');
}

test('the page of the scenario language has each command', () => {
  const page = readFileSync(PAGE, 'utf8');
  const start = page.indexOf('\n## Commands\n');
  const listed: string[] = [];
  const tables = page.slice(start)
    .replace(ROW, (_row, name: string, description: string) => {
      listed.push(name);
      const forms = formsCell(name, COMMAND_FORMS[name] ?? []);
      return `| ${forms} | ${description} |`;
    });
  const whole = page.slice(0, start) + tables;
  if (process.env['GOLDEN_REWRITE'] === '1') writeFileSync(PAGE, whole);
  else assert.equal(page, whole);
  assert.deepEqual(listed.sort(), Object.keys(COMMAND_FORMS).sort(),
    'each command needs exactly one row');
});

test('the page\'s first scenario plays, and all three Pods run again',
  async () => {
    const [, text = ''] = /```txt\n(# Does .*?)```/s
      .exec(readFileSync(PAGE, 'utf8')) ?? [];
    const session = new Session({
      parseYaml, readFile: () => { throw new Error('there are no files'); },
    });
    let last = '';
    for (const each of readScenario(text)) last = await session.execute(each);
    assert.equal(last, '3');
  });
