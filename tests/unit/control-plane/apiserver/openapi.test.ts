// Compares the OpenAPI documents that we serve with those recorded from a real
// API server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openApi } from
  '../../../../engine/control-plane/apiserver/doors/openapi.ts';
import { KINDS } from '../../../harness/kinds.ts';
import { readJson } from './semantics.ts';

interface Schema {
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly required?: readonly string[];
}
type Schemas = Readonly<Record<string, Schema>>;

const DOCUMENTS = {
  'api/v1': 'api_v1',
  'apis/apps/v1': 'apis_apps_v1',
  'apis/batch/v1': 'apis_batch_v1',
  'apis/discovery.k8s.io/v1': 'apis_discovery.k8s.io_v1',
  'apis/policy/v1': 'apis_policy_v1',
};
/** Types that are not compared. Two API groups each have a type with this name,
 *  and we use one definition for both. */
const SHARED = ['Event', 'SliceEndpointPort'];

function schemasIn(document: unknown): Schemas {
  return (document as { components: { schemas: Schemas } }).components.schemas;
}

for (const [path, file] of Object.entries(DOCUMENTS)) {
  test(`${path} has the published fields, and requires the same`, () => {
    const real = new Map(Object.entries(
      schemasIn(readJson(`api/fields/${file}.json`)),
    ).map(([name, schema]) => [name.split('.').at(-1)!, schema]));
    const ours = schemasIn(openApi(KINDS, `/openapi/v3/${path}`));
    for (const [name, schema] of Object.entries(ours)) {
      if (SHARED.includes(name)) continue;
      const { properties = {}, required = [] } = real.get(name)!;
      assert.deepEqual(Object.keys(schema.properties ?? {}).sort(),
        Object.keys(properties).sort(), name);
      assert.deepEqual([...schema.required ?? []].sort(),
        [...required].sort(), name);
    }
  });
}

test('the index names a document for each group, and no others are there',
  () => {
    const { paths } = openApi(KINDS, '/openapi/v3') as {
      readonly paths: Readonly<Record<string, unknown>>;
    };
    assert.deepEqual(paths['apis/apps/v1'],
      { serverRelativeURL: '/openapi/v3/apis/apps/v1' });
    assert.equal(openApi(KINDS, '/openapi/v3/apis/nope/v1'), undefined);
    assert.equal(openApi(KINDS, '/api/v1'), undefined);
  });
