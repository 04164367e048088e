import type { Locator } from '@playwright/test';
import { expect, test } from './support/test-fixture.ts';

test('the search finds one fault by its name and carries it out; what it does not know leads back to everything', async ({
  stage: page,
}) => {
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog', { name: 'Search and run' });
  const line = search.getByRole('combobox');
  await line.fill('xyzzy');
  await search.getByRole('button', { name: 'Show everything' }).click();
  await expect(line).toHaveValue('');
  // An item that runs a line tells it first.
  await line.fill('kubectl cordon node-2');
  await expect(search.getByRole('button', { name: 'Show everything' })).toHaveCount(0);
  await search.getByText('The command and its API calls').click();
  await expect(search.getByRole('list', { name: 'API calls' })).toContainText('PATCH /api/v1/nodes/node-2');
  await line.fill('crash etcd-2');
  await search.getByRole('option', { name: 'Crash etcd-2' }).click();
  await expect(search).toHaveCount(0);
  await expect(page.getByRole('main').getByRole('button', { name: 'etcd-2, crashed' })).toBeVisible();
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
    const page = await context.newPage();
    await page.goto('/');
    await page.getByRole('button', { name: 'Run your first Pod' }).click();
    await page.keyboard.press('2');
    const heightOf = (target: Locator) => async () => (await target.boundingBox())?.height ?? 0;
    const terminal = page.getByRole('tab', { name: 'Terminal t1', exact: true });
    await expect.poll(heightOf(terminal)).toBeGreaterThanOrEqual(least);
    await page.keyboard.press('3');
    const request = page.getByRole('region', { name: 'Requests', exact: true }).locator('td button').first();
    await expect.poll(heightOf(request)).toBeGreaterThanOrEqual(least);
    await context.close();
  });
