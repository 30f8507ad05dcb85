// Caches the whole course, so that it works offline after one visit.
//
// Each build has its own cache, and open pages keep using their build's files.
// The browser activates the next service worker only after the last of those
// pages is closed. The new worker then deletes the older caches.
//
// Browsers store cached responses uncompressed, even if the server compressed
// them. The course is mostly repetitive text, so this worker gzips each file,
// which then takes about a fifth of the space.

declare const self: ServiceWorkerGlobalScope;

/** The build prepends the definitions of BUILD, FILES and MARKED to this
 *  file. */
declare const BUILD: string;
/** URLs relative to the service worker's scope. FILES lists the assets. MARKED
 *  lists the pages and other files that contain the build ID. */
declare const FILES: readonly string[];
declare const MARKED: readonly string[];

const FETCHED_AT_ONCE = 4;
/** After this long without a response, fall back to the cache. */
const ANSWER_MS_MAX = 5_000;

const { scope } = self.registration;
/** Cache names include the scope, because an origin may host several
 *  courses. */
const PREFIX = `clusterwright ${scope} `;

/** Returns true if a URL is versioned, so that any cached copy is valid. */
function isLasting(url: string): boolean {
  return url.startsWith(`${scope}_astro/`) || url.includes('?v=');
}

/** Fetches a URL, revalidating the HTTP cache unless the URL is versioned. */
function ask(url: string): Promise<Response> {
  return fetch(url, { cache: isLasting(url) ? 'default' : 'no-cache' });
}

/** Returns the cache key of a file's compressed copy. The key must differ from
 *  the file's URL. While this service worker waits to take over, one from an
 *  earlier release also reads this cache, and it would serve the compressed
 *  bytes to a page. */
function keyOf(url: string): string {
  return `${scope}gzip/${url.slice(scope.length)}`;
}

/** Pipes a response's body through a compression or decompression stream. The
 *  new response is never marked as redirected, which matters because browsers
 *  reject a redirected response for a page load. */
function piped(
  { body, headers }: Response, stream: CompressionStream | DecompressionStream,
): Response {
  return new Response(body?.pipeThrough(stream), { headers });
}

/** Returns the decompressed copy of a URL from the newest cache that has
 *  one. */
async function copyOf(url: string): Promise<Response | undefined> {
  const names = await caches.keys();
  const ours = names.filter((name) => name.startsWith(PREFIX));
  for (const name of ours.reverse()) {
    const cache = await caches.open(name);
    const found = await cache.match(keyOf(url), { ignoreVary: true });
    if (found) return piped(found, new DecompressionStream('gzip'));
  }
  return undefined;
}

/** Normalizes a page URL. Servers redirect among /a/index.html, /a/, /a.html
 *  and /a, which are all the same page. */
function pageAt(url: string): string {
  const { origin, pathname } = new URL(url);
  return origin + pathname.replace(/(?:\/(?:index)?)?(?:\.html)?$/, '');
}

/** Returns true if a URL redirects. A cross-origin redirect makes fetch() fail
 *  just like a network error, and this function tells the two cases apart. */
async function leadsAway(url: string): Promise<boolean> {
  const { type } = await fetch(url, { redirect: 'manual' });
  return type === 'opaqueredirect';
}

/** Returns true if the response is the requested file from this build. Returns
 *  false if the server refused, asked for a login or redirected; the caller
 *  then skips just this file. Throws if the server is busy or is serving
 *  another build, because a retry may succeed. */
async function isPage(response: Response, url: string): Promise<boolean> {
  const { ok, status } = response;
  const isBusy = status === 429 || status >= 500;
  const text = await response.text();
  const isOurs = text.includes(BUILD);
  if (isBusy || (!isOurs && /data-build="|"build":"/.test(text))) {
    throw new Error(`${url} is not there yet in build ${BUILD}`);
  }
  return ok && isOurs && pageAt(response.url) === pageAt(url);
}

