// Tests CustomResourceDefinitions: their validation, how their kinds are
// served, and cleanup on deletion.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CustomResourceDefinition, JSONSchemaProps } from
  '../../../../engine/machinery/api/apiextensionsv1.ts';
import type { ApiObject, Status } from
  '../../../../engine/machinery/api/meta.ts';
import { ControlPlane } from '../../../harness/control-plane.ts';

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const OWN = `${DEFINITIONS}/crontabs.stable.example.com`;
const CRONTABS = '/apis/stable.example.com/v1/namespaces/default/crontabs';
const MERGE = 'application/merge-patch+json';

const SPEC: JSONSchemaProps = {
  type: 'object',
  required: ['schedule'],
  properties: {
    schedule: { type: 'string', pattern: '^\\S+( \\S+){4}$', minLength: 9 },
    image: { type: 'string', default: 'busybox' },
    replicas: { type: 'integer', minimum: 1, maximum: 10, default: 1 },
    mode: { type: 'string', enum: ['fast', 'slow'] },
    port: { 'x-kubernetes-int-or-string': true },
    note: { type: 'string', nullable: true },
    args: { type: 'array', maxItems: 2, items: { type: 'string' } },
    labels: { type: 'object', additionalProperties: { type: 'string' } },
    free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  },
};

const SCHEMA: JSONSchemaProps = {
  type: 'object',
  properties: {
    spec: SPEC,
    status: {
      type: 'object', properties: { replicas: { type: 'integer' } },
    },
  },
};

function definition(more: object = {}, names: object = {}): object {
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'crontabs.stable.example.com' },
    spec: {
      group: 'stable.example.com',
      scope: 'Namespaced',
      names: {
        plural: 'crontabs', kind: 'CronTab', shortNames: ['ct'], ...names,
      },
      versions: [{
        name: 'v1', served: true, storage: true,
        schema: { openAPIV3Schema: SCHEMA },
        subresources: { status: {} },
      }],
      ...more,
    },
  };
}

/** Creates a control plane in which the CRD has been established for a few
 *  seconds. */
function defined(more?: object): ControlPlane {
  const plane = new ControlPlane();
  assert.equal(plane.send('POST', DEFINITIONS, definition(more)).code, 201);
  plane.run(5_000);
  return plane;
}

function cronTab(spec: object, metadata: object = {}): object {
  return {
    apiVersion: 'stable.example.com/v1', kind: 'CronTab',
    metadata: { name: 'mine', ...metadata }, spec,
  };
}

const EVERY_FIVE = { schedule: '*/5 * * * *' };

function complaints(body: unknown): readonly string[] {
  return ((body as Status).details?.causes ?? [])
    .map(({ field, message }) => `${field}: ${message}`);
}

test('a definition gets its other names, and is established', () => {
  const { body } = defined().get(OWN);
  const { spec, status } = body as CustomResourceDefinition;
  const names = {
    plural: 'crontabs', singular: 'crontab', shortNames: ['ct'],
    kind: 'CronTab', listKind: 'CronTabList',
  };
  assert.deepEqual(spec.names, names);
  assert.deepEqual(spec.conversion, { strategy: 'None' });
  assert.deepEqual(status.acceptedNames, names);
  assert.deepEqual(status.storedVersions, ['v1']);
  assert.deepEqual(status.conditions!.map(({ type, status: is, reason }) =>
    [type, is, reason]), [
    ['NamesAccepted', 'True', 'NoConflicts'],
    ['Established', 'True', 'InitialNamesAccepted'],
  ]);
});

test('a definition is refused in the words of upstream', () => {
  const plane = new ControlPlane();
  const refused = (object: object): readonly string[] => {
    const { code, body } = plane.send('POST', DEFINITIONS, object);
    assert.equal(code, 422);
    return complaints(body);
  };
  assert.match(refused(definition({}, { plural: 'tabs' }))[0]!,
    /^metadata.name: .* must be spec.names.plural\+"."\+spec.group$/);
  const version = (name: string, openAPIV3Schema: object): object =>
    ({ name, served: true, storage: true, schema: { openAPIV3Schema } });
  assert.match(refused(definition({
    versions: [version('v1', SCHEMA), version('v2', SCHEMA)],
  })).join('\n'), /must have exactly one version marked as storage version/);
  const at = 'spec.versions[0].schema.openAPIV3Schema';
  assert.deepEqual(refused(definition({ versions: [version('v1', {
    type: 'object', properties: {
      spec: { properties: { a: { type: 'array' } } },
    },
  })] })), [
    `${at}.properties[spec].properties[a].items: Required value: must be `
      + 'specified',
    `${at}.properties[spec].type: Required value: must not be empty for `
      + 'specified object fields',
  ]);
  assert.deepEqual(refused(definition({ versions: [version('v1', {
    type: 'object', properties: {
      size: { type: 'integer', maximum: 3, default: 4 },
    },
  })] })), [`${at}.properties[size].default: Invalid value: 4: ${at}.properties`
    + '[size].default in body should be less than or equal to 3']);
});

