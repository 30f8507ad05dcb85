// Tests that any string in an object survives a round trip through each of
// kubectl's output and input formats.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import '../harness/fast-check-seed.ts';
import { Shell } from '../unit/kubectl/run.ts';

/** String fragments that a parser or serializer might misinterpret. */
const PARTS = [
  'a', ' ', '  ', '\n', '\r', '\t', '\0', '\x1b', '\x7f', '\x85', '\\', '\\n',
  '\\u001b', '\\x1B', '"', "'", '\ufeff', '\u2028', '\u2029', '\ufffe', 'é',
  '😀', '\ud800', '\udc00', '#', ': ', ':', '- ', '---', '...', '?', '!', '%',
  '@', '`', '&', '*', '{', '}', '[', ']', ',', '|', '>', '<<', '=', '~', 'yes',
  'n', 'null', 'true', '0', '08', '1_0', '0x1F', '0X1F', '0b1', '0o7', '.5',
  '1e3', '1e400', '.inf', '-.Inf', '.NaN', '2024-01-02', 'T10:20:30Z',
  ' 10:20:30', '12:30', 'word '.repeat(20), 'x'.repeat(90), '$(A)', '{{ .a }}',
];
const text = fc.oneof(
  fc.constantFrom(...PARTS),
  fc.array(fc.constantFrom(...PARTS), { maxLength: 9 })
    .map((parts) => parts.join('')),
  fc.string({ unit: 'binary', maxLength: 12 }),
);
const texts = fc.array(text, { minLength: 4, maxLength: 24 });

const shell = new Shell();

function run(line: string, input: Parameters<Shell['run']>[1] = ''): string {
  const { code, stdout, stderr } = shell.run(line, input);
  assert.deepEqual({ line, code, stderr }, { line, code: 0, stderr: '' });
  return stdout;
}

interface Held {
  readonly metadata: { readonly annotations: Record<string, string> };
  readonly data: Record<string, string>;
}

function held(): Held {
  return shell.cluster.object('configmaps', 'default/a') as unknown as Held;
}

function manifest(given: readonly string[], more: object = {}): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'ConfigMap',
    metadata: { name: 'a', annotations: { note: given[0] }, ...more },
    data: Object.fromEntries(given.map((each, i) => [`key-${i}`, each])),
  });
}

test('a text comes back as it was, whichever way it goes', () => {
  fc.assert(fc.property(texts, (given) => {
    run('apply -f -', manifest(given));
    const first = held();
    const wanted = given.map((each) =>
      each.replace(/\p{Surrogate}/gu, '\ufffd'));
    assert.deepEqual(Object.entries(first.data).sort(),
      wanted.map((each, i) => [`key-${i}`, each]).sort());

    const json = run('get cm a -o json');
    assert.deepEqual(JSON.parse(json), JSON.parse(JSON.stringify(first)));
    const yaml = run('get cm a -o yaml');
    const edited = shell.run('edit cm a', yaml);
    assert.equal(edited.stderr, 'Edit cancelled, no changes made.\n');
    for (const saved of [yaml, json]) {
      run('replace -f -', saved);
      assert.deepEqual(held(), first);
    }

    const files = {
      'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': yaml,
    };
    assert.match(run('apply -f -', run('kustomize .', { files })),
      /^configmap\/a (unchanged|configured)\n$/);
    assert.deepEqual(held().data, first.data);

    run('apply -f -', manifest(given.slice(0, 1)));
    assert.deepEqual(held().data, { 'key-0': wanted[0] });
    run('delete cm a');
  }), { numRuns: 60 });
});