/** Returns true for a valid asset. Some servers answer a missing file with
 *  HTML. */
function isFile({ ok, headers }: Response): boolean {
  return ok && !headers.get('content-type')?.startsWith('text/html');
}

/** Fetches a page. Returns undefined if it should be left out of the cache. */
async function pageFrom(url: string): Promise<Response | undefined> {
  const response = await ask(url).catch(async (error: unknown) => {
    if (await leadsAway(url)) return undefined;
    throw error;
  });
  return response && await isPage(response.clone(), url) ? response : undefined;
}

async function fileFrom(url: string): Promise<Response> {
  const copy = isLasting(url) ? await copyOf(url) : undefined;
  const response = copy ?? await ask(url);
  if (!isFile(response)) throw new Error(`${url} is gone`);
  return response;
}

async function keep(cache: Cache, address: string): Promise<void> {
  const url = new URL(address, scope).href;
  // Skip cached files, so that an interrupted install resumes.
  if (await cache.match(keyOf(url)) !== undefined) return;
  const response = MARKED.includes(address)
    ? await pageFrom(url) : await fileFrom(url);
  if (response === undefined) return;
  // Reads the whole body first, so that a broken download stores nothing.
  const gzipped = await piped(response, new CompressionStream('gzip')).blob();
  const { headers } = response;
  await cache.put(keyOf(url), new Response(gzipped, { headers }));
}

/** Caches the URLs a few at a time, leaving bandwidth for the reader's page
 *  loads. */
async function keepAll(addresses: readonly string[]): Promise<void> {
  const cache = await caches.open(PREFIX + BUILD);
  const left = addresses.values();
  const keepRest = async (): Promise<void> => {
    for (const address of left) await keep(cache, address);
  };
  await Promise.all(Array.from({ length: FETCHED_AT_ONCE }, keepRest));
}

async function forgetOlderBuilds(): Promise<void> {
  for (const name of await caches.keys()) {
    const isOlder = name.startsWith(PREFIX) && name !== PREFIX + BUILD;
    if (isOlder) await caches.delete(name);
  }
}

async function lasting(request: Request): Promise<Response> {
  return await copyOf(request.url) ?? fetch(request);
}

/** Redirects a short link to its target page, because short links are not
 *  cached. The browser preserves the URL fragment. */
function ledOn(page: string): Response | undefined {
  const [, kind, exercise]
    = /^(?:(q)|x\/([^/]+))\/[^/]+\/$/.exec(page.slice(scope.length)) ?? [];
  if (kind === undefined && exercise === undefined) return undefined;
  const path = kind === 'q' ? 'cluster/' : `exercises/${exercise}/`;
  return Response.redirect(scope + path);
}

/** Tries the network first, so that a new build shows up immediately. Falls
 *  back to the cached copy, ignoring the query string. */
function newest(request: Request): Promise<Response> {
  const { origin, pathname } = new URL(request.url);
  const answer = fetch(request);
  const page = origin + pathname.replace(/\/index\.html$/, '/');
  const copyOrAnswer = async (): Promise<Response> => (
    await copyOf(page) ?? await copyOf(`${page}/`) ?? ledOn(page) ?? answer
  );
  const late = new Promise((resolve) => {
    setTimeout(resolve, ANSWER_MS_MAX);
  });
  return Promise.race([answer.catch(copyOrAnswer), late.then(copyOrAnswer)]);
}

self.addEventListener('install', (event) => {
  // Cache the pages last, so that every cached page has all of its assets.
  event.waitUntil(keepAll(FILES).then(() => keepAll(MARKED)));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(forgetOlderBuilds().then(() => self.clients.claim()));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const isOurs = request.method === 'GET' && request.url.startsWith(scope);
  if (!isOurs) return;
  event.respondWith(
    isLasting(request.url) ? lasting(request) : newest(request),
  );
});
