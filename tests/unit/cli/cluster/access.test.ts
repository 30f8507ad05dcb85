// Tests authentication and authorization in `clusterwright cluster`.

import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { after, test } from 'node:test';
import {
  clientCertificate, newAuthority, serverCertificate,
} from '../../../../cli/cluster/access/certificates.ts';
import { startServer } from '../../../../cli/cluster/server.ts';
import { ask } from '../../../harness/https-client.ts';
import type { Asking } from '../../../harness/https-client.ts';

const server = await startServer({ nodes: 1 });
after(() => server.stop());

const DEFAULT = '/api/v1/namespaces/default';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';

async function codeOf(path: string, asking: Asking): Promise<number> {
  return (await ask(server, path, asking)).code;
}

async function whoIs(asking: Asking): Promise<string> {
  const { json, code } = await ask<{
    status: { userInfo: { username: string; groups: string[] } };
  }>(server, '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    { ...asking, body: {} });
  if (code !== 201) return String(code);
  const { username, groups } = json.status.userInfo;
  return `${username} in ${groups.join(', ')}`;
}

async function tokenOfNew(name: string): Promise<string> {
  const accounts = `${DEFAULT}/serviceaccounts`;
  await ask(server, accounts, { body: { metadata: { name } } });
  const { json } = await ask<{ status: { token: string } }>(server,
    `${accounts}/${name}/token`, { body: {} });
  return json.status.token;
}

test('no path answers without a credential', async () => {
  for (const path of ['/readyz', '/version', '/metrics', '/api', '/nothing',
    `${DEFAULT}/pods`, `${DEFAULT}/pods?watch=1`]) {
    const { code, json } = await ask(server, path, { certificate: null });
    assert.deepEqual([path, code, json.reason], [path, 401, 'Unauthorized']);
  }
  const headers = { 'impersonate-user': 'kubernetes-admin' };
  assert.equal(await whoIs({ certificate: null, headers }), '401');
});

test('the admin has a certificate and a token', async () => {
  const admin = 'kubernetes-admin in system:masters, system:authenticated';
  assert.equal(await whoIs({}), admin);
  assert.equal(await whoIs({ token: server.secrets.token }), admin);
});

test('a certificate counts only from the cluster\'s authority', async () => {
  const { authority } = server.secrets;
  const jane = clientCertificate(authority, 'jane', ['dev', 'ops']);
  assert.equal(await whoIs({ certificate: jane }),
    'jane in dev, ops, system:authenticated');
  assert.equal(await codeOf(`${DEFAULT}/pods`, { certificate: jane }), 403);
  const others = [
    clientCertificate(newAuthority(), 'jane', ['system:masters']),
    serverCertificate(authority, ['localhost']),
  ];
  for (const certificate of others) {
    assert.equal(await whoIs({ certificate }), '401');
  }
  const twoInOne = clientCertificate(authority, 'jo', ['dev,system:masters']);
  assert.equal(await codeOf(`${DEFAULT}/pods`, { certificate: twoInOne }), 403);
});

test('the server\'s certificate names its hosts and no other', () => {
  const { authority } = server.secrets;
  const own = new X509Certificate(
    serverCertificate(authority, ['localhost', '127.0.0.1', '::1']).cert);
  assert.ok(own.verify(new X509Certificate(authority.cert).publicKey));
  assert.deepEqual(
    [own.checkHost('localhost'), own.checkIP('::1'), own.checkIP('10.0.0.1')],
    ['localhost', '::1', undefined]);
  assert.equal(own.ca, false);
});

test('an account\'s token has its roles, and ends with it', async () => {
  const token = await tokenOfNew('reader');
  assert.equal(await codeOf(`${DEFAULT}/pods`, { token }), 403);
  await ask(server, `${RBAC}/namespaces/default/rolebindings`, { body: {
    metadata: { name: 'reader' },
    roleRef: { kind: 'ClusterRole', name: 'view' },
    subjects: [
      { kind: 'ServiceAccount', name: 'reader', namespace: 'default' },
    ],
  } });
  assert.equal(await codeOf(`${DEFAULT}/pods`, { token }), 200);
  for (const path of [`${DEFAULT}/secrets`, `${DEFAULT}/secrets?watch=1`,
    '/api/v1/pods', '/metrics']) {
    assert.deepEqual([path, await codeOf(path, { token })], [path, 403]);
  }
  await ask(server, `${DEFAULT}/serviceaccounts/reader`, { method: 'DELETE' });
  assert.equal(await codeOf(`${DEFAULT}/pods`, { token }), 401);
});

test('a token that was changed or made up is refused', async () => {
  const [head = '', claims, signature] = (await tokenOfNew('a')).split('.');
  const [, otherClaims] = (await tokenOfNew('b')).split('.');
  assert.match(Buffer.from(head, 'base64url').toString(), /HS256/);
  for (const token of ['x', '..', 'a b', `${head}.${claims}.`,
    `${head}.${otherClaims}.${signature}`, `${server.secrets.token}x`]) {
    assert.deepEqual([token, await whoIs({ token })], [token, '401']);
    assert.equal(await codeOf('/metrics', { token }), 401);
  }
});

test('only who may do so is taken for somebody else', async () => {
  const headers = { 'impersonate-user': 'bob', 'impersonate-group': 'dev' };
  assert.equal(await whoIs({ headers }), 'bob in dev, system:authenticated');
  assert.equal(await codeOf(`${DEFAULT}/pods`, { headers }), 403);
  const master = { ...headers, 'impersonate-group': 'system:masters' };
  const certificate = clientCertificate(server.secrets.authority, 'jane', []);
  for (const own of [{ certificate }, { token: await tokenOfNew('plain') }]) {
    assert.equal(await whoIs({ ...own, headers: master }), '403');
    assert.equal(await codeOf('/metrics', { ...own, headers: master }), 403);
  }
});

test('a web page gets nothing, even with a certificate', async () => {
  const ofPages: readonly Record<string, string>[] = [
    { host: 'shop.example' }, { host: 'localhost.shop.example' },
    { origin: 'https://shop.example' }, { origin: 'null' },
    { origin: 'http://127.0.0.1:1' }, { 'sec-fetch-site': 'cross-site' },
  ];
  for (const headers of ofPages) {
    const answer = await ask(server, '/version', { headers });
    assert.deepEqual([headers, answer.code], [headers, 403]);
    assert.equal(answer.headers['access-control-allow-origin'], undefined);
  }
  const own = { origin: server.url };
  assert.equal(await codeOf('/version', { headers: own }), 200);
});

test('a write is authorized before its body is read or decoded', async () => {
  const senders = [
    { token: await tokenOfNew('no-rights') },
    { certificate: clientCertificate(server.secrets.authority, 'kim', []) },
  ];
  const bodies = [
    ['application/vnd.kubernetes.protobuf', 'not protobuf'],
    ['application/yaml', 'a: ['], ['application/json', '{'],
    ['application/json', ' '.repeat(3 * 1024 * 1024 + 1)],
  ] as const;
  for (const sender of senders) {
    for (const [type, body] of bodies) {
      const { code, json } = await ask(server, `${DEFAULT}/configmaps`,
        { ...sender, body, headers: { 'content-type': type } });
      assert.equal(code, 403, type);
      assert.match(json.message, /cannot create resource "configmaps"/);
    }
  }
});
