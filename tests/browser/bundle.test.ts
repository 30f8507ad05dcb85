// Checks on the built files that need no browser.
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parse } from 'es-module-lexer/js';
import { cardFaults } from './share-card-checks.ts';
import { expect, realCourseIsLong, test } from './setup.ts';

realCourseIsLong();

// WebKit runs a worker's entry file again if another file imports it.
test('no file of the site imports the entry file of a worker', ({ site }) => {
  const folder = `${site}/_astro`;
  const texts = new Map(readdirSync(folder)
    .filter((name) => name.endsWith('.js'))
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]));
  const entries = [...texts.values()].flatMap((text) => (
    [...text.matchAll(/new Worker\(new URL\([`'"]([^`'"]+)/g)]
      .map(([, address]) => posix.basename(address!))
  ));
  // The site has two web workers: one runs all simulations, and the other is
  // the editor's language service.
  expect(new Set(entries).size).toBe(2);
  for (const [name, text] of texts) {
    const [imports] = parse(text);
    const imported = imports
      .map(({ specifier }) => posix.basename(specifier ?? ''));
    expect(imported.filter((it) => entries.includes(it)), name).toEqual([]);
  }
});

test('a rule that an older browser drops takes no other with it', ({
  site,
}) => {
  const folder = `${site}/_astro`;
  const styles = readdirSync(folder).filter((name) => name.endsWith('.css'))
    .map((name) => readFileSync(`${folder}/${name}`, 'utf8')).join('\n');
  // Firefox supports :has() only since version 121, and ::details-content since
  // 143. One unknown selector invalidates its whole selector list.
  const unknown = /:has\(|::details-content/;
  const selectors = [...styles.matchAll(/[^{}]+(?=\{)/g)].map(([it]) => it)
    .filter((it) => unknown.test(it) && !it.startsWith(':is('));
  expect(selectors.length).toBeGreaterThan(0);
  // Strip parentheses first, because commas inside them do not separate
  // selectors.
  let plain = selectors.join('\n');
  while (/\([^()]*\)/.test(plain)) plain = plain.replace(/\([^()]*\)/g, '');
  expect(plain).not.toContain(',');
  // The minifier must keep light-dark(). Rewriting it would need extra CSS for
  // the dark theme.
  expect(styles).toContain('light-dark(');
});

test('pages of a course without an address name no card', ({ site }) => {
  test.skip(process.env['COURSE_URL'] !== undefined, 'it has an address');
  expect(cardFaults(site, undefined)).toEqual([]);
});
