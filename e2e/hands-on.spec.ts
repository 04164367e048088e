/** Placing a Pod by hand, which needs real dragging and the browser's `:focus-visible`. */
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ hasFirstPage: true, viewport: { width: 1366, height: 768 } });

test('a Pod is placed by dragging or with keys, and its controls are accessible', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const heading = (name: string) => page.getByRole('heading', { name });
  const apiPod = page.locator('[data-pod^="api"]').getByRole('button', { name: /Running/ });
  // A look at the empty Playground must not cost the first page's apps.
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => location.assign('#intro'));
  await page.getByRole('button', { name: 'Skip to the Playground' }).click();
  await expect(apiPod).toBeVisible();

  await test.step('submit a Pod that is too large for node-1', async () => {
    await button(/^Change the new Pod/).press('Enter');
    await page.getByRole('slider', { name: /^Requests/ }).press('ArrowRight');
    await expect(page.getByRole('group', { name: 'Placement' })).toContainText('Bin packing');
    await expectAccessible(page, 'the Submit card');
    await page.getByRole('switch', { name: 'Slow motion' }).click();
    await button(/^By hand/).click();
    await button('Submit').click();
  });

  await test.step('drag it onto node-1', async () => {
    await button(/^Pick up web/).dragTo(button('Bind to node-1'));
    await expect(heading('The kubelet rejects it')).toBeVisible();
    await expectAccessible(page, 'a rejected Binding');
    await button('Undo and try again').click();
  });

  await test.step('pick it up and drop it on node-2 with keys', async () => {
    await expect(button(/^Pick up web/)).toBeEnabled();
    await button('Details').press('Tab');
    await page.keyboard.press('Space');
    await expect(heading('1 filter refuses node-1')).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Space');
    await expect(heading('You chose node-2.')).toBeVisible();
    await expect(page.locator('main svg[class*="arrow"]'), 'no arrow to the filters').toHaveCount(0);
    await page.keyboard.press('Escape');
  });

  await test.step('open an app’s menu and its rollout', async () => {
    await apiPod.click();
    const rollout = page.getByRole('group', { name: 'Show' }).getByRole('button', { name: 'Rollout' });
    await expect(rollout).toBeVisible();
    await expectAccessible(page, 'the menu of an app');
    await rollout.click();
    await expect(page.locator('[data-subject~="rollout:deployments.apps/default/api"]')).toBeVisible();
    await expectAccessible(page, 'a rollout in the Playground');
  });

  await test.step('the first fault unfolds the panels with its impact', async () => {
    await page.keyboard.press('Escape');
    await page.locator('[data-focus="nodes/node-2"]').press('Shift+F10');
    await page.getByRole('menuitem', { name: /^Power off node-2/ }).click();
    await expect(page.getByText('Fault impact')).toBeVisible();
  });

  await test.step('the palette keeps no fault from a shorter query', async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').pressSequentially('scheduler plugin');
    await expect(page.getByRole('option', { name: 'Code', exact: true })).toBeVisible();
    await expect(page.getByRole('option', { name: /Inject fault|QR/ })).toHaveCount(0);
  });
});
