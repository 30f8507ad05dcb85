// Browser tests import this file instead of @playwright/test. Each Playwright
// worker serves its project's built course on a free port. Tests declared with
// `test` always run, and those declared with `long` run only when
// CLUSTERWRIGHT_LONG=1.
import { existsSync } from 'node:fs';
import { test as base } from '@playwright/test';
import { serve } from '../../scripts/serve.mjs';
import { COURSE_BUILD } from './build-paths.ts';

export { expect } from '@playwright/test';

export const isLong = process.env['CLUSTERWRIGHT_LONG'] === '1';

/** The timeout for steps that take many seconds even on an idle machine, such
 *  as grading or loading TypeScript. */
export const SLOW = { timeout: 300_000 };

export const test = base.extend<object, { site: string; siteUrl: string }>({
  site: ['', { option: true, scope: 'worker' }],
  siteUrl: [async ({ site }, use) => {
    if (!existsSync(site)) {
      throw new Error(`${site} is missing. Run ${site === COURSE_BUILD
        ? 'npm run build' : 'node tests/browser/build-fixture.ts'} first.`);
    }
    const { server, url } = await serve({ folder: site, port: 0 });
    await use(url);
    server.close();
    server.closeAllConnections();
  }, { scope: 'worker' }],
  baseURL: ({ siteUrl }, use) => use(siteUrl),
});

export const long = isLong ? test : test.skip;

/** Makes the calling test file skip the real course, except in `npm run
 *  test:long`. The file always runs on the fixture course. */
export function realCourseIsLong(): void {
  test.skip(({ site }) => site === COURSE_BUILD && !isLong, 'long tier');
}
