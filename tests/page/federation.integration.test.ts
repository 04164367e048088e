import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { runningLesson } from './support/lessons.ts';
import { actionCount, advanceBy, goToInstant } from './support/time.ts';

const overviewOf = (page: TestPage) => page.getByRole('application', { name: 'All clusters' });

test('a member is selected, isolated, powered off and opened from the overview', async () => {
  const page = await openPage('/?mode=playground');
  await page.input(() => void page.session.changeWorld('federation'));
  const overview = overviewOf(page);
  const member = (name: string) => overview.locator(`button[data-cluster][aria-label="${name}"]`);
  await member('east').click();
  await expect(member('east')).toHaveAttribute('aria-pressed', 'true');

  await overview.getByRole('button', { name: /^Isolate north/ }).click();
  await page.eventually(() => actionCount(page)).toBe(1);
  await advanceBy(page, 1_000_000);
  await expect(overview).toContainText('Unreachable');
  await overview.getByRole('button', { name: /^Power off all machines of west/ }).click();
  await page.eventually(() => actionCount(page)).toBe(2);
  await advanceBy(page, 1_000_000);
  await expect(overview).toContainText('No power');

  await member('east').press('ArrowRight');
  await expect(member('north')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('application', { name: 'Cluster', exact: true })).toBeVisible();
  await page.getByRole('button', { name: '3 clusters', exact: true }).click();
  await expect(member('north')).toHaveAttribute('aria-pressed', 'true');
});

test('a lesson step’s Pods appear only after their replicas have reached the members', async () => {
  const page = await openPage('/#one-deployment-three-clusters@5');
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'each-runs-its-own');
  const step = page.session.storySteps.find(({ what }) => what.code.includes('each-runs-its-own'));
  const pods = overviewOf(page).getByRole('img', { name: /^Pod shop-/ });
  await goToInstant(page, step?.standUs ?? 0);
  await expect(pods).toHaveCount(3);
  await goToInstant(page, Math.ceil(step?.atUs ?? 0));
  await expect(overviewOf(page)).toContainText('ResourceBinding');
  await expect(pods).toHaveCount(0);
});
