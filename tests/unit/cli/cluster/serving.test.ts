// Tests the HTTP behavior of `clusterwright cluster`: watches, malformed
// requests, limits and shutdown.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import type { TestContext } from 'node:test';
import { connect } from 'node:tls';
import type { TLSSocket } from 'node:tls';
import type { v1 } from '#cluster';
import { startServer } from '../../../../cli/cluster/server.ts';
import type {
  RunningServer, ServerOptions,
} from '../../../../cli/cluster/server.ts';
import { ask, eventsOf, open, until } from '../../../harness/https-client.ts';

const server = await startServer({ nodes: 1, speed: 20 });
after(() => server.stop());

const DEFAULT = '/api/v1/namespaces/default';
const MAPS = `${DEFAULT}/configmaps`;
const MIB = 1024 * 1024;

async function started(t: TestContext, options: ServerOptions) {
  const own = await startServer({ nodes: 0, ...options });
  t.after(() => own.stop());
  return own;
}

function map(name: string, value = ''): object {
  return { metadata: { name }, data: { value } };
}

function pod(name: string): object {
  const containers = [{ name: 'web', image: 'nginx:1.27' }];
  return { metadata: { name }, spec: { containers } };
}

async function metric(of: RunningServer, name: string): Promise<number> {
  const lines = (await ask(of, '/metrics')).text.split('\n');
  const line = lines.find((each) => each.startsWith(`${name} `));
  return Number(line?.split(' ')[1]);
}

/** Opens a raw TLS socket as the admin, for requests that no client library
 *  would send. */
async function socketTo({ url, secrets }: RunningServer): Promise<TLSSocket> {
  const socket = connect(Number(new URL(url).port), '127.0.0.1',
    { ca: secrets.authority.cert, ...secrets.admin });
  await once(socket, 'secureConnect');
  return socket;
}

test('health, version and metrics are told', async () => {
  assert.equal((await ask(server, '/readyz')).text, 'ok');
  assert.equal((await ask(server, '/livez')).text, 'ok');
  assert.match((await ask(server, '/version')).text, /"minor":"36"/);
  await ask(server, `${DEFAULT}/secrets/none`);
  assert.equal(await metric(server, 'apiserver_request_total{code="404",'
    + 'group="",resource="secrets",subresource="",verb="GET"}'), 1);
  assert.ok(await metric(server, 'process_resident_memory_bytes') > MIB);
});

test('a watch sees a Pod come to life', async () => {
  const watch = await open(server, `${DEFAULT}/pods?watch=1`);
  await ask(server, `${DEFAULT}/pods`, { body: pod('web') });
  const seen = new Set<string>();
  for await (const { type, object } of eventsOf(watch)) {
    const { phase } = (object as unknown as v1.Pod).status;
    seen.add(`${type} ${phase}`);
    if (phase === 'Running') break;
  }
  watch.destroy();
  assert.deepEqual([...seen],
    ['ADDED Pending', 'MODIFIED Pending', 'MODIFIED Running']);
});

test('a watch lasts as long as asked, at any speed', async () => {
  const begun = server.cluster.now;
  await text(await open(server, `${MAPS}?watch=1&timeoutSeconds=1`));
  assert.ok(server.cluster.now - begun >= 20_000);
});

test('YAML is read, and a write is owned by its User-Agent', async () => {
  const body = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: yaml}\n'
    + 'data: {b: c}\n';
  const applied = await ask(server, `${MAPS}/yaml?fieldManager=me`, {
    method: 'PATCH', body,
    headers: { 'content-type': 'application/apply-patch+yaml' },
  });
  assert.equal(applied.code, 201);
  const patched = await ask(server, `${MAPS}/yaml`, {
    method: 'PATCH', body: { data: { a: 'ä' } },
    headers: {
      'content-type': 'application/merge-patch+json', 'user-agent': 'mine/1.0',
    },
  });
  assert.match(patched.text, /"manager":"mine".*"a":"ä"/);
});

test('YAML that begins like JSON is read as YAML', async () => {
  const { code, text } = await ask(server, MAPS, {
    body: '{"apiVersion": v1, kind: ConfigMap, metadata: {name: flow}}',
    headers: { 'content-type': 'Application/YAML; charset=utf-8' },
  });
  assert.equal(code, 201, text);
});

test('a warning may quote any letters', async () => {
  const { code, headers } = await ask(server, MAPS,
    { body: { ...map('warned'), '名\u007f': 1 } });
  assert.equal(code, 201);
  assert.match(Buffer.from(headers.warning!, 'latin1').toString(), /名/);
});

