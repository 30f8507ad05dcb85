// Tests every resourceVersion mode of get, list and watch, over both the typed
// client and HTTP. The cases follow the tables in "API concepts" on
// kubernetes.io. Cases that the tables omit follow the source of upstream's
// watch cache (the cacher).

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isApiError, toStatus }
  from '../../../../../engine/machinery/api/errors.ts';
import type { ApiObject, List, Status }
  from '../../../../../engine/machinery/api/meta.ts';
import type { RequestOptions }
  from '../../../../../engine/machinery/contract/request.ts';
import { ControlPlane } from '../../../../harness/control-plane.ts';

const PATH = '/api/v1/namespaces/default/configmaps';
const MAPS = {
  group: '', version: 'v1', resource: 'configmaps', namespace: 'default',
} as const;
const DOORS = ['api', 'http'] as const;
type Door = typeof DOORS[number];
type Answer = ApiObject | List<ApiObject> | Status;

const plane = new ControlPlane();

function create(name: string): string {
  const { body } = plane.send('POST', PATH, { metadata: { name } });
  return (body as ApiObject).metadata.resourceVersion;
}

function pathOf(options: RequestOptions, more = ''): string {
  const query = Object.entries(options).map(([name, value]) =>
    `${name}=${encodeURIComponent(String(value))}`);
  return `${PATH}${more}?${query.join('&')}`;
}

function read(door: Door, options: RequestOptions, name?: string): Answer {
  if (door === 'http') {
    return plane.get(pathOf(options, name && `/${name}`)).body as Answer;
  }
  try {
    return plane.api(name === undefined ? { ...MAPS, verb: 'list', options }
      : { ...MAPS, verb: 'get', name, options });
  } catch (error) {
    if (!isApiError(error)) throw error;
    return toStatus(error);
  }
}

function firstPage(): string {
  return (read('api', { limit: 1 }) as List<ApiObject>).metadata.continue!;
}

// Build the history: `a` and `b` exist at version OLD, which is then compacted
// and falls out of the watch cache. `c` is created at PAST, which is still
// available, and `d` after that.
create('a');
const OLD = create('b');
const OLD_PAGE = firstPage();
for (let turn = 0; turn < 110; turn += 1) {
  plane.send('PATCH', `${PATH}/a`, { data: { turn: String(turn) } },
    'application/merge-patch+json');
  plane.run(1_000);
}
plane.run(500_000);
const PAST = create('c');
const PAGE = firstPage();
create('d');
const AHEAD = '99999';

/** Labels a resourceVersion: 'past' if it equals PAST, and 'now' if it is
 *  later. */
function when(version: string | undefined): string {
  return Number(version) > Number(PAST) ? 'now'
    : version === PAST ? 'past' : String(version);
}

function wordsOf(answer: Answer): string {
  if (answer.kind === 'Status') {
    const { code, reason = '-', message = '' } = answer as Status;
    return `${code} ${reason} ${message}`;
  }
  if (!('items' in answer)) return (answer as ApiObject).metadata.name;
  const { resourceVersion, continue: next } = answer.metadata;
  const names = answer.items.map(({ metadata }) => metadata.name).join('');
  return `${names}${next === undefined ? '' : '+'} ${when(resourceVersion)}`;
}

/** Summarizes the response, with a prefix if the server first waited out its 3
 *  s timeout. */
function timed(ask: () => Answer): string {
  const before = plane.now;
  const words = wordsOf(ask());
  return plane.now - before >= 3_000 ? `after 3 s: ${words}` : words;
}

function hold(found: string, wanted: string | RegExp, door: Door): void {
  if (typeof wanted === 'string') assert.equal(found, wanted, door);
  else assert.match(found, wanted, door);
  assert.deepEqual(plane.troubles, []);
}

const TOO_LARGE =
  /^after 3 s: 504 Timeout .*Too large resource version: 99999,/;
const TOO_OLD =
  '410 Expired The resourceVersion for the provided list is too old.';
const NO_NUMBER = 'resourceVersion: Invalid value: "abc": strconv.ParseUint: '
  + 'parsing "abc": invalid syntax';
const MALFORMED = `400 BadRequest invalid resource version: ${NO_NUMBER}`;
const NEEDS_VERSION = /^422 Invalid .*forbidden unless resourceVersion is/;
const NOT_ZERO = /^422 Invalid .*"exact" is forbidden for resourceVersion "0"/;

