import { waitForWorld } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';

test('the Website example fails a fault test, and the failure travels in a link', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await openTab(page, 'Code');
  await press('Website controller');
  await press('Load');
  await page.waitForFunction(() =>
    window.__orrery.trace.notes.some(({ code }) => code === 'js-controller.loaded'),
  );
  await press('Create a Website');
  await page.waitForFunction(() => {
    const { trace, playhead } = window.__orrery;
    return trace.objectsAt(playhead.us, 'deployments.apps/default/').length > 0;
  });
  await press('Run tests');
  await expect(page.getByText('Seed 1: expected 1 Deployment for fault-test/blog, found 2.')).toBeVisible();
  await press('Replay failure');
  await page.waitForFunction(() => window.__orrery.state.xray !== null);
  const inside = page.getByRole('group', { name: /^Inside the controller/ });
  await expect(inside).toContainText('Informer cache');
  await expect(page.getByText(/^(?:Reconciling|Idle)$/)).toBeInViewport({ ratio: 1 });

  await page.goto(await shareLink(page));
  await page.reload();
  await waitForWorld(page);
  const count = await page.evaluate(async () => {
    const session = window.__orrery;
    const endUs = session.playhead.us + 5e6;
    await session.waitForFrontier(endUs);
    return session.trace.objectsAt(endUs, 'deployments.apps/fault-test/').length;
  });
  expect(count).toBe(2);
});
