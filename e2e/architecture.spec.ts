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
  const picture = page.getByRole('application', { name: 'Cluster architecture' });
  await page.getByRole('radio', { name: 'Traffic' }).click();
  const steps = page.getByRole('list', { name: 'Steps of the storyline' });
  await expect(steps.getByRole('listitem').nth(1)).toContainText('Ingress controller');
  await expect(picture.getByText('2', { exact: true })).toBeVisible();
  await page.getByRole('radio', { name: 'Control' }).click();

  await picture.getByRole('button', { name: /^kube-scheduler/ }).press('Enter');
  const details = page.getByRole('dialog', { name: 'kube-scheduler' });
  await expect(details).toContainText('filters and scores the nodes');
  await expectAccessible(page, 'the Architecture view');
  await details.getByRole('button', { name: 'Break…' }).click();
  await page.getByRole('dialog').getByRole('menuitem', { name: /^Stop/ }).first().click();
  await expect(picture.getByRole('button', { name: /^kube-scheduler, stopped/ })).toBeVisible();
  await expect(details).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'About this picture' })).toContainText('You stopped');

  await page.getByRole('button', { name: 'Guided tour' }).click();
  await expect(picture).toContainText('may create Pods');
  await page.keyboard.press('PageDown');
  await expect(picture).toContainText('201 Created');
  await page.getByRole('button', { name: 'Present' }).click();
  await page.getByRole('region', { name: 'What happens and why' }).waitFor();
  await page.keyboard.press('PageDown');
  await expect(page.getByText('etcd stores every object.', { exact: true })).toBeVisible();
});

test('the terminal folds for the whole picture, and opens in its usual place', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?mode=playground');
  const terminal = page.getByRole('tabpanel', { name: 'Terminal' });
  const place = await terminal.boundingBox();
  await page.getByRole('radio', { name: 'Objects' }).click();
  await expect(page.locator('[data-objects-view]')).toBeVisible();
  expect(await terminal.boundingBox()).toEqual(place);

  await page.getByRole('radio', { name: 'Architecture' }).click();
  await waitForArchitecture(page);
  const picture = page.getByRole('application', { name: 'Cluster architecture' });
  for (const name of ['kubectl', 'node-3', 'Web UI'])
    await expect(picture.getByRole('button', { name: new RegExp(`^${name}`) })).toBeInViewport({
      ratio: 0.99,
    });
  await picture.getByRole('button', { name: 'Kibana' }).click();
  await page.getByRole('button', { name: 'Open the Logs panel' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Logs' })).toBeVisible();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  expect(await terminal.boundingBox()).toEqual(place);
});

test("a node's fault menu starts short, and a request to a dead node gets no response", {
  tag: '@full',
}, async ({ page }) => {
  await page.goto('/?view=architecture');
  await waitForArchitecture(page);
  await page.getByRole('radio', { name: 'Traffic' }).click();
  await page.getByRole('button', { name: /^node-1/ }).press('Enter');
  await page.getByRole('button', { name: 'Break…' }).click();
  const items = page.getByRole('menuitem');
  await expect(items.first()).toBeFocused();
  expect(await items.count()).toBeLessThan(16);
  await page.getByRole('menuitem', { name: 'Show more faults' }).click();
  await expect(items.and(page.locator(':focus'))).toContainText(/^(Crash|Stop) /);
  await page.getByRole('menuitem', { name: /^Switch off node-1/ }).click();
  const caption = page.getByRole('region', { name: 'About this picture' });
  await expect(caption).toContainText('You switched off node-1.');
  await expect(caption).toContainText('No response');
});

test('the tour prints as slides, each with its finished trail', { tag: '@full' }, async ({ page }) => {
  await page.goto('/?playlist=architecture');
  await expect(page.getByRole('textbox', { name: 'Playlist title' })).toHaveValue(/90 minutes/);
  await waitForWorld(page);
  const buffer = Buffer.from('playlist: 1\ntitle: Tour\nitems: [{ architecture: tour }]');
  const dialog = page.getByRole('dialog');
  await dialog
    .locator('input[type="file"]')
    .setInputFiles({ name: 'tour.playlist.yaml', mimeType: 'application/yaml', buffer });
  await expect(page.getByRole('textbox', { name: 'Playlist title' })).toHaveValue('Tour');
  await page.getByRole('button', { name: 'Print slides' }).click();
  await expect(page.getByRole('button', { name: 'Print or save as PDF' })).toBeEnabled({ timeout: 180_000 });
  const slides = dialog.getByRole('article');
  await expect(slides).toHaveCount(17);
  await expect(slides.nth(7)).toContainText(/10\.\d+\.\d+\.\d+/);
});

test("the cluster's cards move to their places in the architecture, without a cut", async ({ page }) => {
  await page.goto('/?view=architecture');
  await waitForArchitecture(page);
  await page.getByRole('radio', { name: 'Cluster', exact: true }).click();
  await page.getByRole('application', { name: 'Cluster', exact: true }).waitFor();
  const widths = await page.evaluateHandle(() => {
    const seen = new Set<string | null | undefined>();
    new MutationObserver(() =>
      seen.add(
        document.querySelector('[data-architecture] [data-id="nodes/node-1"] rect')?.getAttribute('width'),
      ),
    ).observe(document.body, { subtree: true, childList: true, attributeFilter: ['width'] });
    return seen;
  });
  await page.getByRole('radio', { name: 'Architecture' }).click();
  await expect.poll(() => widths.evaluate((seen) => seen.size)).toBeGreaterThan(3);
});
