// Tests which Ingress rule matches a given host and path.

import '../../../harness/fast-check-seed.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { rewritten, routeFor, RouteTable }
  from '../../../../engine/addons/ingress/routes.ts';
import type { Route } from '../../../../engine/addons/ingress/routes.ts';
import type { Ingress } from '../../../../engine/machinery/api/ingress.ts';
import { fallbackTo, ingress, nginx, rule } from './fixtures.ts';

function routeOf(all: readonly Ingress[], url: string): Route | undefined {
  const [, host = '', path = ''] = /^([^/]*)(.*)$/.exec(url)!;
  return routeFor(new RouteTable(all).serverFor(host), path || '/');
}

/** Checks lines of the form 'URL SERVICE'. '404' as the Service means that no
 *  rule matches. */
function check(all: readonly Ingress[], lines: string): void {
  for (const line of lines.trim().split(/\s*[,\n]\s*/)) {
    const [url = '', expected] = line.split(' ');
    const found = routeOf(all, url)?.match.service.replace('default/', '');
    assert.equal(found ?? '404', expected, url);
  }
}

/** The examples from the Kubernetes documentation on Ingress. Each row has a
 *  rule's paths, which route to Services 0, 1 and 2, and the requests to
 *  check. */
const EXAMPLES: readonly (readonly [paths: string, requests: string])[] = [
  ['Prefix /', '/ 0, /any/path 0'],
  ['Exact /foo', '/foo 0, /bar 404, /foo/ 404'],
  ['Exact /foo/', '/foo 404'],
  ['Prefix /foo', '/foo 0, /foo/ 0'],
  ['Prefix /foo/', '/foo 0, /foo/ 0'],
  ['Prefix /aaa/bb', '/aaa/bbb 404'],
  ['Prefix /aaa/bbb', '/aaa/bbb 0, /aaa/bbb/ 0, /aaa/bbb/ccc 0'],
  ['Prefix /aaa/bbb', '/aaa/bbbxyz 404'],
  ['Prefix /aaa/bbb/', '/aaa/bbb 0'],
  ['Prefix /,Prefix /aaa', '/aaa/ccc 1'],
  ['Prefix /,Prefix /aaa,Prefix /aaa/bbb', '/aaa/bbb 2, /ccc 0'],
  ['Prefix /aaa', '/ccc 404'],
  ['Prefix /foo,Exact /foo', '/foo 1'],
];

test('paths match as in upstream\'s table of examples', () => {
  for (const [paths, requests] of EXAMPLES) {
    const own = paths.split(',').map((path, place) => `${path} ${place}`);
    check([ingress('a', { rules: [rule('', ...own)] })], requests);
  }
});

test('the conformance suite\'s rules for paths and hosts hold', () => {
  check([ingress('a', { rules: [
    rule('exact', 'Exact /foo foo-exact'),
    rule('prefix', 'Prefix /foo foo', 'Prefix /aaa/bbb bbb', 'Prefix /aaa aaa'),
    rule('mixed', 'Prefix /foo foo', 'Exact /foo foo-exact'),
    rule('slash', 'Prefix /aaa/bbb/ bbb', 'Exact /foo/ foo-exact'),
    rule('*.foo.com', 'Prefix / wildcard'), rule('foo.bar.com', 'Prefix / bar'),
  ] })], `
    exact/foo foo-exact, exact/foo/ 404, exact/FOO 404, exact/bar 404
    prefix/foo foo, prefix/foo/ foo, prefix/FOO 404, prefix/aaa/bbb bbb
    prefix/aaa/bbb/ccc bbb, prefix/aaa/ccc aaa, prefix/aaaccc 404
    mixed/foo foo-exact, slash/aaa/bbb bbb, slash/aaa/bbb/ bbb, slash/foo 404
    foo.bar.com bar, subdomain.bar.com 404, bar.foo.com wildcard
    baz.bar.foo.com 404, foo.com 404`);
});

test('a default backend takes what no rule matches', () => {
  const own = ingress('a', {
    ...fallbackTo('own'), rules: [rule('a', 'Exact /x x')],
  });
  const other = ingress('b', { rules: [rule('b', 'Exact /x x')] });
  check([own, other], 'a/x x, a/y own, b/y 404, c/y own');
  check([own, ingress('c', fallbackTo('bare'), {}, 5)], 'a/y own, c/y bare');
});

test('a path is normalised before it is matched', () => {
  check([ingress('a', { rules: [rule('', 'Exact /a/b b', 'Prefix /c c')] })],
    '/a/b?x=/ b, //a//b b, /a/%62 b, /c/../a/./b b, /c/.. 404, /a/b/. 404');
});

test('rewrite-target makes expressions of all paths of its host', () => {
  const all = [
    ingress('a', { rules: [rule('h', 'Exact /old old'),
      rule('i', 'Exact /old old')] }),
    ingress('b', { rules: [rule('h', 'ImplementationSpecific /v(/|$)(.*) v',
      'ImplementationSpecific /( broken')] }, nginx('rewrite-target', '/$2')),
  ];
  check(all, 'h/OLDER old, i/OLDER 404, h/vv 404, h/( 404');
  const asked = ['/v', '/v/', '/V/a/b', '/v/a?day=1', '/old/x'];
  assert.deepEqual(
    asked.map((path) => rewritten(routeOf(all, `h${path}`)!, path)),
    ['/', '/', '/a/b', '/a?day=1', '/old/x']);
});

interface Entry {
  readonly host: string;
  readonly type: string;
  readonly path: string;
  readonly second: number;
}

/** A reference matcher: returns the index of the winning entry by comparing
 *  host labels and path elements. */
function naive(all: readonly Entry[], host: string, path: string): number {
  const elements = (text: string): string[] => text.split('/').filter(Boolean);
  const labels = host.split('.');
  const chosen = [host, ['*', ...labels.slice(1)].join('.')]
    .find((name) => all.some((each) => each.host === name)) ?? '';
  const scoreOf = (each: Entry): number => elements(each.path).length * 100
    + (each.type === 'Exact' ? 10 : 0) - each.second;
  const fitting = all.filter((each) => each.host === chosen
    && (each.type === 'Exact' ? each.path === path
      : elements(each.path).every((one, at) => one === elements(path)[at])));
  const best = Math.max(...fitting.map(scoreOf));
  return all.indexOf(fitting.find((each) => scoreOf(each) === best)!);
}

test('the table finds what a naive matcher finds', () => {
  const path = fc.tuple(
    fc.array(fc.constantFrom('a', 'ab', 'A'), { maxLength: 2 }), fc.boolean(),
  ).map(([parts, hasSlash]) =>
    ['', ...parts, ...hasSlash ? [''] : []].join('/') || '/');
  const entry = fc.record({
    host: fc.constantFrom('', 'a.x', '*.x', '*.a.x'), path,
    type: fc.constantFrom('Exact', 'Prefix', 'ImplementationSpecific'),
    second: fc.nat(3),
  });
  const host = fc.constantFrom('a.x', 'b.x', 'b.a.x', 'c.b.x', 'x');
  const entries = fc.array(entry, { maxLength: 24, size: 'max' });
  fc.assert(fc.property(entries, host, path, (all, name, asked) => {
    const found = routeOf(all.map((each, at) => ingress(`${at}`, {
      rules: [rule(each.host, `${each.type} ${each.path} ${at}`)],
    }, {}, each.second)), name + asked);
    assert.equal(Number(found?.ingress.metadata.name ?? -1),
      naive(all, name, asked));
  }), { numRuns: 2_000 });
});
