import type { Page } from '@playwright/test';
import { settle, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

/** The width of the terminal's screen in characters of its own font. */
const columnsOf = (page: Page): Promise<number> =>
  page.locator('[data-session="t1"] .xterm-screen').evaluate((screen) => {
    const context = new OffscreenCanvas(1, 1).getContext('2d');
    if (context === null) return 0;
    context.font = getComputedStyle(screen.querySelector('.xterm-rows') ?? screen).font;
    return Math.round(screen.clientWidth / context.measureText('x').width);
  });

const VISIBLE_CONTROLS = 'button, input, select, textarea, [role="slider"], [role="separator"]';

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 1280, height: 720 },
])
  test(`the Playground has a tall terminal beside the scene, and few controls, at ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto('/?mode=playground');
    await waitForWorld(page);
    await runInTerminal(page, 'kubectl create deployment web --image=nginx:1.27');
    await expect(page.getByRole('application', { name: 'Cluster' })).toHaveAttribute(
      'data-form',
      'scene-compact',
    );
    expect(await terminalOf(page).getByRole('listitem').count()).toBeGreaterThanOrEqual(26);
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
    await expect(page.locator('[data-submit-bar] button')).toHaveCount(4);

    await page.getByRole('button', { name: 'etcd', exact: true }).click();
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    await expect(inspector).toHaveAttribute('data-side', 'right');
    await settle(page);
    expect(await columnsOf(page)).toBeGreaterThanOrEqual(80);
    await expectAccessible(page, 'the Playground with the inspector');
  });
