// Checks our list and map merge strategies against a real API server's OpenAPI
// documents.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  isOne, shapeAt,
} from
  '../../../../../engine/control-plane/apiserver/managed-fields/merge-schema.ts';
import type { Shape } from
  '../../../../../engine/control-plane/apiserver/managed-fields/merge-schema.ts';
import { structOf } from
  '../../../../../engine/control-plane/apiserver/schema/index.ts';
import { published, publishedNames } from '../recorded-openapi.ts';
import '../../../../harness/kinds.ts';

const ROOT = (name: string): Shape => ({
  type: { kind: 'struct', name }, struct: structOf(name), isAtomic: false,
});

test('lists and maps merge exactly as the documents say', () => {
  for (const name of publishedNames()) {
    const { properties } = published(name);
    for (const [field, said] of Object.entries(properties)) {
      const shape = shapeAt(ROOT(name), field);
      if (shape?.type.kind !== 'list' && shape?.type.kind !== 'map') continue;
      const where = `${name}.${field}`;
      const way = said['x-kubernetes-list-type'] ?? 'atomic';
      const isAtomic = shape.type.kind === 'map'
        ? said['x-kubernetes-map-type'] === 'atomic' : way === 'atomic';
      assert.equal(isOne([], shape), isAtomic, where);
      const keys = said['x-kubernetes-list-map-keys'];
      assert.deepEqual(shape.keys, way === 'set' ? [] : keys, where);
    }
  }
});

test('structs have one owner exactly where the documents say so', () => {
  for (const name of publishedNames()) {
    for (const [field, { type }] of structOf(name)!.fields) {
      if (type.kind !== 'struct') continue;
      const way = 'x-kubernetes-map-type';
      const said = published(name).properties[field]?.[way]
        ?? published(type.name)[way];
      const shape = shapeAt(ROOT(name), field) as Shape;
      assert.equal(isOne({}, shape), said === 'atomic', `${name}.${field}`);
    }
  }
});

/** Whether fields are atomic, according to client-go's schema
 *  (applyconfigurations/internal), for API groups with no recorded OpenAPI
 *  document. */
const OTHERS = [
  'ClusterRole.aggregationRule false', 'ClusterRoleBinding.roleRef true',
  'IngressServiceBackend.port true', 'IngressSpec.defaultBackend false',
  'RoleBinding.roleRef true', 'RuntimeClass.overhead false',
  'RuntimeClass.scheduling false', 'Scheduling.nodeSelector true',
];

test('so it is with what was not recorded', () => {
  for (const line of OTHERS) {
    const [, name, field, said] = /^(\w+)\.(\w+) (\w+)$/.exec(line)!;
    const shape = shapeAt(ROOT(name!), field!) as Shape;
    assert.equal(String(isOne({}, shape)), said, line);
  }
});
