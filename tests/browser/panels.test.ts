// Operates the etcd and API request panels by keyboard, and checks that they
// load lazily and keep their height.
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './setup.ts';
import { open } from './waiting.ts';

/** Opens a lesson on a phone, and answers the question above its panel. */
async function openPanel(page: Page, kind: string): Promise<Locator> {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(request.url()));
  const isLoaded = (): boolean =>
    scripts.some((url) => /\/interaction\./.test(url));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'course/panels/');
  expect(isLoaded()).toBe(false);
  const question = page.locator(`cw-predict:has(+ [data-kind=${kind}])`);
  await question.getByRole('radio').last().check();
  await question.getByRole('button', { name: 'Run it and see' }).click();
  await expect.poll(isLoaded).toBe(true);
  return page.locator(`cw-panel[data-kind=${kind}]`);
}

async function heightOf(panel: Locator): Promise<number> {
  return Math.round((await panel.boundingBox())!.height);
}

test('a key\'s past can be read until it is compacted', async ({ page }) => {
  const panel = await openPanel(page, 'store');
  const says = panel.getByRole('status');
  await expect(says).toContainText('At revision 41, timetable says 14:00.');
  const height = await heightOf(panel);
  const handle = panel.getByRole('slider', { name: 'Revision' });
  for (let at = 41; at < 47; at += 1) await handle.press('ArrowRight');
  await expect(panel.locator('dd')).toHaveText(['41', '47', '3']);
  await panel.getByRole('button', { name: 'Compact up to 47' }).press('Enter');
  await expect(says).toContainText('5 old values are gone');
  expect(await heightOf(panel)).toBe(height);
  await panel.getByRole('radio', { name: /timetable/ }).press('ArrowUp');
  await expect(panel.locator('dd')).toHaveText(['43', '43', '1']);
  await handle.press('ArrowLeft');
  await expect(panel.locator('.refusal')).toHaveText(
    'Error: etcdserver: mvcc: required revision has been compacted');
  expect(await heightOf(panel)).toBe(height);
  await panel.getByRole('button', { name: 'Start again' }).press('Enter');
  await handle.press('Home');
  await expect(says).toContainText('At revision 40 there is no fares.');
});

test('a request stops at its guard, or is stored with more than was sent',
  async ({ page }) => {
    const panel = await openPanel(page, 'door');
    const refuser = panel.locator('.refuses b');
    await expect(refuser).toHaveText('authorization');
    await expect(panel.locator('.refusal')).toContainText('system:anonymous');
    const height = await heightOf(panel);
    const send = panel.getByRole('button', { name: 'Send it' });
    await panel.getByRole('radio', { name: /editor/ }).press('Space');
    await expect(refuser).toHaveCount(0);
    await send.press('Enter');
    await expect(panel.getByRole('status')).toContainText('201 Created.');
    await expect(panel.locator('.added', { hasText: 'tolerations:' }))
      .toContainText('admission');
    expect(await heightOf(panel)).toBe(height);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await panel.getByRole('radio', { name: /1 CPU/ }).press('ArrowRight');
    await send.press('Enter');
    await expect(refuser).toHaveText('validating admission');
    await expect(panel.locator('.refusal')).toContainText('exceeded quota');
    expect(await heightOf(panel)).toBe(height);
  });
