/** End-to-end tests of the overview of a federation. */
import type { Page } from '@playwright/test';
import { goToStoryStep, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount } from './support/time.ts';

const overviewOf = (page: Page) => page.getByRole('application', { name: 'All clusters' });

test('a member is selected, isolated, powered off and opened from the overview', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.changeWorld('federation'));
  await waitForWorld(page);
  const overview = overviewOf(page);
  const nameOf = (name: string) =>
    overview.getByRole('button', { name, exact: true }).and(page.locator('[data-cluster]'));
  await nameOf('east').click();
  await expect(nameOf('east')).toHaveAttribute('aria-pressed', 'true');

  await overview.getByRole('button', { name: /^Isolate north/ }).click();
  await expectActionCount(page, 1);
  await advanceBy(page, 1_000_000);
  await expect(overview).toContainText('Unreachable');
  await overview.getByRole('button', { name: /^Switch west off/ }).click();
  await expectActionCount(page, 2);
  await advanceBy(page, 1_000_000);
  await expect(overview).toContainText('No power');
  await expectAccessible(page, 'the overview of a federation');

  await nameOf('east').press('ArrowRight');
  await expect(nameOf('north')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('application', { name: 'Cluster', exact: true })).toBeVisible();
  await page.getByRole('button', { name: '3 clusters', exact: true }).click();
  await expect(nameOf('north')).toHaveAttribute('aria-pressed', 'true');
});

test("a lesson step's Pods appear only after their replicas have traveled @full", async ({ page }) => {
  await page.goto('/#one-deployment-three-clusters@5');
  await expect(page.locator('[data-step="each-runs-its-own"]')).toBeAttached({ timeout: 60_000 });
  await goToStoryStep(page, 'each-runs-its-own');
  const pods = overviewOf(page).getByRole('img', { name: /^Pod shop-/ });
  await expect(pods).toHaveCount(3);
  await page.evaluate(() => {
    const { storySteps, playhead } = window.__orrery;
    playhead.seek(Math.ceil(storySteps[4]?.atUs ?? 0));
  });
  await expect(overviewOf(page)).toContainText('ResourceBinding');
  await expect(pods).toHaveCount(0);
});
