// Tests how the service worker stores files, using a fake Cache API and
// network.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import vm from 'node:vm';
import { gunzipSync } from 'node:zlib';
import blankTypes from 'ts-blank-space';

const SCOPE = 'https://example.org/k8s/';
const SCRIPT = `${SCOPE}_astro/a.js`;
const TEXT = 'console.log("é");\n'.repeat(1_000);
const OLD_CACHE = `clusterwright ${SCOPE} old`;
const NEW_CACHE = `clusterwright ${SCOPE} new`;
const SOURCE = blankTypes(
  readFileSync('site/service-worker/service-worker.ts', 'utf8'),
);

/** Installs the worker in a browser that has an earlier release's cache. */
async function installed() {
  // Earlier releases stored each file uncompressed, under its own URL.
  const stored = new Map([
    [OLD_CACHE, new Map([[SCRIPT, new Response(TEXT)]])],
  ]);
  const network = { isUp: true };
  const listeners = new Map<string, (event: object) => void>();
  vm.runInNewContext(SOURCE, {
    BUILD: 'new', FILES: ['_astro/a.js'], MARKED: [],
    URL, Response, CompressionStream, DecompressionStream,
    fetch: () => (network.isUp
      ? Promise.resolve(new Response(TEXT, {
        headers: { 'content-type': 'text/javascript' },
      }))
      : Promise.reject(new TypeError('offline'))),
    self: {
      registration: { scope: SCOPE }, clients: { claim() {} },
      addEventListener: listeners.set.bind(listeners),
    },
    caches: {
      keys: () => [...stored.keys()],
      delete: (name: string) => stored.delete(name),
      open(name: string) {
        const cache = stored.get(name) ?? new Map<string, Response>();
        stored.set(name, cache);
        return {
          match: (url: string) => cache.get(url)?.clone(),
          put: cache.set.bind(cache),
        };
      },
    },
  });
  const fire = (type: string, request?: Request) => (
    new Promise<Response>((resolve) => listeners.get(type)!({
      request, waitUntil: resolve, respondWith: resolve,
    }))
  );
  await fire('install');
  return { stored, network, fire };
}

test('stores a file compressed and serves it whole offline', async () => {
  const { stored, network, fire } = await installed();
  const [copy] = stored.get(NEW_CACHE)!.values();
  assert.equal(gunzipSync(await copy!.clone().arrayBuffer()).toString(), TEXT);
  network.isUp = false;
  const response = await fire('fetch', new Request(SCRIPT));
  assert.equal(response.headers.get('content-type'), 'text/javascript');
  assert.equal(await response.text(), TEXT);
});

test('an earlier worker finds no compressed copy under a URL', async () => {
  const { stored } = await installed();
  assert.equal(stored.get(NEW_CACHE)!.has(SCRIPT), false);
});

test('the earlier cache is deleted when the worker takes over', async () => {
  const { stored, fire } = await installed();
  assert.deepEqual([...stored.keys()], [OLD_CACHE, NEW_CACHE]);
  await fire('activate');
  assert.deepEqual([...stored.keys()], [NEW_CACHE]);
});
