// Checks that the descriptions in `kubectl explain` match the doc comments of
// the API types.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import ts from 'typescript';
import { openApi } from
  '../../../engine/control-plane/apiserver/doors/openapi.ts';
import { sentenceOf } from '../../../engine/kubectl/explain/schema.ts';
import { valuesOf } from '../../../engine/kubectl/explain/enum-values.ts';
import { KINDS } from '../../harness/kinds.ts';
import { published, publishedNames }
  from '../control-plane/apiserver/recorded-openapi.ts';

const TYPES = join(import.meta.dirname, '../../../engine/machinery/api');

function commentOf(node: ts.Node): string {
  return ts.getJSDocCommentsAndTags(node)
    .map(({ comment }) => ts.getTextOfJSDocComment(comment) ?? '')
    .join(' ').replace(/\s+/g, ' ').trim();
}

/** Maps each API type and field, such as 'PodSpec.containers', to its doc
 *  comment. */
function comments(): Map<string, string> {
  const found = new Map<string, string>();
  for (const file of readdirSync(TYPES)) {
    const text = readFileSync(join(TYPES, file), 'utf8');
    const { ESNext } = ts.ScriptTarget;
    const source = ts.createSourceFile(file, text, ESNext, true);
    source.forEachChild((node) => {
      if (!ts.isInterfaceDeclaration(node)) return;
      const { text: type } = node.name;
      found.set(type, commentOf(node));
      for (const member of node.members) {
        found.set(`${type}.${member.name?.getText()}`, commentOf(member));
      }
    });
  }
  return found;
}

test('each field has a sentence, the same as beside its type', () => {
  const said = comments();
  const { paths } = openApi(KINDS, '/openapi/v3') as { readonly paths: object };
  let count = 0;
  for (const path of Object.keys(paths)) {
    const { components } = openApi(KINDS, `/openapi/v3/${path}`) as {
      readonly components: { readonly schemas: Readonly<Record<string, {
        readonly properties: object;
      }>> };
    };
    for (const [type, { properties }] of Object.entries(components.schemas)) {
      for (const field of [undefined, ...Object.keys(properties)]) {
        const key = field === undefined ? type : `${type}.${field}`;
        assert.ok(field === undefined || sentenceOf(type, field), key);
        const comment = said.get(key);
        if (!comment) continue;
        assert.equal(sentenceOf(type, field), comment, key);
        count += 1;
      }
    }
  }
  assert.ok(count > 200);
});

test('a field has the few values that the server publishes', () => {
  let count = 0;
  for (const type of publishedNames()) {
    const { properties } = published(type);
    for (const [field, { enum: values = [] }] of Object.entries(properties)) {
      assert.deepEqual(valuesOf(type, field, {}),
        (values as string[]).map((value) => value || '""'), `${type}.${field}`);
      if ((values as string[]).length > 0) count += 1;
    }
  }
  assert.ok(count > 50);
});
