import type { Locator } from '@playwright/test';
import { runPod } from '../scripts/browser/moments.ts';
import { skipFirstPage } from '../scripts/browser/skip-first-page.ts';
import { expect, test } from './support/test-fixture.ts';

test('the search says when nothing matches, previews a kubectl command and injects a fault', async ({
  stage: page,
}) => {
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog', { name: 'Search and run' });
  const line = search.getByRole('combobox');
  await line.fill('xyzzy');
  await expect(search.getByRole('status')).toContainText('Nothing matches “xyzzy”');
  await search.getByRole('button', { name: 'Show all commands' }).click();
  await expect(line).toHaveValue('');
  await line.fill('kubectl cordon node-2');
  await expect(search.getByRole('button', { name: 'Show all commands' })).toHaveCount(0);
  await search.getByText('The command and its API calls').click();
  await expect(search.getByRole('list', { name: 'API calls' })).toContainText('PATCH /api/v1/nodes/node-2');
  await line.fill('crash etcd-2');
  await search.getByRole('option', { name: 'Crash etcd-2' }).click();
  await expect(search).toHaveCount(0);
  await expect(page.getByRole('main').getByRole('button', { name: 'etcd-2, crashed' })).toBeVisible();
});

test('the search opens objects, tables and problems, and understands Chinese in the English page', async ({
  stage: page,
}) => {
  const search = page.getByRole('dialog', { name: 'Search and run' });
  const choose = async (query: string, first: RegExp) => {
    await page.keyboard.press('Control+k');
    await search.getByRole('combobox').fill(query);
    await expect(search.getByRole('option', { selected: true })).toHaveText(first);
    await page.keyboard.press('Enter');
    await expect(search).toHaveCount(0);
  };
  await choose('练习场', /^Open the Playground/);
  await choose('kubectl create deployment shop --image=ngnix', /^Run: kubectl create/);
  await choose('deploy/shop', /^shop Deployment/);
  await expect
    .poll(() => page.evaluate(() => [window.__orrery.state.view, window.__orrery.state.selection?.id]))
    .toEqual(['objects', 'deployments.apps/default/shop']);
  await choose('list replicasets', /^List all replicasets/);
  await expect(page.getByRole('tabpanel', { name: /^Resources/ })).toContainText(/shop-\w+/);
  await choose('why is shop not working', /ngnix.*Problem$/);
  await expect(page.getByRole('tab', { name: /^Diagnosis/ })).toHaveAttribute('aria-selected', 'true');
});

const PLACES = [
  { under: 'a finger', touch: true, least: 43 },
  { under: 'a mouse', touch: false, least: 22 },
] as const;

for (const { under, touch, least } of PLACES)
  test(`terminals and requests can be hit by ${under}`, { tag: '@full' }, async ({ browser }) => {
    const context = await browser.newContext({
      hasTouch: touch,
      isMobile: touch,
      viewport: { width: 1024, height: 768 },
    });
    await context.addInitScript(skipFirstPage);
    const page = await context.newPage();
    await page.goto('/');
    await runPod(page);
    await page.keyboard.press('2');
    const heightOf = (target: Locator) => async () => (await target.boundingBox())?.height ?? 0;
    const terminal = page.getByRole('tab', { name: 'Terminal', exact: true });
    await expect.poll(heightOf(terminal)).toBeGreaterThanOrEqual(least);
    await page.keyboard.press('3');
    const request = page.getByRole('region', { name: 'Requests', exact: true }).locator('td button').first();
    await expect.poll(heightOf(request)).toBeGreaterThanOrEqual(least);
    await context.close();
  });
