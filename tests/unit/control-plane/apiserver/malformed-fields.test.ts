// Tests that a missing or malformed field in any kind never causes a 5xx
// response.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { structOf, rootOf } from
  '../../../../engine/control-plane/apiserver/schema/index.ts';
import type { Type } from
  '../../../../engine/control-plane/apiserver/schema/index.ts';
import { apiVersionOf } from '../../../../engine/machinery/api/resource.ts';
import { ControlPlane } from '../../../harness/control-plane.ts';
import { KINDS } from '../../../harness/kinds.ts';

const SAMPLES: Readonly<Record<string, unknown>> = {
  bool: true, int32: 1, int64: 1, float64: 1, intOrString: 1, quantity: '1',
  time: '2026-11-21T09:30:00Z', microTime: '2026-11-21T09:30:00.000000Z',
  bytes: 'YQ==', any: {},
};
const DEPTH_MAX = 4;
const GONE = Symbol('gone');
const WRONG: readonly unknown[] = [GONE, null, 'x', 7, [null], { a: null }];

/** Builds a sample value of a type, with every field set. */
function whole(type: Type, depth = 0): unknown {
  if (type.kind === 'scalar') return SAMPLES[type.name] ?? 'a';
  if (type.kind === 'list') return [whole(type.of, depth)];
  if (type.kind === 'map') return { a: whole(type.of, depth) };
  if (depth === DEPTH_MAX) return {};
  return Object.fromEntries([...structOf(type.name)!.fields.values()]
    .map((field) => [field.name, whole(field.type, depth + 1)]));
}

/** Yields copies of the value with one field removed or malformed, in every way
 *  and at every path down to `depth`. */
function* spoiled(value: unknown, depth: number): Generator<unknown> {
  if (typeof value !== 'object' || value === null || depth === 0) return;
  for (const [key, inner] of Object.entries(value)) {
    for (const wrong of [...WRONG, ...spoiled(inner, depth - 1)]) {
      const copy = new Map(Object.entries(value)).set(key, wrong);
      if (wrong === GONE) copy.delete(key);
      yield Array.isArray(value)
        ? [...copy.values()] : Object.fromEntries(copy);
    }
  }
}

for (const { resource } of KINDS.all) {
  const { kind, group, version, resource: plural, namespaced } = resource;
  test(`a wrong ${kind} of ${group || 'core'} is refused or taken`, () => {
    const plane = new ControlPlane();
    const root = group === '' ? '/api' : `/apis/${group}`;
    const space = namespaced ? '/namespaces/default' : '';
    const path = `${root}/${version}${space}/${plural}?dryRun=All`;
    const type = { kind: 'struct', name: rootOf(resource)!.name } as const;
    const right = {
      ...whole(type) as object, apiVersion: apiVersionOf(resource), kind,
      metadata: { name: 'a' },
    };
    for (const body of spoiled(right, 4)) {
      const { code, body: answer } = plane.send('POST', path, body);
      assert.ok(code < 500, JSON.stringify([body, answer]));
    }
  });
}
