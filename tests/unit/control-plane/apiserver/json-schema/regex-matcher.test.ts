// Tests the matcher for CRD schema patterns against JavaScript's RegExp and
// Go's regexp.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { patternOf } from
  '../../../../../engine/control-plane/apiserver/json-schema/regex-matcher.ts';

const PATTERNS = [
  '^(\\d+|\\*)(/\\d+)?(\\s+(\\d+|\\*)(/\\d+)?){4}$', 'a.c', '^a{2,3}$', 'b+?$',
  '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$',
  '^(?:foo|bar|)$', '[^a-z]', '^[]a]$'.replace('[]', '[\\]'), 'x{2}', '^$',
  '^(a*)*b$', '^\\{[}]$', '\\.', '(a|b)*c', '^v\\d+((alpha|beta)\\d+)?$',
];
const TEXTS = [
  '', '* * * * */5', '*/5 * * * *', 'abc', 'a\nc', 'aa', 'aaaa', 'bbb', 'foo',
  'bar', 'example.com', '-a.b', 'A', ']', '{}', 'aab', 'xx', '1.2', 'ababc',
  'v1beta2', 'v1gamma',
];

test('a pattern matches what it matches elsewhere', () => {
  for (const pattern of PATTERNS) {
    for (const text of TEXTS) {
      const where = `${pattern} in ${JSON.stringify(text)}`;
      const isFound = new RegExp(pattern).test(text);
      assert.equal(patternOf(pattern).test(text), isFound, where);
    }
  }
});

/** Each row has a pattern, the strings that it matches in Go 1.26, and strings
 *  that it does not. */
const OF_GO: readonly (readonly [string, string[], string[]])[] = [
  ['^(?i)(abort|warn)?$', ['', 'Warn', 'ABORT'], ['later', 'warned']],
  ['^((?i)january|May)$', ['JANUARY', 'may'], ['March']],
  ['^((?i)a)b$', ['Ab', 'ab'], ['aB']],
  ['^a(?i:b)c$', ['abc', 'aBc'], ['abC', 'Abc']],
  ['(?i)^(?-i)a(?i)b$', ['aB'], ['AB']],
  ['(?i)^k[^s]\\w$', ['\u212aa\u017f'], ['K\u017fa']],
  ['(?i)^\\P{Lu}$', ['1'], ['a', 'A']],
  ['^b$', ['b'], ['a\nb\nc', 'b\n']],
  ['(?m)^b$', ['b', 'a\nb\nc', 'b\n'], ['ab']],
  ['a.b', ['a\rb', 'a\u2028b', 'a😀b'], ['a\nb']],
  ['(?s)a.b', ['a\nb'], ['ab']],
  ['(?U)^a+b+?$', ['aab'], ['b']],
  ['^\\pL\\p{Greek}[\\PL\\p{Nd}]$', ['éα1', 'aΩ-'], ['1α1', 'aa1', 'aαa']],
  ['\\bfoo\\b', ['a foo!', 'foo', 'éfoo'], ['food', '_foo']],
  ['a\\Bb', ['ab'], ['a b']],
  ['\\Aa\\z', ['a'], ['a\n', 'ba']],
  ['^\\Qa.(b\\E+$', ['a.(b', 'a.(bb'], ['a.(ba.(b', 'ax(b']],
  ['^[[:alpha:]_]+[[:^digit:]]$', ['a_B', 'ab-'], ['a1']],
  ['^[]a-]+[^]]$', [']-ab'], ['b]']],
  ['^\\x41\\x{1F600}\\101\\_$', ['A😀A_'], ['A😀A']],
  ['^\\s$', [' ', '\t'], ['\v', '\u00a0']],
  ['^(?P<name>a)(?<other>b){,2}$', ['ab{,2}'], ['abb']],
];

test('a pattern means what it means in Go', () => {
  for (const [pattern, found, others] of OF_GO) {
    for (const text of [...found, ...others]) {
      assert.equal(patternOf(pattern).test(text), found.includes(text),
        `${pattern} in ${JSON.stringify(text)}`);
    }
  }
});

/** Invalid patterns, with the error messages of Go 1.26. */
const WRONG: readonly (readonly [string, string])[] = [
  ['(', 'missing closing ): `(`'], ['a)', 'unexpected ): `a)`'],
  ['*a', 'missing argument to repetition operator: `*`'],
  ['a**', 'invalid nested repetition operator: `**`'],
  ['[a', 'missing closing ]: `[a`'],
  ['a{3,2}', 'invalid repeat count: `{3,2}`'],
  ['((a{99}){99}){99}', 'invalid repeat count: `{99}`'],
  ['(?=a)', 'invalid or unsupported Perl syntax: `(?=`'],
  ['(?<!a)', 'invalid named capture: `(?<!a)`'],
  ['(a)\\1', 'invalid escape sequence: `\\1`'],
  ['\\p{Lu', 'invalid character class range: `\\p{Lu`'],
  ['[[:nope:]]', 'invalid character class range: `[:nope:]`'],
  ['[b-a]', 'invalid character class range: `b-a`'],
  ['\\', 'trailing backslash at end of expression: ``'],
];

test('what is no pattern is refused in the words of Go', () => {
  for (const [text, why] of WRONG) {
    assert.throws(() => patternOf(text), {
      name: 'SyntaxError', message: `error parsing regexp: ${why}`,
    }, text);
  }
  assert.throws(() => patternOf('(a{0,900}b{0,900}c{0,900}){1}d{1,1000}'
    + 'e{1,1000}f{1,1000}'), /too large/);
});

test('a pattern that has endless ways ends', () => {
  assert.equal(patternOf('^(a+)+$').test(`${'a'.repeat(5_000)}!`), false);
});
