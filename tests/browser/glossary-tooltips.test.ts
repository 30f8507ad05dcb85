// Tests glossary tooltips with mouse, keyboard and touch, and without
// JavaScript.
import type { Page } from '@playwright/test';
import { openWorkbench, withoutReflection } from './course.ts';
import { expect, long, test } from './setup.ts';
import { firstTouch } from './waiting.ts';

const LESSON = 'course/player/';

function openCards(page: Page) {
  return page.locator('.term-card:visible');
}

long('a card opens on hover, stays under the mouse, and closes', async ({
  page,
}) => {
  await page.goto(LESSON);
  await page.locator('.term > a').first().hover();
  await expect(openCards(page)).toHaveCount(1);
  await openCards(page).hover();
  await expect(openCards(page)).toHaveCount(1);
  await page.locator('h1').hover();
  await expect(openCards(page)).toHaveCount(0);
});

test('a card opens on focus; its link is a stop only after Enter', async ({
  page,
}) => {
  await withoutReflection(page);
  await page.goto(LESSON);
  const word = page.locator('.term > a').first();
  await firstTouch(page);
  await word.focus();
  await expect(openCards(page)).toHaveCount(1);
  await expect(word).toHaveAccessibleDescription(/\.$/);
  await expect(word).toHaveAttribute('aria-expanded', 'true');
  await page.keyboard.press('Escape');
  await expect(openCards(page)).toHaveCount(0);
  await expect(word).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(openCards(page)).toHaveCount(1);
  await page.keyboard.press('Tab');
  await expect(word).not.toBeFocused();
  await expect(page.locator('.term-card a:focus')).toHaveCount(0);
  await page.keyboard.press('Shift+Tab');
  await expect(word).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(openCards(page).getByRole('link')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(openCards(page)).toHaveCount(0);
  await expect(word).toBeFocused();
});

test('a clicked card stays, and leads to the glossary', async ({ page }) => {
  await page.goto(LESSON);
  await page.locator('.term > a').first().hover();
  await expect(openCards(page)).toHaveCount(1);
  await page.locator('.term > a').first().click();
  await page.locator('h1').hover();
  await expect(openCards(page)).toHaveCount(1);
  await openCards(page).getByRole('link', { name: 'In the glossary' }).click();
  await expect(page).toHaveURL(/\/glossary\/#[a-z-]+$/);
  await expect(page.locator('.glossary :target')).toBeInViewport();
});

long('a tap opens a card inside a phone\'s window', async ({ browser }) => {
  const context = await browser.newContext({
    hasTouch: true, viewport: { width: 390, height: 844 },
  });
  const page = await context.newPage();
  await openWorkbench(page);
  await page.locator('[data-panel=task]').first().tap();
  await expect(page.locator('.task .term').first())
    .toHaveAttribute('data-ready');
  await page.locator('.task .term > a').first().tap();
  const box = (await openCards(page).boundingBox())!;
  expect(box.x).toBeGreaterThanOrEqual(0);
  expect(box.x + box.width).toBeLessThanOrEqual(390);
  await context.close();
});

long('without scripts a term is a link to the glossary', async ({
  browser, baseURL,
}) => {
  const context = await browser.newContext({
    javaScriptEnabled: false, baseURL: baseURL!,
  });
  const page = await context.newPage();
  await page.goto(LESSON);
  await expect(openCards(page)).toHaveCount(0);
  await page.locator('.term > a').first().click();
  await expect(page.locator('.glossary :target')).toBeVisible();
  await context.close();
});
