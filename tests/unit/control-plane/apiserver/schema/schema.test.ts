import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  structNames, structOf,
} from '../../../../../engine/control-plane/apiserver/schema/index.ts';
import type {
  Field, Type,
} from '../../../../../engine/control-plane/apiserver/schema/index.ts';
import { published, publishedNames } from '../recorded-openapi.ts';
import type { Json } from '../semantics.ts';
import '../../../../harness/kinds.ts';

test('has exactly the published fields of each type', () => {
  for (const name of publishedNames()) {
    const { properties: fields } = published(name);
    const own = [...structOf(name)!.fields.keys()];
    // What an object is may stand in its root alone.
    const isRoot = published(name)['x-kubernetes-group-version-kind'];
    const root = isRoot === undefined ? [] : ['kind', 'apiVersion'];
    const all = [...new Set([...own, ...root])];
    assert.deepEqual(all.sort(), Object.keys(fields).sort(), name);
  }
});

test('merges exactly the lists that the documents say are merged', () => {
  for (const name of publishedNames()) {
    const { properties: fields } = published(name);
    for (const [key, field] of structOf(name)!.fields) {
      const said = fields[key]!;
      const strategy = String(said['x-kubernetes-patch-strategy'] ?? '');
      const where = `${name}.${key}`;
      assert.equal(field.isMerged, strategy.includes('merge'), where);
      assert.equal(field.retainsKeys, strategy.includes('retainKeys'), where);
      const mergeKey = said['x-kubernetes-patch-merge-key'] ?? '';
      assert.equal(field.mergeKey, mergeKey, where);
    }
  }
});

test('gives each field the published type', () => {
  for (const name of publishedNames()) {
    const { properties: fields } = published(name);
    for (const [key, field] of structOf(name)!.fields) {
      assert.equal(kindOf(field), saidKind(fields[key]!), `${name}.${key}`);
    }
  }
});

function kindOf({ type }: Field): string {
  if (type.kind === 'list') return 'array';
  if (type.kind !== 'scalar') return 'object';
  return SCALARS[type.name] ?? 'string';
}

const SCALARS: Readonly<Record<string, string>> = {
  bool: 'boolean', int32: 'integer', int64: 'integer', any: 'object',
  time: 'Time', microTime: 'MicroTime', quantity: 'Quantity',
  intOrString: 'IntOrString',
};
const NAMED = new Set(['Time', 'MicroTime', 'Quantity', 'IntOrString']);

function saidKind(said: Json): string {
  const all = (said.allOf ?? []) as readonly Json[];
  const ref = String(said.$ref ?? all[0]?.$ref ?? '').split('.').at(-1)!;
  if (NAMED.has(ref)) return ref;
  return ref === '' ? String(said.type) : 'object';
}

test('knows the struct behind every type it names', () => {
  const check = (type: Type): void => {
    if (type.kind === 'struct') assert.ok(structOf(type.name), type.name);
    else if (type.kind !== 'scalar') check(type.of);
  };
  for (const name of structNames()) {
    for (const { type } of structOf(name)!.fields.values()) check(type);
  }
});