const VERSIONS = {
  unset: undefined, empty: '', zero: '0', past: PAST, compacted: OLD,
  ahead: AHEAD, malformed: 'abc',
};
type Version = keyof typeof VERSIONS;
type Wanted = string | RegExp;

function at(version: Version): RequestOptions {
  const resourceVersion = VERSIONS[version];
  return resourceVersion === undefined ? {} : { resourceVersion };
}

const GETS: Readonly<Record<Version, Wanted>> = {
  unset: 'd', empty: 'd', zero: 'd', past: 'd', compacted: 'd',
  ahead: TOO_LARGE, malformed: `500 - ${NO_NUMBER}`,
};

for (const [version, wanted] of Object.entries(GETS)) {
  test(`answers a get whose version is ${version}`, () => {
    for (const door of DOORS) {
      hold(timed(() => read(door, at(version as Version), 'd')), wanted, door);
    }
  });
}

/** Each row has the resourceVersion, resourceVersionMatch, and the expected
 *  response without a limit and with a limit of 2. */
const LISTS: readonly (readonly [Version, string, Wanted, Wanted])[] = [
  ['unset', '', 'abcd now', 'ab+ now'],
  ['empty', '', 'abcd now', 'ab+ now'],
  ['zero', '', 'abcd now', 'abcd now'],
  ['past', '', 'abcd now', 'ab+ past'],
  ['compacted', '', 'abcd now', TOO_OLD],
  ['ahead', '', TOO_LARGE, TOO_LARGE],
  ['malformed', '', MALFORMED, MALFORMED],
  ['unset', 'Exact', NEEDS_VERSION, NEEDS_VERSION],
  ['zero', 'Exact', NOT_ZERO, NOT_ZERO],
  ['past', 'Exact', 'abc past', 'ab+ past'],
  ['compacted', 'Exact', TOO_OLD, TOO_OLD],
  ['ahead', 'Exact', TOO_LARGE, TOO_LARGE],
  ['malformed', 'Exact', MALFORMED, MALFORMED],
  ['unset', 'NotOlderThan', NEEDS_VERSION, NEEDS_VERSION],
  ['zero', 'NotOlderThan', 'abcd now', 'abcd now'],
  ['past', 'NotOlderThan', 'abcd now', 'ab+ now'],
  ['compacted', 'NotOlderThan', 'abcd now', 'ab+ now'],
  ['ahead', 'NotOlderThan', TOO_LARGE, TOO_LARGE],
  ['malformed', 'NotOlderThan', MALFORMED, MALFORMED],
  ['past', 'Newest', /^422 .*Unsupported value/, /^422 .*Unsupported value/],
];

for (const [version, match, whole, paged] of LISTS) {
  test(`answers a list whose version is ${version} ${match}`.trim(), () => {
    const options = {
      ...at(version), ...match !== '' && { resourceVersionMatch: match },
    };
    for (const door of DOORS) {
      hold(timed(() => read(door, options)), whole, door);
      hold(timed(() => read(door, { ...options, limit: 2 })), paged, door);
    }
  });
}

function token(fields: unknown): RequestOptions {
  const text = JSON.stringify(fields);
  return { continue: Buffer.from(text).toString('base64url') };
}

const V = 'meta.k8s.io/v1';
const invalid = (why: string): string =>
  `400 BadRequest invalid continue token: continue key is not valid: ${why}`;

