/** What the frame tests in Node cannot see: real fonts, real colours and the page around the stage. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { measureText } from '../src/ui/diagram/measure-text.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

const STAGE = '[data-form="stage"]';

/** Each text with its font, its width, and its contrast to the shapes that are painted below it. */
const textsOn = (page: Page) =>
  page.locator('[data-card="stage"]').evaluate((root) => {
    const pixel = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
    const luminanceAfter = (colours: readonly string[]) => {
      for (const colour of colours) Object.assign(pixel, { fillStyle: colour }).fillRect(0, 0, 1, 1);
      const linear = [...pixel.getImageData(0, 0, 1, 1).data].map(
        (value) => ((value / 255 + 0.055) / 1.055) ** 2.4,
      );
      return [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => sum + weight * (linear[i] ?? 0), 0.05);
    };
    const painted = [...root.querySelectorAll('rect, path, text')];
    return [...root.querySelectorAll('text')].map((text) => {
      const { x, y, width, height } = text.getBBox();
      const style = getComputedStyle(text);
      const below = painted
        .slice(0, painted.indexOf(text))
        .filter(
          (shape) =>
            shape instanceof SVGGeometryElement &&
            shape.isPointInFill({ x: x + width / 2, y: y + height / 2 }),
        )
        .map((shape) => getComputedStyle(shape).fill)
        .filter((fill) => fill !== 'none');
      const ratio =
        luminanceAfter([getComputedStyle(document.body).backgroundColor, ...below]) /
        luminanceAfter([style.fill]);
      const font = {
        size: Number.parseFloat(style.fontSize),
        isBold: style.fontWeight !== '500',
        isMono: style.fontFamily.includes('Mono'),
      };
      return {
        text: text.textContent,
        font,
        width: text.getComputedTextLength(),
        contrast: Math.max(ratio, 1 / ratio),
      };
    });
  });

test('the text of a replay and of Live has its measured width and enough contrast', async ({ page }) => {
  const run = (line: string, inUs: number) =>
    performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, inUs);
  const setTheme = async (theme: 'light' | 'dark') => {
    await page.evaluate((name) => window.__orrery.set({ theme: name }), theme);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
  };
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  await run('kubectl create deployment web --image=nginx:1.27 --replicas=3', 15_000_000);
  const steps = page.getByRole('list', { name: 'Chapters and steps' }).getByRole('button');

  await test.step('a replay takes the whole width, and is accessible', async () => {
    await page.getByRole('button', { name: /^Replay:/ }).click();
    await expect(steps).toHaveCount(7);
    await expect(page.locator(STAGE)).toContainText('nginx:1.27');
    expect((await page.locator(STAGE).boundingBox())?.width).toBe(page.viewportSize()?.width);
    await expect(page.locator('[data-session="t1"] textarea')).toBeHidden();
    await steps.nth(1).click();
    await expectAccessible(page, 'a replay');
  });

  await test.step('each step of the replay, in both themes', async () => {
    await page.evaluate(() => document.fonts.ready);
    for (const theme of ['light', 'dark'] as const) {
      await setTheme(theme);
      for (const step of await steps.all()) {
        await step.click();
        await expect(step).toHaveAttribute('aria-current', 'step');
        const texts = await textsOn(page);
        expect(texts.length).toBeGreaterThan(10);
        // The sign comes from a system font.
        expect(
          texts.filter(
            ({ text, font, width }) => text !== '≠' && Math.abs(width - measureText(text, font)) > 1,
          ),
        ).toEqual([]);
        expect(texts.filter(({ contrast }) => contrast < 4.5)).toEqual([]);
      }
    }
    await page.getByRole('button', { name: 'Back to Live' }).click();
  });

  await test.step('Live with Services, a failing Pod and a cordoned node, in both themes', async () => {
    for (const line of [
      'kubectl run web --image=nginx:1.27; kubectl run typo --image=nginx:nope; kubectl cordon node-3',
      'for name in a b c d e; do kubectl create service clusterip $name --tcp=80; done',
      'kubectl expose pod web --port=80',
    ])
      await run(line, 8_000_000);
    await page.getByRole('button', { name: 'Show all Services' }).click();
    await expect(page.getByRole('button', { name: /^Service / })).toHaveCount(6);
    for (const theme of ['dark', 'light'] as const) {
      await setTheme(theme);
      expect((await textsOn(page)).filter(({ contrast }) => contrast < 4.5)).toEqual([]);
    }
  });
});
