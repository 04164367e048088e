import type { Browser, Page } from '@playwright/test';
import { computeFirstPodLifecycle, waitForWorld } from '../scripts/browser/moments.ts';
import { shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';
import { actionCount, expectActionCount, advanceBy, goToInstant, hashesAt, nowUs } from './support/time.ts';

/** An address in a profile that has never seen the page. */
async function elsewhere(browser: Browser, address: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.goto(address);
  await waitForWorld(page);
  return page;
}

const viewOf = (page: Page) =>
  page.evaluate(() => {
    const { depth, locale } = window.__orrery.state;
    return { depth, locale };
  });

test('a shared moment opens in a fresh profile in the same state', async ({ stage: page, browser }, info) => {
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 2_345_678);
  await page.evaluate(() => {
    void window.__orrery.act({ kind: 'fault', fault: { kind: 'crash', part: 'etcd-2' } });
  });
  await expectActionCount(page, 2);
  await advanceBy(page, 1_234_567);
  await page.evaluate(() => window.__orrery.set({ depth: 3, locale: 'zh-CN' }));
  const address = await shareLink(page);
  await expect(page.getByRole('dialog')).toContainText('共 2 步操作');
  const atUs = await nowUs(page);

  const there = await elsewhere(browser, address);
  const inMs = await there.evaluate(() => Math.round(performance.now()));
  info.annotations.push({ type: 'opened', description: `${inMs} ms after the page began to load` });
  expect(await nowUs(there)).toBe(atUs);
  expect(await viewOf(there)).toEqual({ depth: 3, locale: 'zh-CN' });
  expect(await hashesAt(there, [atUs])).toEqual(await hashesAt(page, [atUs]));

  // The address has done its part: a reload brings back what was done since.
  expect(new URL(there.url()).hash).toBe('');
  await there.evaluate(() => void window.__orrery.kubectl('kubectl delete pod web --now'));
  await expectActionCount(there, 3);
  await there.reload();
  await waitForWorld(there);
  await expect.poll(() => actionCount(there)).toBe(3);
  expect(await viewOf(there)).toEqual({ depth: 3, locale: 'zh-CN' });

  // Another visit is the reader's own.
  const later = await there.context().newPage();
  await later.goto(new URL('/', address).href);
  await waitForWorld(later);
  expect(await viewOf(later)).toEqual({ depth: 1, locale: 'en' });
  await there.context().close();
});

test('an address pasted into an open tab opens, and the own session is one click away', {
  tag: '@full',
}, async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  const firstUs = await nowUs(page);
  const address = await shareLink(page);
  await page.keyboard.press('Escape');
  await page.evaluate(() => void window.__orrery.kubectl('kubectl run own --image=nginx:1.27'));
  await expectActionCount(page, 2);

  await page.evaluate((hash) => {
    location.hash = hash;
  }, new URL(address).hash);
  await expect.poll(() => actionCount(page)).toBe(1);
  await expect.poll(() => nowUs(page)).toBe(firstUs);
  await expect.poll(() => new URL(page.url()).hash).toBe('');
  await page.getByRole('status').getByRole('button', { name: 'Return to that session' }).click();
  await expect.poll(() => actionCount(page)).toBe(2);
});

test('an address that lost its end says so, shows what could be read, and harms nothing', {
  tag: '@full',
}, async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  await goToInstant(page, 15_000_000);
  const address = await shareLink(page);
  await page.keyboard.press('Escape');
  await page.evaluate(
    (hash) => {
      location.hash = hash;
    },
    new URL(address).hash.slice(0, -12),
  );
  const sheet = page.getByRole('dialog', { name: 'Cannot open this link or file' });
  await expect(sheet.getByRole('alert')).toContainText('The link is incomplete.');
  await expect(sheet.getByRole('textbox', { name: 'Readable content' })).toHaveValue(/kubectl run web/);
  await page.keyboard.press('Escape');
  await expect(sheet).toBeHidden();
  expect(await actionCount(page)).toBe(1);
  await shareLink(page);
});
