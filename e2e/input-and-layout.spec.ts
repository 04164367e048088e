/** The layout of zoomed and narrow windows. */
import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, goTo, playLatest, settle } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

/** Buttons beyond the window's sides that no scrolling reaches. The scene has its own zoom. */
const unreachableButtons = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const scrolls = (element: Element | null): boolean =>
      element !== null &&
      element !== document.body &&
      ((/auto|scroll/.test(getComputedStyle(element).overflowX) &&
        element.scrollWidth > element.clientWidth) ||
        scrolls(element.parentElement));
    return [...document.querySelectorAll('button')].flatMap((button) => {
      const { left, right } = button.getBoundingClientRect();
      const isOut = (left < -1 || right > innerWidth + 1) && !button.closest('#map') && !scrolls(button);
      return isOut ? [button.ariaLabel ?? button.innerText] : [];
    });
  });

async function expectReachableButtons(page: Page, place: string): Promise<void> {
  for (const [width, height] of [
    [720, 450],
    [320, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const locale of ['en', 'zh-CN'] as const) {
      await page.evaluate((view) => window.__orrery.set(view), { locale });
      await settle(page);
      expect.soft(await unreachableButtons(page), `${place}, ${width} px, ${locale}`).toEqual([]);
    }
  }
}

test('every button is reachable at 200% zoom and at 320 px, in both languages', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await goTo(page, { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5 });
  await expectReachableButtons(page, 'Live');
  await playLatest(page);
  await expectReachableButtons(page, 'a chapter');
});
