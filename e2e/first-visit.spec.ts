import type { Page } from '@playwright/test';
import { waitForWorld, runPod } from '../scripts/browser/moments.ts';
import { nodeOf, phaseOf } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { expectActionCount, advanceBy, goToInstant } from './support/time.ts';

/** As a person comes who was never here: nothing is chosen, nothing is kept. */
test.use({ viewport: { width: 1366, height: 768 } });

test.beforeEach(async ({ page }) => {
  await page.goto('/');
  await waitForWorld(page);
});

const caption = (page: Page) => page.getByRole('region', { name: 'What happens and why' });
const nextStep = (page: Page) => caption(page).getByRole('button', { name: 'Next', exact: true });

test('in the user’s own cluster, Next alone leads to Running', async ({ page }) => {
  await expect(page.getByRole('complementary', { name: 'Or pick a lesson' })).toBeVisible();
  await expect(page.locator('#transport')).toHaveCount(0);
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toHaveCount(0);

  const heights = new Set([(await caption(page).boundingBox())?.height]);
  await runPod(page);
  await expect(nextStep(page)).toBeVisible();
  let presses = 0;
  while (await nextStep(page).isVisible()) {
    const told = await caption(page).getAttribute('data-caption');
    await nextStep(page).click();
    presses += 1;
    await expect.poll(() => caption(page).getAttribute('data-caption')).not.toBe(told);
    // A press during a motion only finishes it.
    await page.evaluate(() => window.__orrery.playhead.finishMotion());
    heights.add((await caption(page).boundingBox())?.height);
    expect(presses).toBeLessThanOrEqual(14);
  }
  await expect(caption(page)).toContainText('Pod web is Running.');
  expect(await phaseOf(page, 'web')).toBe('Running');
  expect([...heights], 'the caption keeps its height').toHaveLength(1);
});

test('who is in a hurry is at the end in three clicks, and goes on from there', { tag: '@full' }, async ({
  page,
}) => {
  await runPod(page);
  await page.getByRole('list', { name: 'Chapters' }).getByRole('button', { name: 'Running' }).click();
  await expect(caption(page)).toContainText('Pod web is Running.');

  const beside = page.getByRole('complementary', { name: 'Story so far' });
  await expect(beside.getByRole('heading', { name: 'Try next' })).toBeVisible();
  await expect(beside.getByRole('button', { name: 'Switch its node off' })).toBeVisible();
  await beside.getByRole('button', { name: 'Scale it to three' }).click();
  // The strip speaks of the new run as soon as the engine has taken the act.
  await expect(nextStep(page)).toBeVisible();
  await page
    .getByRole('list', { name: 'Chapters' })
    .getByRole('button', { name: /^Running/ })
    .click();
  await expect
    .poll(() =>
      page.evaluate(() => {
        const { trace, playhead } = window.__orrery;
        return trace.objectsAt(playhead.us, 'pods/default/web-').length;
      }),
    )
    .toBe(3);
});

test('a command before the cluster is there counts', { tag: '@full' }, async ({ page }) => {
  await page.reload();
  await page.waitForFunction(() => Object.hasOwn(window, '__orrery'));
  await page.evaluate(() => void window.__orrery.runFirstPod());
  await expectActionCount(page, 1);
  await advanceBy(page, 1_000_000);
  const storedUs = await page.evaluate(
    () => window.__orrery.trace.objectHistory('pods/default/web')[0]?.atUs ?? 0,
  );
  await goToInstant(page, storedUs);
  expect(await phaseOf(page, 'web')).toBe('Pending');
  expect(await nodeOf(page, 'web')).toBe('');
});
