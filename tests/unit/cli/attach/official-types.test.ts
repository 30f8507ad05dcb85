// Tests are not type checked, so this one runs the compiler itself.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { compile } from '../../../tidy/compile.ts';

test('the objects of each client fit the official client\'s types', () => {
  const path = 'tests/unit/cli/attach/official-types.ts';
  const program = compile([{ path, text: readFileSync(path, 'utf8') }]);
  const source = program.getSourceFile(program.getRootFileNames()[0]);
  const errors = program.getSemanticDiagnostics(source)
    .map(({ messageText }) => messageText);
  assert.deepEqual(errors, []);
});