test('a definition is told each field that it lacks', () => {
  const refused = (spec: object): readonly string[] => {
    const { code, body } = new ControlPlane().send('POST', DEFINITIONS,
      { metadata: { name: 'crontabs.stable.example.com' }, spec });
    assert.equal(code, 422);
    return complaints(body);
  };
  const name = 'metadata.name: Invalid value: "crontabs.stable.example.com": '
    + 'must be spec.names.plural+"."+spec.group';
  const versions = 'must have exactly one version marked as storage version';
  const names = ['plural', 'singular', 'kind', 'listKind'].map((field) =>
    `spec.names.${field}: Required value`);
  const stored = 'status.storedVersions: Invalid value: null: must have at '
    + 'least one stored version';
  assert.deepEqual(refused({ group: 'example.com', scope: 'Cluster' }), [
    name, `spec.versions: Invalid value: null: ${versions}`, ...names, stored,
  ]);
  assert.deepEqual(refused({ versions: [] }), [
    name, 'spec.group: Required value', 'spec.scope: Required value',
    `spec.versions: Invalid value: []: ${versions}`, ...names, stored,
  ]);
});

test('an object keeps what its schema knows, with defaults', () => {
  const plane = defined();
  const { code, headers, body } = plane.send('POST', CRONTABS, cronTab({
    ...EVERY_FIVE, typo: 1, note: null, mode: null, labels: { a: 'b' },
    free: { any: { thing: true } },
  }));
  assert.equal(code, 201);
  assert.equal(headers['Warning'], '299 - "unknown field \\"spec.typo\\""');
  const { spec, metadata } = body as ApiObject & { readonly spec: object };
  assert.deepEqual(spec, {
    ...EVERY_FIVE, image: 'busybox', replicas: 1, note: null,
    labels: { a: 'b' }, free: { any: { thing: true } },
  });
  assert.equal(metadata.generation, 1);
  assert.deepEqual(plane.get(`${CRONTABS}/mine`).body, body);
});

test('an object is refused in the words of upstream', () => {
  const { code, body } = defined().send('POST', CRONTABS, cronTab({
    schedule: 'often', replicas: 'two', mode: 'warp', port: true,
    args: ['a', 'b', 'c'], labels: { a: 1 },
  }));
  assert.equal(code, 422);
  const type = (path: string, wanted: string, found: string): string =>
    `${path}: Invalid value: "${found}": ${path} in body must be of type `
      + `${wanted}: "${found}"`;
  assert.deepEqual(complaints(body), [
    'spec.schedule: Invalid value: "often": spec.schedule in body should be at '
      + 'least 9 chars long',
    type('spec.replicas', 'integer', 'string'),
    'spec.mode: Unsupported value: "warp": supported values: "fast", "slow"',
    type('spec.port', 'integer,string', 'boolean'),
    'spec.args: Too many: 3: must have at most 2 items',
    type('spec.labels.a', 'string', 'integer'),
  ]);
});

test('a write of the object leaves its status, and the other way round', () => {
  const plane = defined();
  plane.send('POST', CRONTABS, cronTab(EVERY_FIVE));
  const both = { spec: { replicas: 3 }, status: { replicas: 2 } };
  const generationAfter = (path: string): unknown[] => {
    const { body } = plane.send('PATCH', path, both, MERGE);
    const { metadata, spec, status } = body as ApiObject & typeof both;
    return [metadata.generation, spec.replicas, status?.replicas];
  };
  assert.deepEqual(generationAfter(`${CRONTABS}/mine/status`), [1, 1, 2]);
  assert.deepEqual(generationAfter(`${CRONTABS}/mine`), [2, 3, 2]);
});

