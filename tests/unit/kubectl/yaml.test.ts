// Tests that YAML is parsed as kubectl 1.32 parses it. The expected values come
// from `kubectl annotate --local -o json`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { documentsIn } from '../../../engine/kubectl/manifests/documents.ts';

function read(text: string): unknown {
  const { values, problem } = documentsIn(text);
  assert.equal(problem, undefined);
  return values.length === 1 ? values[0] : values;
}

const SCALARS: Readonly<Record<string, unknown>> = {
  'y': true, 'n': false, 'Yes': true, 'on': true, 'off': false, 'TRUE': true,
  'tRue': 'tRue', '"yes"': 'yes', '~': null, 'Null': null, "''": '',
  '0644': 420, '-0644': -420, '08': 8, '0o17': 15, '0x1F': 31, '0b11': 3,
  '-0b11': -3, '0_7': 7, '00': 0, '0xZZ': '0xZZ',
  '1_000': 1000, '_1': '_1', '+12': 12, '1.5': 1.5, '1.': 1, '.5': 0.5,
  '1e3': 1000, '0777.5': 777.5, '1_0.5': 10.5, '1e400': '1e400',
  '12:30': '12:30', '2001-12-14': '2001-12-14', '=': '=',
  '!!str 12': '12', '!!int "12"': 12, '!custom 5': '5',
};

test('an unquoted word means what it means to kubectl', () => {
  for (const [text, value] of Object.entries(SCALARS)) {
    assert.deepEqual(read(`a: ${text}`), { a: value }, text);
  }
  assert.deepEqual(read('{yes: 1, 1.50: 3, 0x10: 4, 010: 5}'),
    { true: 1, 1.5: 3, 16: 4, 8: 5 });
});

test('of a key that stands twice the last one counts', () => {
  assert.deepEqual(read('a: 1\nb: 2\na: 3\n'), { a: 3, b: 2 });
});

test('merge keys bring what an anchor has', () => {
  const base = 'base: &base {a: 1, b: 2}\n';
  const merged = (text: string): unknown =>
    (read(`${base}x: ${text}\n`) as { x: unknown }).x;
  assert.deepEqual(merged('{<<: *base, a: 9}'), { a: 9, b: 2 });
  assert.deepEqual(merged('{a: 9, <<: *base}'), { a: 1, b: 2 });
  assert.deepEqual(merged('{<<: [{a: 5, c: 1}, {a: 6, d: 1}]}'),
    { a: 5, c: 1, d: 1 });
  assert.deepEqual(merged('{"<<": 1}'), { '<<': 1 });
});

test('a text says the same however it was saved', () => {
  const text = '# first\n---\na: |\n  x\n  y\n---\n---\n# nothing\n';
  const value = { a: 'x\ny\n' };
  assert.deepEqual(read(text), value);
  assert.deepEqual(read(`\ufeff${text}`), value);
  assert.deepEqual(read(text.replaceAll('\n', '\r\n')), value);
  assert.deepEqual(read(text.replaceAll('\n', '\r')), value);
  assert.deepEqual(read('{"a": "x\\ny\\n"}'), value);
});

test('lines of a quoted text may begin in any column', () => {
  assert.deepEqual(read("m:\n  a: '[\n      {\"b\": 1}\n  ]'\n  c: d\n"),
    { m: { a: '[ {"b": 1} ]', c: 'd' } });
  assert.deepEqual(read('m:\n  - a: "x\ny\n\nz"\n  - b\n'),
    { m: [{ a: 'x y\nz' }, 'b'] });
  const { problem } = documentsIn('a: "x\n---\ny"\n');
  assert.match(problem ?? '', /^yaml: line \d: found unexpected/);
});

test('JSON values may stand one after another', () => {
  assert.deepEqual(read('{"a": "}"}{"b": [2]}\n{"c": 3}'),
    [{ a: '}' }, { b: [2] }, { c: 3 }]);
  assert.deepEqual(read('{\n  a: 1, # no JSON\n}'), { a: 1 });
});

test('a name that objects inherit is a key like others', () => {
  const value = read('{__proto__: 1, constructor: 2}') as object;
  assert.deepEqual(Object.entries(value),
    [['__proto__', 1], ['constructor', 2]]);
});

test('keys are not compared with one another', () => {
  const lines = Array.from({ length: 50_000 }, (_, i) => `k${i}: v`);
  assert.equal(Object.keys(read(lines.join('\n')) as object).length, 50_000);
});
