import type { Request } from '@playwright/test';
import { computeFirstPodLifecycle, waitForWorld } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ hasFirstPage: true });

test('the page contacts no other host, except for a download that the user allows', async ({
  page,
  context,
  baseURL,
}) => {
  const foreign: Request[] = [];
  context.on('request', (request) => {
    if (![String(baseURL), 'data:', 'blob:'].some((own) => request.url().startsWith(own)))
      foreign.push(request);
  });
  // Answers every HTTPS request here, so that none leaves this computer.
  await context.route(/^https:/, (route) =>
    route.fulfill({
      headers: { 'access-control-allow-origin': '*' },
      body: '{apiVersion: v1, kind: ConfigMap, metadata: {name: downloaded}}',
    }),
  );

  await test.step('the first page', async () => {
    await page.goto('/');
    await expect(page.getByRole('button', { name: 'Run your first Pod' })).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('a first Pod, with the lazily loaded panels', async () => {
    await page.goto('/?mode=playground');
    await computeFirstPodLifecycle(page);
    await page.getByRole('tab', { name: 'Editor' }).click();
    for (const tab of ['Resources', 'Events', 'Faults', 'Trace']) await openTab(page, tab);
    await page.getByRole('radio', { name: 'Requests' }).click();
    await expect(page.getByRole('region', { name: 'Requests', exact: true })).toBeVisible();
  });
  expect(foreign.map((request) => request.url())).toEqual([]);

  await test.step('a download sends no cookie and no referrer', async () => {
    await context.addCookies([
      { name: 'id', value: '1', url: 'https://files.acme.io', sameSite: 'None', secure: true },
    ]);
    await page.goto('/?mode=playground');
    await waitForWorld(page);
    await typeLine(page, 'kubectl apply -f https://files.acme.io/map.yaml');
    await page.getByRole('button', { name: 'Allow' }).click();
    await expect(terminalOf(page)).toContainText('configmap/downloaded created');
    expect(foreign.map((request) => request.url())).toEqual(['https://files.acme.io/map.yaml']);
    const headers = await foreign[0]?.allHeaders();
    expect([headers?.['cookie'], headers?.['referer']]).toEqual([undefined, undefined]);
  });
});
