import type { Locator, Page } from '@playwright/test';
import { runPod, waitForWorld } from '../scripts/browser/moments.ts';
import { skipFirstPage } from '../scripts/browser/skip-first-page.ts';
import { expect, test } from './support/test-fixture.ts';

const viewport = { width: 1024, height: 768 };

test.use({ viewport, hasTouch: true, isMobile: true });

async function expectTargetHeight(page: Page, leastInPx: number): Promise<void> {
  const heightOf = (target: Locator) => async () => (await target.boundingBox())?.height ?? 0;
  await page.goto('/');
  await runPod(page);
  const terminal = page.getByRole('tab', { name: 'Terminal', exact: true });
  await expect.poll(heightOf(terminal)).toBeGreaterThanOrEqual(leastInPx);
  await page.keyboard.press('3');
  await page.getByRole('radio', { name: 'Requests' }).click();
  const request = page.getByRole('region', { name: 'Requests', exact: true }).locator('td button').first();
  await expect.poll(heightOf(request)).toBeGreaterThanOrEqual(leastInPx);
}

test('the page is usable on a slow tablet', { tag: '@full' }, async ({ page, browser }) => {
  await test.step('tabs and requests are large enough for a finger', () => expectTargetHeight(page, 43));

  await test.step('a processor that is 20 times slower restores the session', async () => {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 20 });
    await page.reload();
    await page.waitForFunction(() => window.__orrery?.state.branches[0]?.journal.length === 1);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await waitForWorld(page);
    await expect(page.getByRole('status').filter({ hasText: 'Browser storage is unavailable' })).toHaveCount(
      0,
    );
  });

  await test.step('with a mouse, they are large enough too', async () => {
    const withMouse = await browser.newPage({ viewport, hasTouch: false, isMobile: false });
    await withMouse.addInitScript(skipFirstPage);
    await expectTargetHeight(withMouse, 22);
    await withMouse.close();
  });
});
