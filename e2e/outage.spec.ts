import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('the outage timeline keeps a readable column for its explanations @full', async ({ stage: page }) => {
  await page.evaluate(() => window.__orrery.changeWorld('standard+dns+prometheus+logs'));
  await waitForWorld(page);
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: 'kubectl version' }, 45e6);
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }, 120e6);
  await page.evaluate(() => window.__orrery.set({ mode: 'learn', depth: 2, xray: 'outage' }));

  const timeline = page.getByRole('region', { name: 'Outage timeline' });
  const explanation = timeline.getByText('pending, to ignore brief failures');
  await explanation.waitFor({ state: 'attached' });
  expect((await explanation.boundingBox())?.width).toBeGreaterThan(150);
  await expect(explanation).toBeInViewport({ ratio: 1 });
  await expect(timeline.getByRole('heading', { name: /^Logs/ })).toBeInViewport({ ratio: 1 });
});
