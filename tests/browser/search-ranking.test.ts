// Checks which search result is ranked first for typical queries.
import { search } from './course.ts';
import { expect, realCourseIsLong, test } from './setup.ts';

realCourseIsLong();

const FIRST: readonly (readonly [words: string, path: RegExp])[] = [
  ['kube-scheduler', /glossary\/#scheduler$/],
  ['tolerations', /glossary\/#toleration$/],
  ['first loop', /exercises\/first-loop\/$/],
  ['first-loop', /exercises\/first-loop\/$/],
  ['what the course covers', /coverage\/$/],
  ['evicton', /glossary\/#eviction$/],
  ['pod', /glossary\/#pod$/],
  ['what is a pod', /glossary\/#pod$/],
  ['what does tolerates do', /reference\/[a-z-]+\/#tolerates$/],
];

test('the right page comes first', async ({ page }) => {
  await page.goto('course/');
  const lesson = page.locator('.step a').first();
  const href = (await lesson.getAttribute('href'))!;
  await page.goto(href);
  const title = await page.locator('h1').innerText();
  for (const [words, path] of [...FIRST, [title, href] as const]) {
    await search(page, words);
    await expect(page.locator('.search li a').first(), words)
      .toHaveAttribute('href', path);
    await expect(page.locator('.search mark').first(), words).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
});
