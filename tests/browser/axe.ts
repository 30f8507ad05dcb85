// Runs the axe accessibility checker on a page.
import type { Page } from '@playwright/test';
import axe from 'axe-core';
import type { RunOptions } from 'axe-core';
import { isLong } from './setup.ts';

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Rules that WCAG does not require, but that make a page easier to navigate:
 *  meaningful headings and distinct landmarks. */
const BEST_PRACTICES = [
  'empty-heading', 'heading-order', 'landmark-unique', 'page-has-heading-one',
];

const CONTRAST = 'color-contrast';
/** Of the elements that have the same colors and font, at most this many are
 *  checked for contrast. */
const ALIKE_MAX = 2;

/** Marks a sample of text elements for the contrast check. Checking all of them
 *  would be too slow on a page with a thousand, because axe searches for
 *  overlapping elements for each one. */
async function markTexts(page: Page): Promise<void> {
  await page.evaluate((most) => {
    const seen = new Map<string, number>();
    const groundOf = (it: Element | null): string => {
      if (it === null) return '';
      const { backgroundColor, opacity } = getComputedStyle(it);
      const own = `${backgroundColor} ${opacity}`;
      return own.startsWith('rgb(') ? own : own + groundOf(it.parentElement);
    };
    for (const it of document.querySelectorAll('body *')) {
      const hasText = [...it.childNodes].some((node) => (
        node.nodeType === Node.TEXT_NODE && node.textContent?.trim()));
      if (!hasText || it.getClientRects().length === 0) continue;
      const { color, fontSize, fontWeight } = getComputedStyle(it);
      const kind = [color, fontSize, fontWeight, groundOf(it)].join();
      const count = (seen.get(kind) ?? 0) + 1;
      seen.set(kind, count);
      it.toggleAttribute('data-look', count <= most);
    }
  }, ALIKE_MAX);
}

/** Removes gradients, because axe cannot determine the contrast of text on a
 *  gradient. */
async function leaveOutShades(page: Page): Promise<void> {
  await page.evaluate(() => {
    const plain = new CSSStyleSheet();
    plain.replaceSync('* { background-image: none !important; }');
    document.adoptedStyleSheets.push(plain);
  });
}

async function bringShadesBack(page: Page): Promise<void> {
  await page.evaluate(() => {
    document.adoptedStyleSheets.pop();
  });
}

/** Runs axe on the elements that match `within`. To save time, loads axe once
 *  per page and requests details only for violations. Frames are skipped,
 *  because the site's only frames are hidden sandboxes. */
async function run(
  page: Page, within: string, options: RunOptions,
): Promise<string[]> {
  if (await page.evaluate(() => !('axe' in window))) {
    await page.evaluate(axe.source);
  }
  return page.evaluate(async ([selector, given]) => {
    const inPage = (window as unknown as { axe: typeof axe }).axe;
    const { violations } = await inPage.run(selector, {
      ...given, iframes: false, resultTypes: ['violations'],
    });
    return violations.flatMap(({ id, nodes }) => (
      nodes.map(({ target, failureSummary }) => (
        `${id}: ${target.join(' ')}: ${failureSummary}`
      ))
    ));
  }, [within, options] as const);
}

/** Returns one 'rule: element: how to fix' line for each element that violates
 *  a rule. */
export async function violationsOf(page: Page): Promise<string[]> {
  await leaveOutShades(page);
  const rules = Object.fromEntries(BEST_PRACTICES.map((rule) => (
    [rule, { enabled: true }]
  )));
  const found = await run(page, 'html', {
    runOnly: { type: 'tag', values: TAGS },
    rules: { ...rules, [CONTRAST]: { enabled: isLong } },
  });
  if (!isLong) {
    await markTexts(page);
    found.push(...await run(page, '[data-look]', { runOnly: [CONTRAST] }));
  }
  await bringShadesBack(page);
  return found;
}
