/** Browser zoom, which makes the window smaller in CSS pixels and each of them larger. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { showSceneFrame } from '../scripts/browser/scene.ts';
import { drawnTexts, smallTexts } from '../scripts/browser/small-texts.ts';
import { expect, test } from './support/test-fixture.ts';

/** The screen of a 1280×720 laptop, without the browser's bars. */
const WINDOW = { width: 1280, height: 600 };
const ZOOMS = [1.5, 2];
/** A wide picture enlarges a few names beyond this size to fill its room. A narrow one does not. */
const HEADLINE_IN_PX = 24;

test.use({ viewport: WINDOW, contextOptions: { reducedMotion: 'reduce' } });

/** The size of each text in device pixels. A text that is there several times counts with its smallest. */
async function sizesOf(page: Page, zoom: number): Promise<ReadonlyMap<string, number>> {
  await page.evaluate(
    () => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))),
  );
  const texts = (await drawnTexts(page)).toSorted((a, b) => b.sizeInPx - a.sizeInPx);
  return new Map(texts.map(({ text, sizeInPx }) => [text, sizeInPx * zoom]));
}

async function expectLegibleWhenZoomed(page: Page, landmark: string): Promise<void> {
  await expect(page.locator('#map svg text').filter({ hasText: landmark }).first()).toBeVisible();
  const usual = await sizesOf(page, 1);
  for (const zoom of ZOOMS) {
    await page.setViewportSize({ width: Math.round(WINDOW.width / zoom), height: WINDOW.height / zoom });
    const smaller = async () =>
      [...(await sizesOf(page, zoom))].filter(
        ([text, size]) => size < Math.min(usual.get(text) ?? 0, HEADLINE_IN_PX),
      );
    await expect.poll(smaller, `at ${zoom * 100}%`).toEqual([]);
    expect(await smallTexts(page, 11), `at ${zoom * 100}%`).toEqual([]);
    await expect(page.getByRole('button', { name: /^Next/ })).toBeInViewport({ ratio: 1 });
  }
}

test('zooming in makes no text smaller, and keeps Next in view', { tag: '@full' }, async ({ page }) => {
  const open = async (address: string) => {
    await page.setViewportSize(WINDOW);
    await page.goto(address);
    await waitForWorld(page);
    await expect(page.locator('[data-poster]')).toHaveCount(0);
  };

  await test.step('a lesson’s task', async () => {
    await open('/#it-comes-back:12');
    await expectLegibleWhenZoomed(page, 'shop.yaml');
  });

  await test.step('the wheel over the picture scrolls the page', async () => {
    await page.mouse.move(20, 150);
    await page.mouse.wheel(0, 2000);
    await expect(page.getByRole('button', { name: 'Exit lesson' })).toBeInViewport();
  });

  await test.step('Replay', async () => {
    await open('/?mode=playground');
    const line = 'kubectl create deployment shop --image=nginx --replicas=3';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 12_000_000);
    await page
      .getByRole('button', { name: /Replay/ })
      .first()
      .click();
    await page.waitForFunction(
      () => window.__orrery.state.replay !== null && window.__orrery.storySteps.length > 3,
    );
    await page.evaluate(() => window.__orrery.playhead.pause());
    await showSceneFrame(page, 3, 1);
    await expectLegibleWhenZoomed(page, 'ReplicaSet');
  });

  await test.step('the map', async () => {
    await open('/?view=architecture');
    await page.evaluate(() => window.__orrery.playhead.pause());
    await expectLegibleWhenZoomed(page, 'kubelet');
  });
});
