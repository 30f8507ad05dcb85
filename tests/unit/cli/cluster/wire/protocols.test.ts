// Tests protobuf, OpenAPI and the streaming protocols against a running server,
// without a real Kubernetes client.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { WebSocket } from 'ws';
import { startServer } from '../../../../../cli/cluster/server.ts';
import type { Document, Schemas }
  from '../../../../../cli/cluster/wire/openapi/schema.ts';
import { decodeObject, encodeObject }
  from '../../../../../cli/cluster/wire/protobuf/codec.ts';
import { messageIn, META }
  from '../../../../../cli/cluster/wire/protobuf/messages.ts';
import type { v1 } from '../../../../../engine/index.ts';
import { ask, eventsOf, open, until }
  from '../../../../harness/https-client.ts';
import type { Loose } from '../../../../harness/https-client.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const SPACE = '/api/v1/namespaces/default';
const server = await startServer({ nodes: 1, speed: 10 });
after(() => server.stop());
const tls = { ca: server.secrets.authority.cert, ...server.secrets.admin };

async function post(path: string, bytes: Buffer): Promise<[number, Loose]> {
  const headers = { 'content-type': PROTOBUF, accept: PROTOBUF };
  const [response] = await once(
    request(server.url + path, { ...tls, method: 'POST', headers }).end(bytes),
    'response') as [IncomingMessage];
  return [response.statusCode!, decodeOr(await buffer(response))];
}

function decodeOr(bytes: Buffer): Loose {
  return (bytes[0] === 0x7b ? JSON.parse(bytes.toString())
    : decodeObject(bytes)) as Loose;
}

const FARES = encodeObject({
  kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: 'fares' },
  data: { dog: '1' },
})!;

test('a client of protobuf alone writes, lists and watches', async () => {
  const path = `${SPACE}/configmaps?fieldSelector=metadata.name=fares`;
  const headers = { accept: PROTOBUF };
  const watch = await open(server, `${path}&watch=1`, { headers });
  assert.equal(watch.headers['content-type'], `${PROTOBUF};stream=watch`);
  assert.equal((await post(path, FARES))[0], 201);
  assert.equal((await post(path, FARES))[1].reason, 'AlreadyExists');

  const list = await buffer(await open(server, path, { headers }));
  const { items } = decodeObject(list) as Loose;
  assert.deepEqual(items.map(({ data }) => data), [{ dog: '1' }]);
  const [frame] = await once(watch, 'data') as [Buffer];
  watch.destroy();
  assert.equal(frame.readUInt32BE(), frame.length - 4);
  const { type, object } = messageIn(META, 'WatchEvent')!
    .decode(frame.subarray(4)) as unknown as
    { type: string; object: { raw: Buffer } };
  assert.deepEqual([type, (decodeObject(object.raw) as Loose).data],
    ['ADDED', { dog: '1' }]);
});

test('JSON is the answer to whoever takes it, and a Table has no other form',
  async () => {
    const typeOf = async (accept: string): Promise<unknown> => {
      const { code, headers } = await ask(server, '/api/v1/nodes',
        { headers: { accept } });
      return code === 200 ? headers['content-type'] : code;
    };
    assert.equal(await typeOf(`${PROTOBUF}, */*`), 'application/json');
    assert.equal(await typeOf(`${PROTOBUF};as=Table;g=meta.k8s.io;v=v1`), 406);
    assert.equal(await typeOf(
      `${PROTOBUF};as=PartialObjectMetadataList;g=meta.k8s.io;v=v1`), PROTOBUF);
  });

test('bytes that are no object are a bad request', async () => {
  const renamed = FARES.toString('latin1').replace('ConfigMap', 'toString_');
  for (const [bytes, words] of [
    [Buffer.from('{}'), /expected prefix \[107 56 115 0\]/],
    [FARES.subarray(0, 4), /empty body/],
    [FARES.subarray(0, -3), /out of range/],
    [Buffer.from(renamed, 'latin1'), /no kind "toString_" is registered/],
  ] as const) {
    const [code, { message }] = await post(`${SPACE}/configmaps`, bytes);
    assert.equal(code, 400);
    assert.match(message, words);
  }
});

test('OpenAPI says how lists merge, and leads nowhere else', async () => {
  const path = '/openapi/v3/apis/apps/v1';
  const v3 = await ask<Document>(server, path);
  const v2 = await ask<{ definitions: Schemas }>(server, '/openapi/v2');
  for (const [{ text }, schemas] of [
    [v3, v3.json.components.schemas], [v2, v2.json.definitions],
  ] as const) {
    const { volumes } = schemas['io.k8s.api.core.v1.PodSpec']!.properties!;
    assert.deepEqual(['patch-strategy', 'patch-merge-key', 'list-type']
      .map((name) => volumes![`x-kubernetes-${name}`]),
    ['merge,retainKeys', 'name', 'map']);
    const lost = [...text.matchAll(/"\$ref":"#[\w/]+\/([^"]+)"/g)]
      .filter(([, name]) => !Object.hasOwn(schemas, name!));
    assert.deepEqual(lost, []);
  }
  const headers = { 'if-none-match': v3.headers.etag! };
  const again = await open(server, path, { headers });
  assert.equal(again.resume().statusCode, 304);
  assert.equal((await ask(server, '/openapi/v3/apis/none/v1')).code, 404);
});

