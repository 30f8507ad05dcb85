// Tests the lesson widget that compares two scheduling strategies by running
// the same day of Pod arrivals in two clusters. One slider sets the time of day
// in both, and each hour has a caption.
import { expect, long, test } from './setup.ts';
import { open, stopClock } from './waiting.ts';

test('one handle moves both clusters, and says what an hour has brought',
  async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, 'course/figures/');
    const question = page.locator('cw-predict').last();
    const day = page.locator('cw-same-day');
    await expect(day).toBeHidden();
    await question.getByRole('radio').last().check();
    await question.getByRole('button', { name: 'Run it and see' }).click();
    await expect(day).toBeVisible();
    const time = day.getByRole('slider', { name: 'Time of day' });
    await expect(time).toHaveAttribute('aria-valuetext', '06:00');
    await time.press('End');
    await time.press('ArrowLeft');
    await time.press('ArrowLeft');
    await expect(time).toHaveAttribute('aria-valuetext', '20:00');
    await expect(day.getByRole('status')).toHaveText(
      /^20:00\. report comes, .* Spread out: no machine has room\./);
    const sides = day.locator('.side');
    await expect(sides.first().locator('svg')).toContainText('waits');
    await expect(sides.last().locator('svg')).not.toContainText('waits');
    await day.getByRole('button', { name: 'Hour forward' }).click();
    await expect(day.locator('.clock')).toHaveText('21:00');
  });

long('it plays by itself and can be paused', async ({ page }) => {
  await stopClock(page);
  await open(page, 'course/figures/');
  const question = page.locator('cw-predict').last();
  await question.getByRole('radio').last().check();
  await question.getByRole('button', { name: 'Run it and see' }).click();
  const day = page.locator('cw-same-day');
  await page.clock.runFor(2_000);
  await expect(day.locator('.clock')).toHaveText('07:00');
  await day.getByRole('button', { name: 'Pause' }).click();
  await expect(day.getByRole('button', { name: 'Play' })).toBeVisible();
});
