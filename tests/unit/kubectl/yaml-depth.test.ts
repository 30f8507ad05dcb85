// Tests that the YAML parser stops early on deeply nested input.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Parser } from 'yaml';
import { documentsIn } from '../../../engine/kubectl/manifests/documents.ts';

const NESTED: Record<string, (levels: number) => string> = {
  'flow sequences': (n) => `${'['.repeat(n)}x${']'.repeat(n)}`,
  'flow maps': (n) => `---\n${'{a: '.repeat(n)}x${'}'.repeat(n)}`,
  'block sequences': (n) => `${'- '.repeat(n)}x`,
  'block maps': (n) => `${Array.from({ length: n },
    (_, i) => `${' '.repeat(i)}a:`).join('\n')} x`,
};

for (const [name, nested] of Object.entries(NESTED)) {
  test(`${name} are not read beyond the depth limit`, (t) => {
    assert.equal(documentsIn(nested(199)).problem, undefined);
    const next = t.mock.method(Parser.prototype, 'next');
    assert.match(documentsIn(nested(1_200)).problem!,
      /^yaml: line \d+: exceeded max depth of 200$/);
    assert.ok(next.mock.callCount() < 1_100, `${next.mock.callCount()} tokens`);
  });
}
