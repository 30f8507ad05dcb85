// Functions with which browser tests wait for the page. A widget sets
// `data-ready` on itself once it responds to input. Tests wait for that
// attribute, never for a fixed time.
import { expect } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

/** Waits until every custom element on the page is ready. Skips hidden ones,
 *  such as the exercise page's replay player, which stays empty until there is
 *  a run to show. */
export async function widgetsReady(page: Page): Promise<void> {
  await page.waitForLoadState();
  await expect.poll(() => page.evaluate(() => (
    [...document.querySelectorAll('main :not([data-ready], [hidden])')]
      .map(({ localName }) => localName).filter((tag) => tag.startsWith('cw-'))
  )), { message: 'widgets without data-ready', intervals: [50] }).toEqual([]);
}

export async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await widgetsReady(page);
}

/** Presses a key, then waits for the glossary tooltips and the lesson's read
 *  marker, which load only after the reader's first input. */
export async function firstTouch(page: Page): Promise<void> {
  await page.keyboard.press('Shift');
  await expect(page.locator(':is(.term, .read-mark):not([data-ready])'))
    .toHaveCount(0);
}

/** Freezes the page's clock, so that timers fire only during
 *  `page.clock.runFor`. */
export async function stopClock(page: Page): Promise<void> {
  const DAY_MS = 86_400_000;
  await page.clock.install({ time: 0 });
  // Pause at a time far ahead, because the clock is already running and cannot
  // be paused at a time that has passed.
  await page.clock.pauseAt(DAY_MS);
}

/** Records an element's text, or another property, at every change from now on.
 *  Use it for a short-lived state that polling could miss. */
export async function recordStates(
  element: Locator, property = 'textContent',
): Promise<() => Promise<string>> {
  const states = await element.evaluateHandle((target, name) => {
    const seen = new Set<string>();
    new MutationObserver(() => {
      seen.add(String(Reflect.get(target, name)).replace(/\s+/g, ' '));
    }).observe(target, {
      attributes: true, characterData: true, childList: true, subtree: true,
    });
    return seen;
  }, property);
  return () => states.evaluate((seen) => [...seen].join('\n'));
}