test('what is malformed gets upstream\'s refusal', async () => {
  const yaml = { 'content-type': 'application/yaml' };
  const cases = [
    [MAPS, { body: '{"metadata":' }, 400, /unexpected end of JSON input/],
    [MAPS, { body: '['.repeat(100_000) }, 400, /exceeded max depth/],
    [MAPS, { body: '[]' }, 400, /./],
    [MAPS, { body: { data: 1 } }, 400, /cannot unmarshal number/],
    [MAPS, { body: 'a: [', headers: yaml }, 400, /error decoding YAML/],
    [MAPS, { body: '<a/>', headers: { 'content-type': 'text/xml' } }, 415, /./],
    [MAPS, { method: 'TRACE' }, 405, /does not allow this method/],
    [`${MAPS}?labelSelector=a+in+(`, {}, 400, /./],
    [`${MAPS}?watch=1&labelSelector=%3D%3D`, {}, 400, /./],
    [`${MAPS}?fieldSelector=spec.a%3Db`, {}, 400, /spec\.a/],
    [`${MAPS}?limit=1&continue=x`, {}, 400, /continue/],
    [`${MAPS}/%E0%A4%A`, {}, 404, /not found/],
  ] as const;
  for (const [path, asking, code, message] of cases) {
    const answer = await ask(server, path, asking);
    assert.equal(answer.code, code, `${path}: ${answer.text}`);
    assert.match(answer.json.message, message);
  }
  const socket = await socketTo(server);
  socket.write('no HTTP\r\n\r\n');
  assert.match(await text(socket), /^HTTP\/1.1 400 /);
  const endless = await open(server, `${MAPS}?watch=1&timeoutSeconds=1e300`);
  endless.destroy();
  assert.equal((await ask(server, '/readyz')).text, 'ok');
});

test('large bodies meet upstream\'s three limits', async () => {
  const sent = async (bytes: number, headers = {}): Promise<string> => {
    const { code, json } = await ask(server, MAPS,
      { body: map('large', 'x'.repeat(bytes)), headers });
    return `${code} ${json.message}`;
  };
  const tooLarge = '413 Request entity too large: limit is 3145728';
  assert.equal(await sent(3 * MIB), tooLarge);
  const chunked = { 'transfer-encoding': 'chunked' };
  assert.equal(await sent(8 * MIB, chunked), tooLarge);
  const args = ['x'.repeat(2 * MIB)];
  assert.match(await sent(MIB + 1), /^422 .*Too long/);
  const { code, json } = await ask(server, `${DEFAULT}/pods`, { body: {
    metadata: { name: 'large' },
    spec: { containers: [{ name: 'a', image: 'a', args }] },
  } });
  assert.equal(`${code} ${json.message}`,
    '500 etcdserver: request is too large');
  assert.match(await sent(MIB - 100), /^201/);
});

test('a client that sends slowly is given up', async (t) => {
  const own = await started(t,
    { limits: { requestMs: 200, headersMs: 2_000 } });
  const [inBody, inHeaders] = [await socketTo(own), await socketTo(own)];
  inBody.write(`POST ${MAPS} HTTP/1.1\r\nHost: localhost\r\n`
    + 'Content-Length: 100\r\n\r\n{');
  inHeaders.write('GET /version HTTP/1.1\r\nHost: loc');
  assert.match(await text(inBody), /^HTTP\/1.1 504 .*"reason":"Timeout"/s);
  assert.match(await text(inHeaders), /^HTTP\/1.1 408 /);
});

test('a watch that takes nothing is closed, and no other', async (t) => {
  const own = await started(t, { limits: { backlog: 10, catchUpMs: 50 } });
  const path = `${MAPS}?watch=1&fieldSelector=metadata.name%3Dbusy`;
  await ask(own, MAPS, { body: map('busy') });
  const stuck = (await open(own, path)).on('error', () => {});
  const lively = eventsOf(await open(own, path));
  await lively.next();
  const closed = () => metric(own, 'apiserver_terminated_watchers_total');
  for (let round = 0; await closed() === 0; round += 1) {
    assert.ok(round < 2_000, 'the watch was never closed');
    const value = String(round).padEnd(200_000);
    await ask(own, `${MAPS}/busy`, { method: 'PUT', body: map('busy', value) });
    assert.equal((await lively.next()).value.object.data.value, value);
  }
  await assert.rejects(text(stuck), /aborted/);
  assert.equal(await metric(own, 'apiserver_longrunning_requests'), 1);
});

test('watches are limited, and one that broke off makes room', async (t) => {
  const own = await started(t, { limits: { watches: 1 } });
  const first = await open(own, `${MAPS}?watch=1`);
  const { code, headers } = await ask(own, `${MAPS}?watch=1`);
  assert.deepEqual([code, headers['retry-after']], [429, '1']);
  const { serving } = own.cluster.kernel.instance('kube-apiserver');
  const outsiders = (): number =>
    serving.values().filter(({ client }) => client.name === 'client').length;
  assert.equal(outsiders(), 1);
  first.destroy();
  await until(() => outsiders() === 0, t.signal);
  assert.equal((await open(own, `${MAPS}?watch=1`)).destroy().statusCode, 200);
});

