import { waitForArchitecture, waitForWorld } from '../scripts/browser/moments.ts';
import { waitForCamera } from './support/camera.ts';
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
  await expect(picture.locator('[data-storyline="traffic"] [data-trail="2"]')).toHaveText('2');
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

  const apiserver = picture.getByRole('button', { name: 'kube-apiserver', exact: true });
  const widthOfApiserver = async () => (await apiserver.boundingBox())?.width ?? 0;
  await waitForCamera(page);
  const before = await widthOfApiserver();
  await page.getByRole('button', { name: 'Guided tour' }).click();
  await expect.poll(widthOfApiserver).toBeGreaterThan(1.5 * before);
  await page.keyboard.press('PageDown');
  await expect(picture.locator('[data-kind="kubectl"]')).toHaveAttribute('opacity', '1');
  await expect(picture.getByRole('button', { name: /^kubectl/ })).toBeInViewport({ ratio: 0.99 });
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

test('the camera moves on from the Cluster view and back, without a cut', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  // Zooms can be compared only between canvases of about the same size.
  await page.getByRole('button', { name: 'Fold', exact: true }).click();
  const zoom = () =>
    page.evaluate(() => {
      const viewport = [...document.querySelectorAll('.react-flow__viewport')].at(-1) as Element;
      return new DOMMatrix(getComputedStyle(viewport).transform).a;
    });
  /** Every zoom that the next canvas is given. */
  const zoomsAfter = async (view: string) => {
    const zooms = await page.evaluateHandle(() => {
      const [old, seen] = [document.querySelector('.react-flow__viewport'), [] as number[]];
      new MutationObserver(() => {
        const viewport = [...document.querySelectorAll<HTMLElement>('.react-flow__viewport')].at(-1);
        if (viewport && viewport !== old) seen.push(new DOMMatrix(viewport.style.transform).a);
      }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['style'] });
      return seen;
    });
    await page.getByRole('radio', { name: view, exact: true }).click();
    return () => zooms.jsonValue();
  };
  for (const view of ['Architecture', 'Cluster']) {
    const fitted = await waitForCamera(page);
    await page.locator('.react-flow__pane').hover();
    await page.mouse.wheel(0, -600);
    await expect.poll(zoom).toBeGreaterThan(2 * fitted);
    const zooms = await zoomsAfter(view);
    await expect.poll(async () => (await zooms()).at(-1)).toBeLessThan(1.4 * fitted);
    await expect.poll(async () => Math.max(...(await zooms()))).toBeGreaterThan(1.6 * fitted);
    await page.waitForFunction(() => document.querySelectorAll('.react-flow__viewport').length === 1);
    // The picture is fitted again as the sample app starts.
    if (view === 'Architecture') await waitForArchitecture(page);
  }
});
