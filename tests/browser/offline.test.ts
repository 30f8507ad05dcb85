// Tests offline support. The cached course must work without a network. After a
// new deployment, an open page must keep working or offer to reload.
import type { Page } from '@playwright/test';
import { withoutReflection } from './course.ts';
import { ServedCopy } from './stoppable-server.ts';
import type { OwnWay } from './stoppable-server.ts';
import { expect, long, SLOW, test } from './setup.ts';
import {
  expectPass, expectWorks, openSolved, untilKept,
} from './offline-steps.ts';

const SENTENCE
  = 'The course has changed or the network is away. Your code is saved.';

/** Imitates the quirks of web hosts. nginx refuses direct requests for its
 *  error page. Cloudflare and others redirect to URLs without an extension. A
 *  page may also be forbidden, moved, or behind a login. */
const ownWay: OwnWay = ({ url = '', headers: { host = '' } }, response) => {
  const { pathname, search } = new URL(url, 'http://a');
  const lead = (location: string): true => {
    response.writeHead(308, { location }).end();
    return true;
  };
  const refuse = (status: number): true => {
    response.writeHead(status, { 'content-type': 'text/html' }).end('No.');
    return true;
  };
  if (pathname.startsWith('/.')) return refuse(403);
  if (pathname === '/404.html') return refuse(404);
  if (pathname === '/teachers/') return refuse(401);
  if (pathname === '/runner/') return lead('/course');
  if (pathname === '/glossary/') {
    return lead(`http://${host.replace('127.0.0.1', 'localhost')}/login`);
  }
  const plain = pathname.replace(/(?:\/index)?\.html$|(?<=.)\/$/, '');
  return plain === pathname ? false : lead(plain + search);
};

let course: ServedCopy;

test.beforeEach(async ({ site }) => {
  course = await ServedCopy.of(site, { way: ownWay });
});

test.afterEach(async () => {
  await course.remove();
});

function buildOf(page: Page): Promise<string | undefined> {
  return page.evaluate(() => document.documentElement.dataset['build']);
}

test.describe('with what the browser keeps', () => {
  test.use({ serviceWorkers: 'allow' });

  test('after one visit the course works without a network', async ({
    page,
  }) => {
    await page.goto(course.url);
    await untilKept(page);
    await course.stop();
    await expectWorks(page, course.url);
  });

  long('an open page keeps its files after a new deployment', async ({
    page,
  }) => {
    await page.goto(course.url);
    await untilKept(page);
    await openSolved(page, course.url);
    const before = await buildOf(page);
    course.deployNext();
    await expectPass(page);
    await page.reload();
    expect(await buildOf(page)).not.toBe(before);
    await expectPass(page);
  });
});

long('what did not load is asked for again by the next run', async ({
  page,
}) => {
  const addresses = ['language-worker', 'page-worker', 'checks']
    .map((name) => `**/_astro/${name}-*`);
  for (const address of addresses) {
    await page.route(address, (route) => route.abort());
  }
  await withoutReflection(page);
  await openSolved(page, course.url);
  const run = page.locator('.file-tabs .run-button');
  for (const address of addresses) {
    await run.click();
    await expect(page.getByRole('alert'))
      .toContainText(SENTENCE, SLOW);
    await expect(run).toBeEnabled();
    await page.unroute(address);
  }
  await expectPass(page);
  await expect(page.getByRole('alert')).toBeHidden();
});

long('after a new deployment an open page offers to reload', async ({
  page,
}) => {
  await openSolved(page, course.url);
  course.deployNext();
  await page.locator('.file-tabs .run-button').click();
  const offer = page.getByRole('alert');
  await expect(offer).toContainText(SENTENCE);
  await offer.getByRole('button', { name: 'Reload' }).click();
  await expect(offer).toBeHidden();
  await page.locator('cw-workbench[data-ready]').waitFor();
  await expectPass(page);
});