test('an object is served in each version, whichever it was made in', () => {
  const version = { served: true, schema: { openAPIV3Schema: SCHEMA } };
  const plane = defined({ versions: [
    { ...version, name: 'v1beta1', storage: false, deprecated: true },
    { ...version, name: 'v1', storage: true },
  ] });
  const beta = CRONTABS.replace('v1', 'v1beta1');
  const { headers } = plane.send('POST', beta, {
    ...cronTab(EVERY_FIVE), apiVersion: 'stable.example.com/v1beta1',
  });
  assert.equal(headers['Warning'], '299 - "stable.example.com/v1beta1 CronTab '
    + 'is deprecated; use stable.example.com/v1 CronTab"');
  const versionAt = (path: string): string =>
    (plane.get(path).body as ApiObject).apiVersion;
  assert.equal(versionAt(`${CRONTABS}/mine`), 'stable.example.com/v1');
  assert.equal(versionAt(`${beta}/mine`), 'stable.example.com/v1beta1');
  const { body } = plane.get('/apis/stable.example.com');
  assert.equal((body as { readonly preferredVersion: { readonly version: string
  } }).preferredVersion.version, 'v1');
});

test('configurations merge as the schema says', () => {
  const port = { type: 'object', required: ['name'], properties: {
    name: { type: 'string' }, port: { type: 'integer' },
  } };
  const plane = defined({ versions: [{
    name: 'v1', served: true, storage: true,
    schema: { openAPIV3Schema: { type: 'object', properties: { ports: {
      'type': 'array', 'items': port, 'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
    } } } },
  }] });
  const applied = (manager: string, ports: readonly object[]): unknown => {
    const path = `${CRONTABS}/mine?fieldManager=${manager}`;
    const { body } = plane.send('PATCH', path,
      { ...cronTab({}), spec: undefined, ports },
      'application/apply-patch+yaml');
    return (body as { readonly ports: unknown }).ports;
  };
  const [a, b] = [{ name: 'a', port: 1 }, { name: 'b', port: 2 }];
  assert.deepEqual(applied('one', [a]), [a]);
  assert.deepEqual(applied('two', [b]), [a, b]);
  assert.deepEqual(applied('one', []), [b]);
});

test('a kind may be called as one that the server has', () => {
  const plane = defined({ names: { plural: 'crontabs', kind: 'Job' } });
  const job = { ...cronTab(EVERY_FIVE), kind: 'Job' };
  const { code, body } = plane.send('POST', CRONTABS, job);
  assert.equal(code, 201);
  assert.deepEqual((body as { readonly spec: object }).spec,
    { ...EVERY_FIVE, image: 'busybox', replicas: 1 });
});

test('a name that another definition of the group has is not accepted', () => {
  const plane = defined();
  plane.send('POST', DEFINITIONS, {
    ...definition({}, { plural: 'tabs', kind: 'Tab' }),
    metadata: { name: 'tabs.stable.example.com' },
  });
  plane.run(1_000);
  const { body } = plane.get(`${DEFINITIONS}/tabs.stable.example.com`);
  const { conditions } = (body as CustomResourceDefinition).status;
  assert.deepEqual(conditions!.map(({ reason, message }) =>
    [reason, message]), [
    ['ShortNamesConflict', '"ct" is already in use'],
    ['NotAccepted', 'not all names are accepted'],
  ]);
  assert.equal(plane.get('/apis/stable.example.com/v1/tabs').code, 404);
});

test('a definition goes when the last of its objects has gone', () => {
  const plane = defined();
  plane.send('POST', CRONTABS, cronTab(EVERY_FIVE));
  const held = { name: 'held', finalizers: ['example.com/hold'] };
  plane.send('POST', CRONTABS, cronTab(EVERY_FIVE, held));
  const log = plane.watch({ http: {
    method: 'GET', path: `${CRONTABS}?watch=1&resourceVersion=0`,
  } });
  plane.send('DELETE', OWN);
  plane.run(10_000);
  assert.equal(plane.get(`${CRONTABS}/mine`).code, 404);
  assert.equal(plane.get(`${CRONTABS}/held`).code, 200);
  assert.equal(plane.send('POST', CRONTABS, cronTab(EVERY_FIVE)).code, 403);
  plane.send('PATCH', `${CRONTABS}/held`, {
    metadata: { finalizers: null },
  }, MERGE);
  plane.run(10_000);
  assert.equal(plane.get(OWN).code, 404);
  assert.equal(plane.get(CRONTABS).body, '404 page not found\n');
  assert.ok(log.isOver, 'its watches have ended');
  assert.deepEqual(plane.troubles, []);
});

test('a restarted API server serves the same resources', () => {
  const plane = defined();
  plane.send('POST', CRONTABS, cronTab(EVERY_FIVE));
  const paths = [CRONTABS, OWN, '/apis/stable.example.com/v1'];
  const before = paths.map((path) => plane.get(path).body);
  plane.kernel.crash('kube-apiserver');
  void plane.kernel.start('kube-apiserver');
  plane.run(2_000);
  assert.deepEqual(paths.map((path) => plane.get(path).body), before);
});
