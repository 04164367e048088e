import { performAndAdvance } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test("a Pod's menu is about the Pod, and leads to the menu of its node", async ({ stage: page }) => {
  const line = 'kubectl run web --image=nginx:1.27';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 12_000_000);
  await page.evaluate(() => window.__orrery.openFaultMenu({ kind: 'pod', id: 'pods/default/web' }, 400, 200));
  const menu = page.getByRole('dialog', { name: 'Break the selected item' });
  await expect(menu.getByRole('menuitem', { name: 'Delete web' })).toBeVisible();
  await expect(menu.getByRole('menuitem', { name: /^Crash / })).toHaveCount(0);
  await menu.getByRole('menuitem', { name: /^Break its node node-\d/ }).click();
  await expect(menu.getByRole('menuitem', { name: /^Switch off node-\d/ })).toBeVisible();
});
