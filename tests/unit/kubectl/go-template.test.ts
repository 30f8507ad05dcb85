// Tests go-template output against the results of Go's text/template.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fill } from '../../../engine/kubectl/templates/execute-template.ts';
import { parseGoTemplate }
  from '../../../engine/kubectl/templates/go-template.ts';

const LIST = {
  kind: 'List', nothing: null, text: 'a<b',
  items: [
    { metadata: { name: 'a', labels: { 'k8s.io/z': '1' } }, n: 3 },
    { metadata: { name: 'b' }, n: 0 },
  ],
};

const MADE: readonly (readonly [template: string, text: string])[] = [
  ['{{range.items}}{{.metadata.name}}{{end}}', 'ab'],
  ['{{range $i,$e:=.items}}{{$i}}{{$e.metadata.name}}{{end}}', '0a1b'],
  ['{{if.items}}yes{{end}}', 'yes'],
  ['{{.nothing}} {{.missing.deeper}}', '<no value> <no value>'],
  ['{{index .items 0 "metadata" "name"}}', 'a'],
  ['{{index (index .items 0).metadata.labels "k8s.io/z"}}', '1'],
  ['{{range 3}}{{.}}{{end}}', '012'],
  ['{{print 1 2 "a" "b" 3}}', '1 2ab3'],
  ['{{printf "%5.2f|%03d|%x|%-3s|" 3.14159 7 255 "a"}}', ' 3.14|007|ff|a  |'],
  ['{{html .text}} {{urlquery .text}} {{slice .kind 0 2}}', 'a&lt;b a%3Cb Li'],
  ['{{exists .items 0 "n"}} {{exists .items 0 "m"}}', 'true false'],
  ["{{'a'}}", '97'],
];

for (const [template, text] of MADE) {
  test(`${template} is ${text}`, () => {
    assert.equal(fill(parseGoTemplate(template), LIST), text);
  });
}

const REFUSED: readonly (readonly [template: string, why: string])[] = [
  ['{{shout .kind}}', 'function "shout" not defined'],
  ['{{.items[0]}}', "bad character U+005B '['"],
  ['{{.kind.k8s-app}}', "bad character U+002D '-'"],
  ['{{"\n"}}', 'unterminated quoted string'],
  ['{{range .kind}}x{{end}}', "range can't iterate over List"],
  ['{{index .items 5}}', 'error calling index: index out of range: 5'],
  ['{{len 3}}', 'error calling len: len of type int'],
];

for (const [template, why] of REFUSED) {
  test(`${JSON.stringify(template)} is refused: ${why}`, () => {
    assert.throws(() => fill(parseGoTemplate(template), LIST),
      { message: `template: output:1: ${why}` });
  });
}
