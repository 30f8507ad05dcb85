// Tests YAML request and response bodies at the API server's HTTP endpoint.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Parser } from 'yaml';
import type { Status } from '../../../../../engine/machinery/api/meta.ts';
import { ControlPlane } from '../../../../harness/control-plane.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const YAML = 'application/yaml';
const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';

const plane = new ControlPlane();

test('applies a configuration that is written in YAML', () => {
  const { code, body } = plane.send('PATCH', `${MAPS}/a?fieldManager=me`,
    `${MAP}data:\n  k: v\n`, 'application/apply-patch+yaml');
  assert.equal(code, 201);
  assert.deepEqual((body as { readonly data: unknown }).data, { k: 'v' });
});

test('answers in the first form that the client names', () => {
  const typeFor = (accept: string): string | undefined =>
    plane.get(MAPS, accept).headers['Content-Type'];
  assert.equal(typeFor(`text/html, ${YAML}, application/json`), YAML);
  assert.equal(typeFor(`application/json, ${YAML}`), 'application/json');
  assert.match(String(plane.get(`${MAPS}/none`, YAML).body), /^code: 404$/m);
  assert.equal(plane.get(`${MAPS}?watch=1`, YAML).code, 406);
});

test('refuses bad YAML, but first a user who may not write', () => {
  const send = (headers: Record<string, string>): Status => plane.http({
    method: 'POST', path: MAPS, body: 'data: [',
    headers: { 'Content-Type': YAML, ...headers },
  }).body as Status;
  assert.match(send({}).message!, /^error decoding YAML: yaml: did not find/);
  assert.equal(send({ 'Impersonate-User': 'alice' }).code, 403);
  assert.deepEqual(plane.troubles, []);
});

test('does not parse the YAML of a user who may not write', (t) => {
  const next = t.mock.method(Parser.prototype, 'next');
  for (const [method, path, type] of [
    ['POST', MAPS, YAML], ['PUT', `${MAPS}/a`, YAML],
    ['PATCH', `${MAPS}/a`, 'application/apply-patch+yaml'],
    ['DELETE', `${MAPS}/a`, YAML],
  ] as const) {
    const headers = { 'Content-Type': type, 'Impersonate-User': 'alice' };
    const body = `a: ${method}`;
    const { code } = plane.http({ method, path, headers, body });
    assert.deepEqual([method, code, next.mock.callCount()], [method, 403, 0]);
  }
});
