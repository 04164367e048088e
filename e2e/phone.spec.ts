import type { Page } from '@playwright/test';
import { goToStoryStep, settle } from '../scripts/browser/moments.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { textProblems } from '../scripts/browser/text-problems.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount } from './support/time.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

async function expectReadable(page: Page): Promise<void> {
  await settle(page);
  expect([...(await textProblems(page)), ...(await smallTexts(page, 11))]).toEqual([]);
}

test('the first Pod is readable on a phone, from the first tap to Running', async ({ stage: page }) => {
  const apiserver = page.getByRole('button', { name: /^kube-apiserver/ });
  await expect(apiserver).toBeInViewport({ ratio: 1 });
  await expectReadable(page);

  await page.getByRole('button', { name: 'Run your first Pod' }).tap();
  await expectActionCount(page, 1);
  await advanceBy(page, 10_000_000);
  await page.evaluate(() => window.__orrery.set({ inside: 'pods/default/web' }));
  await goToStoryStep(page, 'decision.winner');
  await expect(page.getByRole('columnheader', { name: 'Total' })).toBeInViewport({ ratio: 1 });
  await expectReadable(page);

  await page.getByRole('button', { name: 'Map', exact: true }).tap();
  await goToStoryStep(page, 'story.end-pod');
  const pod = page.locator('[data-pod="web"]');
  await expect(pod).toContainText('Running');
  await expect(pod).toBeInViewport({ ratio: 1 });
  expect((await pod.boundingBox())?.y).toBeGreaterThan((await apiserver.boundingBox())?.y ?? Infinity);
  await expectReadable(page);

  await page.getByRole('banner').getByRole('button', { name: 'More' }).tap();
  await page.getByRole('menuitem', { name: 'All lessons' }).tap();
  await expect(page.getByRole('dialog', { name: 'All lessons' })).toBeVisible();
});
