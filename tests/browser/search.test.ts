// Tests the search dialog: lazy loading, shortcuts and keyboard-only use.
import { openWorkbench, search, watch } from './course.ts';
import { expect, long, test } from './setup.ts';
import { open } from './waiting.ts';

test('nothing of it is loaded before it is opened', async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await open(page, 'course/');
  const before = asked.length;
  expect(asked.filter((url) => url.includes('search'))).toEqual([]);
  await page.getByRole('button', { name: 'Search' }).click();
  await expect(page.getByRole('searchbox')).toBeFocused();
  await expect.poll(() => asked.slice(before).map((url) => new URL(url)
    .pathname.split('/').at(-1))).toContain('search.json');
});

test('it is used by keyboard alone, and says when nothing is found', async ({
  page,
}) => {
  const watched = watch(page);
  await page.goto('./');
  await search(page, 'xylophone');
  await expect(page.locator('.search [role=status]'))
    .toHaveText('Nothing found for “xylophone”.');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('toleration');
  await expect(page.locator('.search li').first()).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await expect(page.locator('.search li a').nth(1)).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/glossary\/#toleration$/);
  expect(watched.messages).toEqual([]);
});

long('the key "/" can be typed', async ({ page }) => {
  await openWorkbench(page);
  await page.getByRole('textbox', { name: /your code/ }).click();
  await page.keyboard.press('/');
  await expect(page.getByRole('searchbox')).toHaveCount(0);
});
