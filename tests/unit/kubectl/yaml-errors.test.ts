// Tests kubectl's YAML syntax errors. The expected messages are those of
// sigs.k8s.io/yaml 1.6.0 for the same input.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { documentsIn } from '../../../engine/kubectl/manifests/documents.ts';
import { Shell } from './run.ts';

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
  - name: c
    image: nginx:1.27
    ports:
    - containerPort: 80
`;

const NESTED = 'mapping values are not allowed in this context';
const NO_COLON = "could not find expected ':'";
const NO_KEY = 'did not find expected key';
const NO_DASH = "did not find expected '-' indicator";
const NO_TOKEN = 'found character that cannot start any token';

/** Each row has a line of POD, a mistyped version of it, and the expected
 *  error. */
const TYPED: readonly (readonly [old: string, typed: string, why: string])[] = [
  ['  name: web', '  name: web: x', `line 4: ${NESTED}`],
  ['  labels:', '   labels:', `line 5: ${NESTED}`],
  ['  labels:', ' labels:', `line 4: ${NO_KEY}`],
  ['metadata:', 'metadata', `line 4: ${NO_COLON}`],
  ['  name: web', '  name:web', `line 5: ${NESTED}`],
  ['  name: web', '\tname: web', `line 4: ${NO_TOKEN}`],
  ['  labels:', '\tlabels:',
    'line 5: found a tab character that violates indentation'],
  ['    image: nginx:1.27', '   image: nginx:1.27', `line 9: ${NO_KEY}`],
  ['    - containerPort: 80', '   - containerPort: 80', `line 11: ${NO_KEY}`],
  ['    image: nginx:1.27', '    image: "nginx:1.27',
    'line 13: found unexpected end of stream'],
  ['    ports:', '    command: [a, b', "line 11: did not find expected ',' or "
    + "']'"],
  ['    image: nginx:1.27', '    image: @nginx', `line 10: ${NO_TOKEN}`],
  ['  labels:', '  labels: - app',
    'line 5: block sequence entries are not allowed in this context'],
];

for (const [old, typed, why] of TYPED) {
  test(`${JSON.stringify(typed)} is no YAML: ${why}`, () => {
    const text = POD.replace(`${old}\n`, `${typed}\n`);
    assert.notEqual(text, POD);
    assert.equal(documentsIn(text).problem, `yaml: ${why}`);
  });
}

const SHORT: readonly (readonly [text: string, why: string])[] = [
  ['a: b: c', NESTED],
  ['x:\n  - a\n  b: 1\n', `line 2: ${NO_DASH}`],
  ['- a\nb: 1\n', `line 1: ${NO_DASH}`],
  ['x: "a" b\n', NO_KEY],
  ['x: ]\n', 'did not find expected node content'],
  ['x: "\\q"\n', 'found unknown escape character'],
  ['name: {{ .Values.name }}\n', 'invalid map key: map[interface {}]interface '
    + '{}{".Values.name":interface {}(nil)}'],
];

for (const [text, why] of SHORT) {
  test(`${JSON.stringify(text)} is no YAML: ${why}`, () => {
    assert.equal(documentsIn(text).problem, `yaml: ${why}`);
  });
}

test('kubectl says in which file it stands', () => {
  const text = POD.replace('  labels:', ' labels:');
  const files = { stdin: '', files: { 'web.yaml': text } };
  assert.equal(new Shell().say('apply -f web.yaml', files),
    'error: error parsing web.yaml: error converting YAML to JSON: yaml: line '
      + `4: ${NO_KEY}`);
});
