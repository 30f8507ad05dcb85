// Browser tests, in Chromium. The project "fixture" runs against the fixture
// course (node tests/browser/build-fixture.ts), and "course" against dist/.
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { BROWSER_ARGS, browserPath } from './scripts/browser.mjs';
import { COURSE_BUILD, FIXTURE_BUILD } from './tests/browser/build-paths.ts';

const WORKERS_MAX = 2;
/** Timeouts only end a hang. A passing test never waits for one. */
const STEP_MS = 60_000;
const TEST_MS = 600_000;

const REAL_COURSE_ONLY = ['lessons.test.ts', 'share-cards.test.ts'];
/** These files assume nothing about the lessons, so they run on both builds. */
const ANY_COURSE = [
  'bundle.test.ts', 'pages.test.ts', 'search-ranking.test.ts',
];

export default defineConfig<object, { site: string }>({
  testDir: './tests/browser',
  outputDir: './test-results',
  // Node strips types by itself, much faster than Playwright's Babel does.
  build: { external: ['**/{cli,engine,grader,site}/**'] },
  forbidOnly: Boolean(process.env['CI']),
  fullyParallel: true,
  workers: Math.min(WORKERS_MAX, availableParallelism()),
  reporter: 'list',
  timeout: TEST_MS,
  expect: { timeout: STEP_MS },
  projects: [{
    name: 'fixture',
    testMatch: '*.test.ts',
    testIgnore: REAL_COURSE_ONLY,
    use: { site: FIXTURE_BUILD },
  }, {
    name: 'course',
    testMatch: [...REAL_COURSE_ONLY, ...ANY_COURSE],
    use: { site: COURSE_BUILD },
  }],
  use: {
    actionTimeout: STEP_MS,
    navigationTimeout: STEP_MS,
    // Tracing doubles a test's time. Pass `--trace on` to debug a failure.
    trace: 'off',
    screenshot: 'only-on-failure',
    // A service worker downloads the whole course, so tests have to opt in.
    serviceWorkers: 'block',
    launchOptions: {
      ...(browserPath() ? { executablePath: browserPath() } : {}),
      args: BROWSER_ARGS,
    },
  },
});