test('kinds that a scheduler waits for are empty, for whoever may list them',
  async () => {
    const path = '/apis/resource.k8s.io/v1/resourceclaims';
    assert.deepEqual((await ask(server, path)).json.items, []);
    const headers = { 'impersonate-user': 'bob' };
    assert.equal((await ask(server, path, { headers })).code, 403);
    assert.equal((await ask(server, path, { body: {} })).code, 404);
    const watch = await open(server, `${path}?watch=1&sendInitialEvents=true`);
    const { value } = await eventsOf(watch).next();
    watch.destroy();
    assert.match(JSON.stringify(value), /BOOKMARK.*initial-events-end/);
  });

/** Opens a WebSocket stream to a Pod. Returns its stdout and final Status, or
 *  the HTTP status code if the upgrade is rejected. */
function stream(
  path: string,
  headers: Record<string, string> = {},
  input?: string,
): Promise<number | [string, string]> {
  const socket = new WebSocket(`${server.url}${SPACE}/pods/${path}`,
    ['v5.channel.k8s.io'], { ...tls, headers });
  const channels = ['', '', '', ''];
  return new Promise((resolve) => {
    socket.on('error', () => {}).on('open', () => {
      if (input !== undefined) socket.send(Buffer.from(`\0${input}`));
    }).on('message', (message: Buffer) => {
      channels[message[0]!] += message.subarray(1).toString();
    }).on('unexpected-response', (_, { statusCode }) => {
      resolve(statusCode!);
      socket.terminate();
    }).on('close', () => resolve([channels[1]!, channels[3]!]));
  });
}

test('streams', async (t) => {
  const containers = [{ name: 'box', image: 'busybox', stdin: true }];
  await ask(server, `${SPACE}/pods`,
    { body: { metadata: { name: 'box' }, spec: { containers } } });
  await until(async () => (await ask<v1.Pod>(server, `${SPACE}/pods/box`))
    .json.status.phase === 'Running', t.signal);
  const SUCCESS = '{"metadata":{},"status":"Success"}';
  const sh = (script: string): string => 'box/exec?stdout=1&command=sh&command'
    + `=-c&command=${encodeURIComponent(script)}`;

  await t.test('are refused before they begin', async () => {
    assert.deepEqual(await Promise.all([
      'none/exec?stdout=1&command=ls', 'box/exec?command=ls',
      'box/exec?stdout=1', 'box/exec?stdout=1&command=ls&container=none',
      'box/portforward?ports=80',
    ].map((path) => stream(path))), [404, 400, 400, 400, 400]);
  });

  await t.test('end at bytes that are no SPDY, and the server goes on',
    async () => {
      const headers = {
        connection: 'Upgrade', upgrade: 'SPDY/3.1',
        'x-stream-protocol-version': 'portforward.k8s.io',
      };
      for (const hex of ['8002000100000000', '8003000100000001ff',
        `800300010000000e${'01'.repeat(14)}`, '8003000100ffffff']) {
        const [, socket] = await once(request(
          `${server.url}${SPACE}/pods/box/portforward`,
          { ...tls, method: 'POST', headers }).end(), 'upgrade') as
          [unknown, Duplex];
        await new Promise((closed) => socket.on('error', () => {}).resume()
          .on('close', closed).write(Buffer.from(hex, 'hex')));
      }
      assert.deepEqual(await stream(sh('echo on')), ['on\n', SUCCESS]);
    });

  await t.test('bring tar to a shell', async () => {
    assert.deepEqual(await stream(sh('cd /srv; mkdir -p a/b c; echo 1 > a/b/f; '
      + 'ln -s b/f a/l; tar czf x a; tar -xzf x -C c; cat c/a/l; '
      + 'tar cf - a | tar t; echo no | tar x 2>&1 || true')),
    ['1\na/\na/b/\na/b/f\na/l\ntar: short read\n', SUCCESS]);
  });

  await t.test('need the right to create their own subresource', async () => {
    const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
    const metadata = { name: 'bob' };
    await ask(server, `${rbac}/roles`, { body: { metadata, rules: [
      { apiGroups: [''], resources: ['pods/attach'], verbs: ['create'] },
      { apiGroups: [''], resources: ['pods', 'pods/exec'], verbs: ['get'] },
    ] } });
    await ask(server, `${rbac}/rolebindings`, { body: {
      metadata, roleRef: { kind: 'Role', name: 'bob' },
      subjects: [{ kind: 'User', name: 'bob' }],
    } });
    const headers = { 'impersonate-user': 'bob' };
    assert.equal(await stream(sh('ls'), headers), 403);
    assert.equal(await stream('box/portforward', headers), 403);
    for (const part of ['log?follow=true', 'proxy', 'proxy/a/b']) {
      const { code } = await ask(server, `${SPACE}/pods/box/${part}`,
        { headers });
      assert.equal(code, 403, part);
    }
    const attach = 'box/attach?stdin=1&stdout=1';
    assert.equal(await stream(attach, { 'impersonate-user': 'eve' }), 403);
    assert.deepEqual(await stream(attach, headers, 'echo in; exit\n'),
      ['in\n', SUCCESS]);
  });
});
