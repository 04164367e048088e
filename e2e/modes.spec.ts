import type { Page } from '@playwright/test';
import { settle, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { openTab } from './support/controls.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

/** The width of the terminal's screen in characters of its own font. */
const columnsOf = (page: Page): Promise<number> =>
  page.locator('[data-session="t1"] .xterm-screen').evaluate((screen) => {
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    if (context === null) return 0;
    context.font = getComputedStyle(screen.querySelector('.xterm-rows') ?? screen).font;
    return Math.round(screen.clientWidth / context.measureText('x').width);
  });

const VISIBLE_CONTROLS = 'button, input, select, textarea, [role="slider"], [role="separator"]';

const inspectorOf = (page: Page) => page.getByRole('complementary', { name: 'Evidence' });

async function expectRoomyLayout(page: Page): Promise<void> {
  await expect(page.getByRole('application', { name: 'Cluster' })).toHaveAttribute(
    'data-form',
    'scene-compact',
  );
  await expect.poll(() => terminalOf(page).getByRole('listitem').count()).toBeGreaterThanOrEqual(26);
  // The scene's shapes, its Submit bar and the timeline's marks are no separate controls.
  const count = await page
    .locator(VISIBLE_CONTROLS)
    .evaluateAll(
      (all) =>
        all.filter(
          (one) =>
            one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
            !one.closest('.react-flow, [data-submit-bar], [data-kind]'),
        ).length,
    );
  expect(count).toBeLessThanOrEqual(32);
  await expect(page.locator('[data-submit-bar] button')).toHaveCount(3);

  await settle(page);
  expect(await columnsOf(page)).toBeGreaterThanOrEqual(80);
  await page.getByRole('button', { name: 'etcd', exact: true }).click();
  await page.locator('[data-actions-menu]').getByRole('button', { name: 'Details' }).click();
  await expect(inspectorOf(page).getByRole('heading', { name: /^etcd/ })).toBeVisible();
  await settle(page);
  const scene = await page.locator('#map').boundingBox();
  const panel = await inspectorOf(page).boundingBox();
  expect((scene?.x ?? 0) + (scene?.width ?? 0)).toBeLessThanOrEqual((panel?.x ?? 0) + 1);
  await expectAccessible(page, 'the Playground with the inspector');
  await page.evaluate(() => window.__orrery.select(null));
  await expect(inspectorOf(page)).toBeHidden();
}

async function inspectFromTable(page: Page, tableResource: string, kind: string): Promise<void> {
  await page.evaluate(
    (resource) => window.__orrery.set({ selection: null, bottomTab: 'resources', tableResource: resource }),
    tableResource,
  );
  await page
    .getByRole('region', { name: `${kind} objects` })
    .getByRole('button', { name: 'web' })
    .click();
}

test('the Playground fits a small laptop, and its views are accessible', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await runInTerminal(page, 'kubectl create deployment web --image=nginx:1.27');
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Redo' })).toBeHidden();
  await test.step('a tall terminal and few controls at 1280 px', () => expectRoomyLayout(page));
  await page.setViewportSize({ width: 1366, height: 768 });
  await settle(page);
  await test.step('a tall terminal and few controls at 1366 px', () => expectRoomyLayout(page));

  await runInTerminal(page, 'kubectl expose deployment web --port=80 --selector=app=wbe');
  await advanceBy(page, 60_000_000);
  await test.step('an object’s rows and the Diagnosis tab', async () => {
    await openTab(page, 'Resources');
    await inspectFromTable(page, 'deployments.apps', 'Deployment');
    await inspectorOf(page).getByRole('button', { name: 'Related objects' }).click();
    await expect(inspectorOf(page)).toContainText('ReplicaSet');
    await expectAccessible(page, 'an object’s related objects');
    await inspectFromTable(page, 'services', 'Service');
    await inspectorOf(page)
      .getByRole('tab', { name: /^Diagnosis/ })
      .click();
    await expect(inspectorOf(page)).toContainText('Root cause');
    await expectAccessible(page, 'the Diagnosis tab');
  });

  await test.step('the Objects view', async () => {
    await page.evaluate(() => window.__orrery.set({ selection: null, canvas: { kind: 'objects' } }));
    await expect(page.getByRole('button', { name: /^Service web, No endpoints/ })).toBeVisible();
    await settle(page);
    await expectAccessible(page, 'the Objects view');
  });
});
