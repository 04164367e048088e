import { waitForArchitecture, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('the Architecture view opens from the first page, explains a component and gives a tour', async ({
  page,
}) => {
  await page.goto('/');
  await waitForWorld(page);
  await page.getByRole('radio', { name: 'Architecture' }).click();
  await waitForArchitecture(page);
  await expect(page).toHaveURL(/\/\?view=architecture$/);
  const picture = page.getByRole('region', { name: 'Cluster architecture' });
  await page.getByRole('radio', { name: 'Traffic' }).click();
  await expect(picture.locator('[data-hop][data-flow="route"]:visible').first()).toBeVisible();

  await picture.getByRole('button', { name: /^kube-scheduler/ }).press('Enter');
  const details = page.getByRole('dialog', { name: 'kube-scheduler' });
  await expect(details).toContainText('filters and scores the nodes');
  await expectAccessible(page, 'the Architecture view');
  await details.getByRole('button', { name: 'Break…' }).click();
  await page.getByRole('dialog').getByRole('menuitem', { name: /^Stop/ }).first().click();
  await expect(picture.getByRole('button', { name: /^kube-scheduler stopped/ })).toBeVisible();

  await page.getByRole('button', { name: 'Guided tour' }).click();
  await expect(picture.getByRole('button')).toHaveCount(3);
  await page.keyboard.press('PageDown');
  await expect(picture.getByRole('button', { name: /^kubectl/ })).toBeVisible();
  await page.getByRole('button', { name: 'Present' }).click();
  await page.getByRole('region', { name: 'What happens and why' }).waitFor();
  await page.keyboard.press('PageDown');
  await expect(page.getByText('etcd stores every object.', { exact: true })).toBeVisible();
});

test('the whole picture stays visible above the terminal and the Logs panel', { tag: '@full' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?view=architecture');
  await waitForArchitecture(page);
  const picture = page.getByRole('region', { name: 'Cluster architecture' });
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Terminal' })).toBeVisible();
  await expect(picture).toBeInViewport({ ratio: 0.995 });

  await page.setViewportSize({ width: 1280, height: 720 });
  await picture.getByRole('button', { name: 'Kibana (not simulated)' }).click();
  await page.getByRole('button', { name: 'Open the Logs panel' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Logs' })).toBeVisible();
  await expect(picture).toBeInViewport({ ratio: 0.995 });
});