const OTHER_LISTS: readonly (readonly [string, RequestOptions, Wanted])[] = [
  ['the rest', { continue: PAGE }, 'bc past'],
  ['the next page', { continue: PAGE, limit: 1 }, 'b+ past'],
  ['a page at 0', { continue: PAGE, ...at('zero') }, 'bc past'],
  ['a page at a version', { continue: PAGE, ...at('past') },
    /^400 .*not allowed when using continue/],
  ['a page with a match',
    { continue: PAGE, ...at('zero'), resourceVersionMatch: 'NotOlderThan' },
    /^422 .*forbidden when continue is provided/],
  ['a page that is ahead', token({ v: V, rv: 99_999, start: '/b' }), TOO_LARGE],
  ['a start without a slash', token({ v: V, rv: -1, start: 'b' }), 'bcd now'],
  ['a start above the list', token({ v: V, rv: -1, start: '/../x' }),
    invalid('/../x')],
  ['a token of null', token(null),
    invalid('server does not recognize this encoded version ')],
  ['a token of a list', token([]), invalid('json: cannot unmarshal array into '
    + 'Go value of type storage.continueToken')],
  ['a token with a fraction', token({ v: V, rv: 1.5, start: 'a' }),
    /cannot unmarshal number 1\.5 into Go struct field continueToken\.rv /],
  ['a token without a version', token({ v: V, start: '/b' }),
    /^400 .*incorrect encoded start resourceVersion/],
  ['a token without a start', token({ v: V, rv: 1 }), /start key empty/],
  ['a token that is no base64', { continue: 'a!c' },
    invalid('illegal base64 data at input byte 1')],
  ['a negative limit', { limit: -1 }, 'abcd now'],
  ['the largest version', { resourceVersion: '18446744073709551615' },
    /^after 3 s: 504 .*version: 18446744073709551615,/],
  ['a version beyond that', { resourceVersion: '18446744073709551616' },
    /^400 .*value out of range$/],
  ['initial events', { sendInitialEvents: true },
    /^422 .*sendInitialEvents is forbidden for list/],
];

for (const [what, options, wanted] of OTHER_LISTS) {
  test(`answers a list that asks for ${what}`, () => {
    for (const door of DOORS) {
      hold(timed(() => read(door, options)), wanted, door);
    }
  });
}

test('refuses a compacted page with a token for the rest of the latest', () => {
  for (const door of DOORS) {
    const refusal = read(door, { continue: OLD_PAGE, limit: 2 }) as Status;
    assert.match(wordsOf(refusal), /^410 Expired .* inconsistent list/);
    const second =
      read(door, { continue: refusal.metadata.continue!, limit: 2 });
    assert.equal(wordsOf(second), 'bc+ now');
    const { continue: next } = (second as List<ApiObject>).metadata;
    assert.equal(wordsOf(read(door, { continue: next! })), 'd now');
  }
});

test('refuses a query whose limit or time-out is no number', () => {
  for (const query of ['limit=x', 'limit=', 'limit=1.5', 'timeoutSeconds=x']) {
    const [, text] = query.split('=');
    assert.equal(wordsOf(plane.get(`${PATH}?${query}`).body as Status),
      `400 BadRequest strconv.ParseInt: parsing "${text}": invalid syntax`);
  }
  assert.equal(plane.get(`${PATH}/a?limit=x`).code, 200);
});

const SIGNS: Readonly<Record<string, string>> =
  { ADDED: '+', MODIFIED: '~', DELETED: '-' };

/** Watches for 5 s and summarizes the events. `|` is the bookmark that ends the
 *  initial events. `.` stands for one or more other bookmarks, because their
 *  number is unspecified. */
function watched(door: Door, asked: RequestOptions): string {
  const options = { ...asked, timeoutSeconds: 5 };
  const log = plane.watch(door === 'api'
    ? { api: { ...MAPS, verb: 'watch', options } }
    : { http: { method: 'GET', path: `${pathOf(options)}&watch=1` } });
  plane.run(5_100);
  assert.ok(log.isOver);
  if (log.error !== undefined) {
    return wordsOf(isApiError(log.error) ? toStatus(log.error)
      : (log.error as { readonly body: Status }).body);
  }
  return log.events.map(({ type, object }) => {
    if (type === 'ERROR') return `ERROR ${wordsOf(object)}`;
    const { name, resourceVersion, annotations } =
      (object as ApiObject).metadata;
    if (type !== 'BOOKMARK') return SIGNS[type] + name;
    assert.equal(when(resourceVersion), 'now');
    return annotations?.['k8s.io/initial-events-end'] === 'true' ? '|' : '.';
  }).join('').replace(/\.+/, '.');
}

const STATE = '+a+b+c+d';
const EXPIRED = /^ERROR 410 Expired too old resource version: \d+ \(\d+\)$/;
const NEVER = /^ERROR 504 Timeout .*Too large resource version: 99999,/;
const BROKEN = `500 - ${NO_NUMBER}`;

/** Each row has the resourceVersion, sendInitialEvents, and the expected events
 *  without and with bookmarks. */
