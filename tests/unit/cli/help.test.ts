// Tests that each CLI command's help lists the flags that the command really
// accepts.
import assert from 'node:assert/strict';
import { syncBuiltinESMExports } from 'node:module';
import { mock, test } from 'node:test';
import util from 'node:util';
import { UsageError } from '../../../cli/terminal/arguments.ts';
import { helpText, VERBS, verbHelp } from '../../../cli/verbs.ts';

/** Returns the flags that a command accepts, by starting it and intercepting
 *  its argument parsing. */
async function acceptedFlags(name: string) {
  const parseArgs = mock.method(util, 'parseArgs', () => {
    throw new Error('stopped by the test');
  });
  syncBuiltinESMExports();
  await assert.rejects(VERBS[name]!.run([], undefined as never), UsageError);
  const { options } = parseArgs.mock.calls[0]!.arguments[0]!;
  parseArgs.mock.restore();
  syncBuiltinESMExports();
  return Object.keys(options!).map((flag) => `--${flag}`).sort();
}

for (const name of Object.keys(VERBS)) {
  test(`the help of ${name} lists exactly its flags`, async () => {
    const listed = verbHelp(name).match(/(?<=^ {2})--[\w-]+/gm) ?? [];
    assert.deepEqual([...listed].sort(), await acceptedFlags(name),
      'each flag needs a line under "Options" in cli/verbs/table/');
  });
}

test('the help fits a terminal of 80 columns', () => {
  const lines = [helpText(), ...Object.keys(VERBS).map(verbHelp)]
    .flatMap((text) => text.split('\n'));
  assert.deepEqual(lines.filter(({ length }) => length > 80), []);
});
