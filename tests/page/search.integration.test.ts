import { expect, test } from 'vitest';
import type { TestPage } from './driver/test-page.ts';
import { openPaused } from './support/paused.ts';
import { actionCount, advanceBy } from './support/time.ts';

const searchOf = (page: TestPage) => page.getByRole('dialog', { name: 'Search and run' });

test('what is typed while the search loads goes into it, and not into the terminal', async () => {
  const page = await openPaused();
  page.profile.chunkWaits = (name) => name === 'palette';
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kubelet\n');
  page.profile.chunkGate.release();
  await expect(searchOf(page).getByRole('combobox')).toHaveValue('kubelet');
  expect(actionCount(page)).toBe(0);
  await page.keyboard.type(' logs');
  await expect(searchOf(page).getByRole('combobox')).toHaveValue('kubelet logs');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await expect(searchOf(page).getByRole('combobox')).toHaveValue('');
});

test('the search says when nothing matches, previews a kubectl command and injects a fault', async () => {
  const page = await openPaused();
  await page.keyboard.press('Control+k');
  const search = searchOf(page);
  const query = search.getByRole('combobox');
  await query.fill('xyzzy');
  await expect(search.getByRole('status')).toContainText('Nothing matches “xyzzy”');
  await search.getByRole('button', { name: 'Show all commands' }).click();
  await expect(query).toHaveValue('');
  await query.fill('kubectl cordon node-2');
  await expect(search.getByRole('button', { name: 'Show all commands' })).toHaveCount(0);
  await search.getByText('The command and its API calls').click();
  await expect(search.getByRole('list', { name: 'API calls' })).toContainText('PATCH /api/v1/nodes/node-2');
  await query.fill('crash etcd-2');
  await search.getByRole('option', { name: 'Crash etcd-2' }).click();
  await expect(search).toHaveCount(0);
  await expect(page.getByRole('main').getByRole('button', { name: 'etcd-2, crashed' })).toBeVisible();
});

test('the search opens objects, tables and problems, and understands Chinese on the English page', async () => {
  const page = await openPaused();
  const search = searchOf(page);
  const choose = async (query: string, firstResult: RegExp) => {
    await page.keyboard.press('Control+k');
    await search.getByRole('combobox').fill(query);
    await expect(search.getByRole('option', { selected: true })).toHaveText(firstResult);
    await page.keyboard.press('Enter');
    await expect(search).toHaveCount(0);
  };
  await choose('练习场', /^Open the Playground/);
  await choose('kubectl create deployment shop --image=ngnix', /^Run: kubectl create/);
  await advanceBy(page, 20_000_000);
  await choose('deploy/shop', /^shop Deployment/);
  expect(page.session.state).toMatchObject({
    canvas: { kind: 'objects' },
    selection: { id: 'deployments.apps/default/shop' },
  });
  await choose('list replicasets', /^List all replicasets/);
  await expect(page.getByRole('tabpanel', { name: /^Resources/ })).toContainText(/shop-\w+/);
  await choose('why is shop not working', /ngnix.*Problem$/);
  await expect(page.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
});

test.each([
  ['g', 'go-to', 'combobox'],
  ['m', 'bookmark-sheet', 'textbox'],
])('after %s, what is typed while %s loads goes into its field', async (key, chunk, role) => {
  const page = await openPaused();
  page.profile.chunkWaits = (name) => name === chunk;
  await page.locator('#map').press(key);
  await page.keyboard.type('pu');
  page.profile.chunkGate.release();
  const field = page.getByRole('dialog').getByRole(role);
  await expect(field).toHaveValue('pu');
  await page.keyboard.type('ll');
  await expect(field).toHaveValue('pull');
});
