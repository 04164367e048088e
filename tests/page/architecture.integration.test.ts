import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { choose } from './support/places.ts';

const pictureOf = (page: TestPage) => page.getByRole('application', { name: 'Cluster architecture' });
const captionOf = (page: TestPage) => page.getByRole('region', { name: 'About this picture' });
const button = (page: TestPage, name: string) => page.getByRole('button', { name });

/** Waits until the sample app has served its first requests. */
function waitForTraffic(page: TestPage): Promise<void> {
  return page.until(() => {
    const { trace, playhead } = page.session;
    const clients = trace.viewStateAt('clients', playhead.us)?.detail;
    expect(clients?.kind === 'clients' ? clients.sent : 0).toBeGreaterThan(1);
  }, 60_000);
}

test('the Architecture view follows a request, and explains and stops a component', async () => {
  const page = await openPage();
  const picture = pictureOf(page);
  await choose(page, 'Architecture');
  await waitForTraffic(page);
  expect(page.url()).toMatch(/\/\?view=architecture$/);
  await page.getByRole('radio', { name: 'Request' }).click();
  await expect(captionOf(page)).toContainText('reaches the Ingress controller');
  await expect(picture).not.toContainText('HTTP');
  await captionOf(page).getByRole('button', { name: /^Next/ }).click();
  await expect(picture).toContainText('HTTP');

  await picture.getByRole('button', { name: /^kube-scheduler/ }).press('Enter');
  const card = page.getByRole('dialog', { name: 'kube-scheduler' });
  await expect(card).toContainText('Without it, new Pods stay Pending.');
  await expect(captionOf(page)).toContainText('The scheduler talks only to kube-apiserver.');
  await card.getByRole('button', { name: 'Stop it' }).click();
  await expect(picture.getByRole('button', { name: /^kube-scheduler, stopped/ })).toBeVisible();
  await expect(card).toHaveCount(0);
  await expect(captionOf(page)).toContainText('2 Pods wait for a node.');
  await button(page, 'Restore everything').click();
  await expect(captionOf(page)).toContainText('The components coordinate');
});

test('a reload keeps the stop of a layer, and a card says why it has no Stop it', async () => {
  const page = await openPage('/?view=architecture');
  await waitForTraffic(page);
  await page.getByRole('radio', { name: 'Control' }).click();
  await captionOf(page).getByRole('button', { name: /^Next/ }).click();
  await expect(captionOf(page)).toContainText('Step 2 of 6');
  await page.reload();
  await waitForTraffic(page);
  await expect(captionOf(page)).toContainText('Step 2 of 6');
  await pictureOf(page)
    .getByRole('button', { name: /^Kibana/ })
    .press('Enter');
  await expect(page.getByRole('dialog', { name: 'Kibana' })).toContainText(
    'not simulated, so you cannot stop it',
  );
});

test('the tour adds a component to the map, opens it, and goes on in Present', async () => {
  const page = await openPage('/?view=architecture');
  const picture = pictureOf(page);
  await waitForTraffic(page);
  await button(page, 'Guided tour').click();
  await expect(captionOf(page)).toContainText('kube-apiserver is the center');
  await expect(picture).not.toContainText('kubelet');
  await page.keyboard.press('PageDown');
  await expect(picture).toContainText('may create Pods');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(picture).toContainText('201 Created');
  await button(page, 'Present').click();
  await expect(page.getByRole('region', { name: 'What happens and why' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.getByText('etcd stores every object.', { exact: true })).toBeVisible();
});

test('a node’s fault menu starts short, and a request to a dead node gets no response', async () => {
  const page = await openPage('/?view=architecture');
  await waitForTraffic(page);
  await page.getByRole('radio', { name: 'Request' }).click();
  await page.getByRole('button', { name: /^node-1/ }).press('Enter');
  await button(page, 'More faults and lessons').click();
  await page.getByRole('menuitem', { name: 'More faults…' }).click();
  const items = page.getByRole('menuitem');
  await expect(items.first()).toBeFocused();
  expect(items.elements().length).toBeLessThan(16);
  await page.getByRole('menuitem', { name: 'Show more faults' }).click();
  await expect(page.locator('[role="menuitem"]:focus')).toContainText(/^(Crash|Stop) /);
  await page.getByRole('menuitem', { name: /^Power off node-1/ }).click();
  await expect(captionOf(page)).toContainText('request arrives at node-1');
  await page.keyboard.press('PageDown');
  await expect(captionOf(page)).toContainText('This request got no response within two seconds.');
});

test('a double click on what stands for several parts stays on the map', async () => {
  const page = await openPage('/?mode=playground&view=architecture');
  await pictureOf(page)
    .getByRole('button', { name: /^etcd$/ })
    .dblclick();
  await expect(page.getByRole('dialog', { name: 'etcd' })).toContainText('Look inside');
  expect(page.session.state.canvas.kind).toBe('architecture');
});
