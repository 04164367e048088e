import { performAndAdvance, waitForWorld } from '../../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('at Story depth the caption names the root cause and opens the diagnosis', async ({ page }) => {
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
});
