// Layout, console and accessibility checks that every page must pass. Each page
// is opened once for all of them.
import type { Page } from '@playwright/test';
import { violationsOf } from './axe.ts';
import { watch } from './course.ts';
import type { Watched } from './course.ts';
import { expect, isLong } from './setup.ts';
import { widgetsReady } from './waiting.ts';

const SHIFT_MAX = 0.02;
const WIDTHS = [320, 390, 768, 1024, 1100, 1280, 1440, 1920];

/** Records layout shifts from the first paint on. Returns a function that reads
 *  their total. */
export async function countShifts(page: Page): Promise<() => Promise<number>> {
  await page.addInitScript(() => {
    const shifts: number[] = [];
    Object.assign(window, { shifts });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        shifts.push((entry as unknown as { value: number }).value);
      }
    }).observe({ type: 'layout-shift', buffered: true });
  });
  return () => page.evaluate(() => (
    (window as unknown as { shifts: number[] }).shifts
      .reduce((total, shift) => total + shift, 0)));
}

/** Waits for two animation frames, so that pending changes are painted and
 *  observed. */
export async function painted(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => {
    requestAnimationFrame(() => requestAnimationFrame(done));
  }));
}

/** Opens a page with delayed fonts, and checks that the layout does not shift
 *  when they arrive. */
export async function openSlowly(page: Page, path: string): Promise<Watched> {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  let release = (): void => {};
  const released = new Promise<void>((done) => { release = done; });
  await page.route('**/*.woff2', async (route) => {
    await released;
    await route.continue();
  });
  const shifted = await countShifts(page);
  const watched = watch(page);
  await page.goto(path, { waitUntil: 'domcontentloaded' });
  await painted(page);
  expect(await page.evaluate(() => document.fonts.status)).toBe('loading');
  release();
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await painted(page);
  expect.soft(await shifted(), 'what shifts').toBeLessThan(SHIFT_MAX);
  await widgetsReady(page);
  return watched;
}

export function expectSilence({ messages, foreign, missing }: Watched): void {
  expect.soft(messages, 'what it says').toEqual([]);
  expect.soft(foreign, 'whom else it asks').toEqual([]);
  expect.soft(missing, 'what is not there').toEqual([]);
}

/** Lists the elements that overflow the window or their container without a
 *  visible scroll hint. */
function notFitting(): string[] {
  const isCut = (it: Element): boolean => {
    if (it.clientWidth <= 1 || it.scrollWidth <= it.clientWidth + 1) {
      return false;
    }
    const { overflowX, backgroundImage } = getComputedStyle(it);
    return overflowX !== 'visible' && !backgroundImage.includes('gradient');
  };
  const sideways = document.documentElement.scrollWidth - window.innerWidth;
  const cut = [...document.querySelectorAll('main, main *')].filter(isCut)
    // Skip text that is hidden on purpose, such as a step's label for screen
    // readers.
    .filter((it) => !it.matches('.hidden, .step-state, select, input'))
    .map((it) => `${it.tagName} ${it.className}`);
  return sideways > 0 ? [`the page: ${sideways} px`, ...cut] : cut;
}

/** Lists text that extends past the window's right edge, even if the page clips
 *  it. */
function wordsCutOff(): string[] {
  const scrolls = (element: Element): boolean => (
    element.closest('pre, .pictures, .timeline, .yaml, .hidden, .scrubber,'
      + ' thead') !== null);
  return [...document.querySelectorAll('article :is(td, th, p, b)')]
    .filter((element) => !scrolls(element)
      && element.getClientRects().length > 0
      && element.getBoundingClientRect().right > window.innerWidth + 1)
    .map((element) => element.textContent?.slice(0, 60) ?? '');
}

/** Checks that nothing overflows at any of the tested window widths. */
export async function expectFits(page: Page): Promise<void> {
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 844 });
    expect.soft(await page.evaluate(notFitting), `${width} px`).toEqual([]);
    expect.soft(await page.evaluate(wordsCutOff), `${width} px`).toEqual([]);
  }
}

/** Combinations of theme and window width. `npm run test:long` runs axe on all
 *  of them. Other runs use one per page, in rotation. */
const LOOKS = [
  ['dark', 390], ['light', 1440], ['dark', 1440], ['light', 390],
] as const;

/** Checks that axe reports no violations in this theme and at this width. */
export async function expectNoViolation(
  page: Page, colorScheme: 'light' | 'dark', width = 1440,
): Promise<void> {
  // Disable motion: a color in mid-transition has too little contrast, and a
  // table that scrolls during playback can hide half a row.
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  await page.setViewportSize({ width, height: 844 });
  // Scroll to the top, because axe reports a button that the header partly
  // covers as too small.
  await page.evaluate(() => scrollTo(0, 0));
  expect.soft(await violationsOf(page), `${colorScheme}, ${width} px`)
    .toEqual([]);
}

/** Checks that axe reports no violations, in light and dark themes and in wide
 *  and narrow windows. */
export async function expectAccessible(
  page: Page, index: number,
): Promise<void> {
  const looks = isLong ? LOOKS : [LOOKS[index % LOOKS.length]!];
  for (const [scheme, width] of looks) {
    await expectNoViolation(page, scheme, width);
  }
}
