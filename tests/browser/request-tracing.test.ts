// Tests finding a lost request and tracing its path, in a lesson and on
// /cluster/.
import { violationsOf } from './axe.ts';
import { expect, long, test } from './setup.ts';
import { open } from './waiting.ts';

test('a lesson leads from its strip to a dead machine, by keys', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'course/traffic/');
  const box = page.locator('cw-predict').first();
  await box.getByRole('radio').first().check();
  await box.getByRole('button').click();
  const player = page.locator('cw-player').first();
  await player.getByRole('slider', { name: 'Time' }).press('End');
  await expect(player.locator('.tally')).toHaveText(/: [1-9]\d of \d+ lost/);
  const why = player.getByRole('button', { name: 'Why was a request lost?' });
  await why.press('Enter');
  const way = player.getByRole('group', { name: 'One request' });
  await expect(way.locator('.fatal')).toContainText('node-2 crashed at 0ms');
  const last = Number(/number (\d+)/.exec(await way.innerText())![1]);
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(way).toContainText(`It is number ${last - 1} of`);
  expect(await violationsOf(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(way).toBeHidden();
  await expect(why).toBeFocused();
});

long('a cross in the strip says why two of three are answered', async ({
  page,
}) => {
  await page.goto('cluster/');
  await page.getByRole('link', { name: /two of three requests/ }).click();
  await expect(page.locator('.tally')).toHaveText('passengers: 15 of 44 lost');
  await page.locator('.strips > svg').click({ position: { x: 1, y: 30 } });
  const way = page.getByRole('group', { name: 'One request' });
  await expect(way).toContainText('number 1 of 15 lost; all of them');
  await expect(way.locator('.fatal')).toContainText(/mailer .* refuses/);
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(way).toBeHidden();
});
