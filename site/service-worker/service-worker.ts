// Keeps the whole course, so that after one visit it works without a network.
//
// Each build has a cache of its own. Pages that are open keep the files of the
// build that they are of: the browser starts the next service worker, which
// deletes the older caches, only when the last of those pages is closed.
//
// Browsers store a cached response uncompressed, however it was sent. The
// course is mostly repetitive text, so this worker stores each file with gzip,
// which takes about a fifth of the space.

declare const self: ServiceWorkerGlobalScope;

/** These three are written above this text when the course is built. */
declare const BUILD: string;
/** Addresses below the scope, first of files that pages load, then of the
 *  pages and others that say in their text of which build they are. */
declare const FILES: readonly string[];
declare const MARKED: readonly string[];

const FETCHED_AT_ONCE = 4;
/** A network that has not answered by then is treated as none. */
const ANSWER_MS_MAX = 5_000;

const { scope } = self.registration;
/** Another course may lie on the same origin, below another path. */
const PREFIX = `clusterwright ${scope} `;

/** True if the address changes with the content, so that any copy is right. */
function isLasting(url: string): boolean {
  return url.startsWith(`${scope}_astro/`) || url.includes('?v=');
}

/** From the network, or from what the browser knows to be the same. */
function ask(url: string): Promise<Response> {
  return fetch(url, { cache: isLasting(url) ? 'default' : 'no-cache' });
}

/** The cache key of a file's compressed copy. It must differ from the file's
 *  URL: a worker of an earlier release reads our cache while we wait to take
 *  over, and would hand the compressed bytes to a page. */
function keyOf(url: string): string {
  return `${scope}gzip/${url.slice(scope.length)}`;
}

/** Passes the body through a stream. The result is never marked as redirected,
 *  which matters because a redirected response cannot answer for a page. */
function piped(
  { body, headers }: Response, stream: CompressionStream | DecompressionStream,
): Response {
  return new Response(body?.pipeThrough(stream), { headers });
}

/** The copy of the newest build that has one. */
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

/** Hosts lead from /a/index.html to /a/, from there to /a, and from /a.html to
 *  /a: all of these are one page. */
function pageAt(url: string): string {
  const { origin, pathname } = new URL(url);
  return origin + pathname.replace(/(?:\/(?:index)?)?(?:\.html)?$/, '');
}

/** An answer from elsewhere cannot be read, and looks like no network. */
async function leadsAway(url: string): Promise<boolean> {
  const { type } = await fetch(url, { redirect: 'manual' });
  return type === 'opaqueredirect';
}

/** Whether this is the page, or what else says of which build it is. False if
 *  the host has its own way with it: it refuses it, asks who is there, or leads
 *  elsewhere. Then the others are kept all the same. Throws if a later visit
 *  will find it: the host is busy, or about to get another build. */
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

/** A page in the place of a script is how some hosts say that it is gone. */
function isFile({ ok, headers }: Response): boolean {
  return ok && !headers.get('content-type')?.startsWith('text/html');
}

/** Nothing if the course is to be kept without it. */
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
  // An install that broke off goes on where it was.
  if (await cache.match(keyOf(url)) !== undefined) return;
  const response = MARKED.includes(address)
    ? await pageFrom(url) : await fileFrom(url);
  if (response === undefined) return;
  // Reads the whole body first, so that a broken download stores nothing.
  const gzipped = await piped(response, new CompressionStream('gzip')).blob();
  const { headers } = response;
  await cache.put(keyOf(url), new Response(gzipped, { headers }));
}

/** Some at a time: a reader may load a page meanwhile. */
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

/** Short addresses are not kept, only what they lead to. The browser takes
 *  along what stands behind the #. */
function ledOn(page: string): Response | undefined {
  const [, kind, exercise]
    = /^(?:(q)|x\/([^/]+))\/[^/]+\/$/.exec(page.slice(scope.length)) ?? [];
  if (kind === undefined && exercise === undefined) return undefined;
  const path = kind === 'q' ? 'cluster/' : `exercises/${exercise}/`;
  return Response.redirect(scope + path);
}

/** What the network says, so that a new build is seen at once; or else our
 *  copy, whatever the address has behind its path. */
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
  // A page that is there has all that it loads, because pages come last.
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
