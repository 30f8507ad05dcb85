// Tests the exercise page in narrow windows, and in very short ones, such as at
// 400% zoom. Checks for all pages are in pages.test.ts and lessons.test.ts.
import { openExercise, openWorkbench } from './course.ts';
import { expect, long } from './setup.ts';

long('an exercise opens on its task, in each window', async ({ page }) => {
  for (const width of [390, 768, 1100, 1440]) {
    await page.setViewportSize({ width, height: 844 });
    await openWorkbench(page);
    await expect(page.locator('.task h1'), `${width} px`).toBeInViewport();
  }
});

long('between phone and desk the code stays beside task and result', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1100, height: 768 });
  await openWorkbench(page);
  const code = page.getByRole('textbox', { name: /your code/ });
  await expect(code).toBeVisible();
  await page.getByRole('button', { name: 'Result', exact: true }).click();
  await expect(page.locator('.result')).toBeVisible();
  await expect(page.locator('.task')).toBeHidden();
  await expect(code).toBeVisible();
});

long('at 400 % zoom the page scrolls, and many lines are seen', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await openExercise(page, 'node-heartbeat');
  await page.getByRole('button', { name: 'Code', exact: true }).click();
  const line = page.locator('.cm-line').nth(10);
  await line.scrollIntoViewIfNeeded();
  // Count visual rows, because long lines wrap.
  const rows = await page.locator('.cm-line').evaluateAll((lines) => (
    lines.reduce((sum, it) => {
      const { top, bottom } = it.getBoundingClientRect();
      const seen = Math.min(bottom, innerHeight - 60) - Math.max(top, 0);
      const height = Number.parseFloat(getComputedStyle(it).lineHeight);
      return sum + Math.max(0, Math.floor(seen / height));
    }, 0)));
  expect(rows).toBeGreaterThan(5);
});

long('a phone page ends where the workbench does', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openWorkbench(page);
  for (const name of ['Task', 'Code', 'Result']) {
    await page.getByRole('button', { name, exact: true }).click();
    const beyond = await page.evaluate(() => (
      document.documentElement.scrollHeight - innerHeight));
    expect(beyond, name).toBeLessThanOrEqual(0);
  }
});