const WATCHES: readonly (
  readonly [Version, boolean | undefined, Wanted, Wanted]
)[] = [
  ['unset', undefined, STATE, `${STATE}|.`],
  ['empty', undefined, STATE, `${STATE}|.`],
  ['zero', undefined, STATE, `${STATE}|.`],
  ['past', undefined, '+d', '+d.'],
  ['compacted', undefined, EXPIRED, EXPIRED],
  ['ahead', undefined, '', ''],
  ['malformed', undefined, BROKEN, BROKEN],
  ['unset', true, STATE, `${STATE}|.`],
  ['zero', true, STATE, `${STATE}|.`],
  ['past', true, STATE, `${STATE}|.`],
  ['compacted', true, STATE, `${STATE}|.`],
  ['ahead', true, NEVER, NEVER],
  ['malformed', true, BROKEN, BROKEN],
  ['unset', false, '', '.'],
  ['zero', false, '', '.'],
  ['past', false, '+d', '+d.'],
  ['compacted', false, EXPIRED, EXPIRED],
  ['ahead', false, '', ''],
];

for (const [version, sendInitialEvents, plain, marked] of WATCHES) {
  const initial = sendInitialEvents === undefined ? ''
    : `, ${sendInitialEvents ? 'with' : 'without'} initial events`;
  test(`answers a watch whose version is ${version}${initial}`, () => {
    const options = {
      ...at(version),
      ...sendInitialEvents !== undefined
        && { sendInitialEvents, resourceVersionMatch: 'NotOlderThan' },
    };
    for (const door of DOORS) {
      hold(watched(door, options), plain, door);
      hold(watched(door, { ...options, limit: 1 }), plain, door);
      hold(watched(door, { ...options, allowWatchBookmarks: true }), marked,
        door);
    }
  });
}

const INVALID_WATCHES: readonly (readonly [RequestOptions, string])[] = [
  [{ sendInitialEvents: true }, 'requires setting resourceVersionMatch'],
  [{ sendInitialEvents: false }, 'requires setting resourceVersionMatch'],
  [{ sendInitialEvents: true, resourceVersionMatch: 'Exact', ...at('past') },
    'Unsupported value: "Exact"'],
  [{ resourceVersionMatch: 'NotOlderThan', ...at('past') },
    'forbidden for watch unless sendInitialEvents is provided'],
  [{ continue: PAGE }, 'forbidden when continue is provided'],
];

test('refuses a watch whose options do not go together', () => {
  for (const [options, why] of INVALID_WATCHES) {
    for (const door of DOORS) {
      hold(watched(door, options), new RegExp(`^422 Invalid .*${why}`), door);
    }
  }
});

test('gives a watch of metadata its bookmarks as metadata', () => {
  const log = plane.watch({ http: {
    method: 'GET', path: `${PATH}?watch=1&allowWatchBookmarks=1`,
    headers: {
      Accept: 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1',
    },
  } });
  plane.run(61_000);
  log.close();
  plane.run(10);
  const kinds = log.events.filter(({ type }) => type === 'BOOKMARK')
    .map(({ object }) => (object as ApiObject).kind);
  assert.deepEqual(kinds, ['PartialObjectMetadata', 'PartialObjectMetadata']);
});

test('sends initial events once the version that they need has come', () => {
  const own = new ControlPlane();
  const made = (name: string): number => Number((own.send('POST', PATH,
    { metadata: { name } }).body as ApiObject).metadata.resourceVersion);
  const log = own.watch({ api: { ...MAPS, verb: 'watch', options: {
    resourceVersion: String(made('a') + 1), sendInitialEvents: true,
    resourceVersionMatch: 'NotOlderThan', allowWatchBookmarks: true,
  } } });
  own.run(1_000);
  assert.deepEqual(log.events, []);
  made('b');
  own.run(100);
  assert.deepEqual(log.events.map(({ type }) => type),
    ['ADDED', 'ADDED', 'BOOKMARK']);
});

test('pages through names with letters beyond ASCII', () => {
  const own = new ControlPlane();
  const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles';
  const names = ['a', 'ф', 'я'];
  for (const name of names) own.send('POST', roles, { metadata: { name } });
  let next = '';
  for (const name of names) {
    const { items, metadata } =
      own.get(`${roles}?limit=1&continue=${next}`).body as List<ApiObject>;
    assert.equal(items[0]?.metadata.name, name);
    next = metadata.continue ?? '';
  }
});
