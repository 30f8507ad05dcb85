// The page and the runner give the same verdict, byte for byte.
import type { Page } from '@playwright/test';
import { importForms } from '../harness/import-forms.ts';
import { judgedInNode } from './expected-verdicts.ts';
import type { Submitted } from './expected-verdicts.ts';
import { expect, long, test } from './setup.ts';

/** What the page for test runners offers. */
interface GraderPage {
  judgeSubmission(submitted: Submitted): Promise<string>;
}

function judgedInPage(page: Page, submitted: Submitted): Promise<string> {
  return page.evaluate((given) => (
    (globalThis as unknown as GraderPage).judgeSubmission(given)
  ), submitted);
}

interface Case {
  readonly exercise: string;
  /** By default all: solution, starter and near-misses. */
  readonly names: readonly string[];
}

/** With stages before them: each verdict is some hundred runs. */
const CASES: readonly Case[] = [
  { exercise: 'first-loop', names: [] },
  { exercise: 'scheduler-filter', names: ['solution', 'compares-text'] },
  { exercise: 'node-heartbeat', names: [] },
  { exercise: 'node-taint', names: ['solution', 'one-limiter'] },
  { exercise: 'node-evict', names: ['never-cancels'] },
];

test.describe.configure({ timeout: 3_600_000 });

for (const { exercise, names } of CASES) {
  long(`${exercise}: equal bytes in Node and in Chromium`, async ({
    page,
  }) => {
    const { file, verdicts } = judgedInNode(exercise, names);
    await page.goto('grader/');
    for (const [name, { text, verdict }] of Object.entries(verdicts)) {
      const inPage = await judgedInPage(page, { exercise, file, text });
      expect(inPage, name).toBe(verdict);
    }
  });
}

test('a wrong answer gets the same bytes in Node and in Chromium', async ({
  page,
}) => {
  const [exercise, name] = ['first-loop', 'takes-leaving-for-gone'];
  const { file, verdicts } = judgedInNode(exercise, [name]);
  const { text, verdict } = verdicts[name];
  await page.goto('grader/');
  expect(await judgedInPage(page, { exercise, file, text })).toBe(verdict);
});

long('equal bytes, however the imports are written', async ({ page }) => {
  const exercise = 'first-loop';
  const { file, verdicts } = judgedInNode(exercise, ['solution']);
  const { text: solution, verdict } = verdicts['solution']!;
  await page.goto('grader/');
  for (const [form, text] of importForms(solution)) {
    const inPage = await judgedInPage(page, { exercise, file, text });
    expect(inPage, form).toBe(verdict);
  }
});

test('a file that does not compile has its verdict in the page', async ({
  page,
}) => {
  await page.goto('grader/');
  const text = await judgedInPage(page, {
    exercise: 'first-loop', file: 'keep-one.ts', text: '\nconst a = (;\n',
  });
  const { status, points, error } = JSON.parse(text) as {
    status: string; points: number; error: { kind: string; where: string };
  };
  expect({ status, points, kind: error.kind, where: error.where }).toEqual({
    status: 'error', points: 0, kind: 'compile', where: 'keep-one.ts:2',
  });
});