test('a full server refuses everybody but its admin', async (t) => {
  const own = await started(t, { limits: { inFlight: 0 } });
  const headers = { 'impersonate-user': 'bob' };
  assert.equal((await ask(own, '/version', { headers })).code, 429);
  assert.equal((await ask(own, '/version')).code, 200);
});

test('under churn the oldest history and Events are dropped', async (t) => {
  const own = await started(t, { limits: { spanBytes: 50_000, events: 5 } });
  const put = async (round: number): Promise<string> => (await ask(own,
    `${MAPS}/a`, { method: 'PUT', body: map('a', `${round}`.padEnd(10_000)) },
  )).json.metadata.resourceVersion;
  await ask(own, MAPS, { body: map('a') });
  const versions: string[] = [];
  for (let round = 0; round < 20; round += 1) versions.push(await put(round));
  const firstAfter = async (version: string): Promise<string> => {
    const watch = await open(own, `${MAPS}?watch=1&resourceVersion=${version}`);
    const { type, object } = (await eventsOf(watch).next()).value;
    watch.destroy();
    return `${type} ${object.reason}`;
  };
  assert.equal(await firstAfter(versions[0]!), 'ERROR Expired');
  assert.equal(await firstAfter(versions[16]!), 'MODIFIED undefined');
  assert.equal((await ask(own, `${MAPS}?resourceVersionMatch=Exact`
    + `&resourceVersion=${versions[0]}`)).code, 410);
  assert.equal([...own.cluster.entries()].length, 0);

  for (let i = 0; i < 8; i += 1) {
    await ask(own, `${DEFAULT}/events`, { body: {
      metadata: { name: `e${i}` }, involvedObject: { namespace: 'default' },
    } });
  }
  const names = async (): Promise<string[]> =>
    (await ask(own, '/api/v1/events')).json.items.map((e) => e.metadata.name);
  await until(async () => (await names()).length <= 5, t.signal);
  assert.deepEqual(await names(), ['e3', 'e4', 'e5', 'e6', 'e7']);
});

test('a client takes the place of a scheduler that is left out', async (t) => {
  const own = await started(t,
    { nodes: 1, speed: 50, without: ['kube-scheduler'] });
  await ask(own, `${DEFAULT}/pods`, { body: pod('web') });
  const web = () => own.cluster.object<v1.Pod>('pods', 'default/web')!;
  const made = own.cluster.now;
  await until(() => own.cluster.now > made + 5_000, t.signal);
  assert.equal(web().spec.nodeName, undefined);
  await ask(own, `${DEFAULT}/pods/web/binding`,
    { body: { metadata: { name: 'web' }, target: { name: 'node-1' } } });
  await until(() => web().status.phase === 'Running', t.signal);
});

test('kube-controller-manager stands for all its controllers', async (t) => {
  const own = await started(t, { without: ['kube-controller-manager'] });
  const running = [...own.cluster.kernel.instances.values()]
    .filter(({ isAlive }) => isAlive).map(({ name }) => name);
  assert.deepEqual(running.filter((name) => /controller/.test(name)), []);
  assert.ok(running.includes('kube-scheduler'));
});

test('a component that fails starts again, with all objects', async (t) => {
  const own = await started(t, { speed: 200 });
  const { text: stored } = await ask(own, MAPS, { body: map('a') });
  for (const name of ['etcd', 'kube-apiserver']) {
    const { kernel } = own.cluster;
    const instance = kernel.instance(name);
    const error = { message: 'a mistake' };
    instance.realm =
      { turn: () => [{ kind: 'failed', name, error }], kill() {} };
    void kernel.deliver(instance, { kind: 'timer', id: 0 }, -1);
    await until(async () =>
      (await ask(own, `${MAPS}/a`)).text === stored, t.signal);
    assert.equal(instance.run, 2);
  }
});

test('a stop ends open watches, and leaves no file and no port', async () => {
  const own = await startServer({ nodes: 0 });
  const ended = text(await open(own, `${MAPS}?watch=1`)).catch(() => '');
  assert.ok(existsSync(own.kubeconfig));
  await own.stop();
  await ended;
  assert.equal(existsSync(dirname(own.kubeconfig)), false);
  const again = await startServer({ nodes: 0, port: +new URL(own.url).port });
  await again.stop();
  assert.notEqual(again.secrets.authority.cert, own.secrets.authority.cert);
});
