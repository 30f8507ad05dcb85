// Test runner jobs that build a course and test it in a browser. A small
// fixture course is used to test the site's pages and widgets, and the real
// course is used to test the lessons.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBrowser } from '../browser.mjs';
import { isBuilt, recordBuild, sourcesDigest } from '../build-record.mjs';
import { ensureOtherBrowsers } from '../firefox-and-webkit.mjs';
import { ROOT } from '../say.mjs';
import { execute, LONG_TIER, reportPath } from './context.ts';
import type { Context } from './context.ts';
import type { Lesson } from './course.ts';
import { Keyed, UNCHANGED } from './keys.ts';
import {
  browserResult, commandResult, failedBy, merge, NOTHING,
} from './results.ts';
import type { BrowserTest, Result } from './results.ts';
import type { Job } from './scheduler.ts';
import type { Selection } from './selection.ts';
import { commandJob } from './static-jobs.ts';

const WORKERS_MAX = 4;

/** Finds or installs Chromium. For `npm run test:long`, does the same for
 *  Firefox and WebKit. */
async function setUpBrowsers({ isLong }: Context): Promise<Result> {
  const { path, sentence } = await ensureBrowser();
  if (path === undefined) return failedBy({ error: sentence });
  process.env['PLAYWRIGHT_CHROMIUM'] = path;
  const missing = isLong ? await ensureOtherBrowsers() : [];
  return merge(missing.map(({ sentence: reason, isFault }) => (isFault
    ? failedBy({ error: reason })
    : { ...NOTHING, skips: [{ name: 'tests in that browser', reason }] })));
}

/** Builds the course unless dist/ is up to date. `npm start` keeps the same
 *  record of the last build, so neither repeats the other's work. */
async function buildCourse(
  context: Context, signal: AbortSignal,
): Promise<Result> {
  const sources = sourcesDigest(ROOT);
  if (context.usesCache && isBuilt(ROOT, sources)) {
    const skip = { name: 'build the course', reason: UNCHANGED };
    return { ...NOTHING, skipped: 1, skips: [skip] };
  }
  // Clear Astro's cache, or it would reuse lessons from an earlier build.
  rmSync(join(ROOT, 'node_modules/.astro'), { recursive: true, force: true });
  const exit = await execute(context, ['astro', 'build'], signal);
  if (exit.code === 0) recordBuild(ROOT, sources);
  return commandResult(exit);
}

async function playwright(
  context: Context,
  project: string,
  { files = [], env = {} }: {
    readonly files?: readonly string[];
    readonly env?: Readonly<Record<string, string>>;
  },
  signal: AbortSignal,
): Promise<ReturnType<typeof browserResult>> {
  const report = reportPath(context);
  // Use at most half the cores, because other jobs run at the same time and
  // each browser has several processes.
  const workers = Math.min(Math.ceil(context.cores / 2), WORKERS_MAX);
  const exit = await execute(context, [
    'playwright', 'test', ...files, `--project=${project}`,
    `--workers=${workers}`, `--output=${join('test-results', project)}`,
    '--reporter=dot,json', '--pass-with-no-tests',
    ...context.bail ? ['--max-failures=1'] : [],
  ], signal, { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: report });
  return browserResult(exit, report);
}

async function testFixture(
  context: Context, files: readonly string[], signal: AbortSignal,
): Promise<Result> {
  const result = await playwright(context, 'fixture', { files }, signal);
  const { skipped, failed } = result;
  // After a failure, Playwright also counts tests that never started as
  // skipped, so the count does not tell how many were left to the long run.
  if (context.isLong || skipped === 0 || failed > 0) return result;
  const skip = { name: `${skipped} browser tests`, reason: LONG_TIER };
  return { ...result, skips: [skip] };
}

/** A lesson has passed if it has tests, and all of them ran and passed. */
export function hasLessonPassed(
  slug: string, tests: readonly BrowserTest[],
): boolean {
  const own = tests.filter(({ file, name }) =>
    file.endsWith('lessons.test.ts') && name.startsWith(`${slug} `));
  return own.length > 0 && own.every(({ status }) => status === 'passed');
}

async function testLessons(
  context: Context, lessons: readonly Lesson[], signal: AbortSignal,
): Promise<Result> {
  const all = lessons.map(({ slug, path, inputs }) =>
    ({ slug, check: new Keyed(path, inputs) }));
  const due = all.filter(({ check }) => context.keys[check.name] !== check.key);
  const env = { CLUSTERWRIGHT_LESSONS: due.map(({ slug }) => slug).join() };
  const result = await playwright(context, 'course', { env }, signal);
  return {
    ...result,
    skips: all.filter((lesson) => !due.includes(lesson)).map(({ slug }) =>
      ({ name: slug, reason: `lessons in the browser, ${UNCHANGED}` })),
    keys: Object.fromEntries(due.map(({ slug, check }) =>
      [check.name, check.keyAfter(hasLessonPassed(slug, result.tests))])),
  };
}

/** Returns the browser jobs. The `siteTypes` jobs must finish before the course
 *  is built, because both write to .astro/. */
export function browserJobs(
  context: Context, selection: Selection, siteTypes: readonly Job[],
): { readonly fixture: readonly Job[]; readonly course: readonly Job[] } {
  const { browserTests: files, buildsCourse, lessons } = selection;
  const browsers: Job = {
    phase: 'browser', title: 'find a browser',
    run: () => setUpBrowsers(context),
  };
  const fixture = commandJob(context, 'build', 'build the fixture course',
    ['node', 'tests/browser/build-fixture.ts']);
  const course: Job = {
    phase: 'build', title: 'build the course', needs: siteTypes,
    run: (signal) => buildCourse(context, signal),
  };
  const fixtureTests: Job = {
    phase: 'browser', title: 'browser tests', needs: [browsers, fixture],
    run: (signal) => testFixture(context, files, signal),
  };
  const courseTests: Job = {
    phase: 'browser', title: 'browser tests of the real course',
    needs: [browsers, course],
    run: (signal) => testLessons(context, lessons, signal),
  };
  const courseJobs = buildsCourse ? [course, courseTests] : [];
  return files.length > 0
    ? { fixture: [browsers, fixture, fixtureTests], course: courseJobs }
    : { fixture: buildsCourse ? [browsers] : [], course: courseJobs };
}
