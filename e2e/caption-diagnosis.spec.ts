import { readFileSync } from 'node:fs';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('at Story depth the caption names the root cause, as do exports and the Playground', async ({
  page,
}) => {
  await page.goto('/');
  await waitForWorld(page);
  const line = 'kubectl run web --image=nginx:nope';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);

  const caption = page.locator('[data-caption]');
  await expect(caption).toContainText('the registry has no tag nope');
  await expectAccessible(page, 'caption with a root cause');

  await caption.getByRole('button', { name: 'Why isn’t this working?' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
  await expect(inspector).toContainText('Root cause');

  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /Markdown/ }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('the registry has no tag nope');
  await page.keyboard.press('Escape');

  await page.evaluate(() => window.__orrery.select(null));
  await page.getByRole('banner').getByText('Playground').click();
  await page.getByRole('button', { name: '1 problem' }).click();
  await expect(inspector).toContainText('Root cause');
});

test('a long root cause in the problem bar leaves Submit uncovered', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  const line = 'kubectl run storefront-checkout-worker --image=nginx:release-candidate-that-was-never-pushed';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);

  const boxOf = (name: RegExp) =>
    page
      .getByRole('button', { name })
      .evaluate((button) => button.getBoundingClientRect().toJSON() as DOMRect);
  const bar = await boxOf(/^1 problem/);
  expect(bar.height, 'the text needs more than two lines').toBeGreaterThan(55);
  await expect.poll(async () => (await boxOf(/^Submit$/)).bottom).toBeLessThanOrEqual(bar.top);
});
