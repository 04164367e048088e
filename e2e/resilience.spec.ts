import { computeFirstPodLifecycle } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { podRow } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, hashesAt, nowUs } from './support/time.ts';

test.use({ showsPods: true, depth: 2 });

test('an engine that hangs is said so and replaced at the same instant', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 8_000_000);
  const placeUs = await nowUs(page);
  const before = await hashesAt(page, [placeUs]);
  await page.evaluate(() => window.__orrery.ask({ kind: 'misbehave', how: 'spin' }, () => true));
  const status = page.getByRole('status');
  await expect(status.filter({ hasText: 'The simulator is busy.' })).toBeVisible();
  await expect(status.filter({ hasText: 'stopped responding and was restarted' })).toBeVisible();
  await expect(podRow(page, 'web')).toContainText('Running');
  expect(await nowUs(page)).toBe(placeUs);
  expect(await hashesAt(page, [placeUs])).toEqual(before);
  await expect(status.filter({ hasText: 'The simulator is busy.' })).toHaveCount(0);
  await advanceBy(page, 1_000_000);
});

test('an engine that breaks is said so and replaced at the same instant', async ({ stage: page }) => {
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 8_000_000);
  const placeUs = await nowUs(page);
  const before = await hashesAt(page, [placeUs]);
  await page.evaluate(() => window.__orrery.ask({ kind: 'misbehave', how: 'throw' }, () => true));
  await expect(
    page.getByRole('status').filter({ hasText: 'The simulator crashed and was restarted.' }),
  ).toBeVisible();
  await expect(podRow(page, 'web')).toContainText('Running');
  expect(await nowUs(page)).toBe(placeUs);
  expect(await hashesAt(page, [placeUs])).toEqual(before);
  await advanceBy(page, 1_000_000);
});

test('a command that cannot be carried out is answered in words, and nothing else happens', {
  tag: '@full',
}, async ({ stage: page }) => {
  await page.evaluate(() => window.__orrery.switchBranch('nowhere'));
  const said = page.getByRole('status').filter({ hasText: 'there is no branch "nowhere"' });
  await expect(said).toBeVisible();
  await said.getByRole('button', { name: 'Close' }).click();
  await expect(said).toHaveCount(0);
  await advanceBy(page, 1_000_000);
});

test('a whole first Pod asks no host but its own', { tag: '@full' }, async ({ page, baseURL }) => {
  const strangers: string[] = [];
  page.on('request', (request) => {
    const url = request.url();
    const own = url.startsWith(baseURL ?? '') || url.startsWith('data:') || url.startsWith('blob:');
    if (!own) strangers.push(url);
  });
  await page.goto('/');
  await computeFirstPodLifecycle(page);
  await page.getByRole('tab', { name: 'Editor' }).click();
  for (const tab of ['Resources', 'Events', 'Trace', 'Faults']) await openTab(page, tab);
  await page.evaluate(() => window.__orrery.set({ depth: 3 }));
  await expect(page.getByRole('region', { name: 'Requests', exact: true })).toBeVisible();
  expect(strangers).toEqual([]);
});
