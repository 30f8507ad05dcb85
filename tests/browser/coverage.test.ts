// Follows the coverage page's links into the lessons, without scripts.
import { expect, test } from './setup.ts';

test.use({ javaScriptEnabled: false });

test('a term and a correction lead to their passages', async ({ page }) => {
  await page.goto('glossary/');
  await page.getByRole('link', { name: 'what the course covers' }).click();
  await page.getByRole('link', { name: 'toleration', exact: true }).click();
  await expect(page).toHaveURL(/\/course\/traffic\/#/);
  await expect(page.locator(':target')).toHaveText('Replacing the Pod');
  await page.goBack();
  await page.getByRole('link', { name: /corrections? ?: Nodes that/ }).click();
  const correction = page.locator(':target article')
    .filter({ hasText: 'grace period is 40 seconds' });
  await expect(correction).toContainText('In Kubernetes 1.36 It is 50 s');
  await correction.getByRole('link', { name: 'When a node crashes' }).click();
  await expect(page.locator(':target')).toHaveText('Detecting the crash');
});

test('a term that only this course has is listed with its lesson', async (
  { page },
) => {
  await page.goto('coverage/');
  await expect(page.locator('.further').filter({ hasText: 'revision' })
    .getByRole('link')).toHaveText('Reading and writing objects');
});
