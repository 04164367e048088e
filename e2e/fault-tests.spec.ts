import { waitForWorld } from '../scripts/browser/moments.ts';
import { openTab } from './support/controls.ts';
import { expect, test } from './support/test-fixture.ts';

test('fault tests run in a second worker, and the replay of a failure fits the window', {
  tag: '@full',
}, async ({ page }) => {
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
  await press('Replay failure');
  await expect(page.getByRole('group', { name: /^Inside the controller/ })).toBeVisible();
  await expect(page.getByText(/^(?:Reconciling|Idle)$/)).toBeInViewport({ ratio: 1 });
});
