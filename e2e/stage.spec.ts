/** What the frame tests in Node cannot see: real fonts, real colours and the page around the stage. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { measureText } from '../src/ui/diagram/measure-text.ts';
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

test.beforeEach(async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
  const line = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 15_000_000);
});

test('a replay has the whole width, and its text is as wide as measured and has contrast', async ({
  page,
}) => {
  await page.getByRole('button', { name: /^Replay:/ }).click();
  const steps = page.getByRole('list', { name: 'Chapters of the replay' }).getByRole('button');
  await expect(steps).toHaveCount(6);
  await expect(page.locator(STAGE)).toContainText('nginx:1.27');
  expect((await page.locator(STAGE).boundingBox())?.width).toBe(page.viewportSize()?.width);
  await page.evaluate(() => document.fonts.ready);
  for (const theme of ['light', 'dark'] as const) {
    await page.evaluate((name) => window.__orrery.set({ theme: name }), theme);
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
});

test('a fault is replayed from the canvas', async ({ page }) => {
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } },
    1_000_000,
  );
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await page.getByRole('button', { name: /^The Pods stay on node-2/ }).click();
  await expect(page.getByRole('img', { name: /50 s grace period.*300 s toleration/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('#map')).toContainText('API says Ready');
});

test('Live names the latest Service, lists the others on a click, and has contrast', async ({ page }) => {
  const scene = page.getByRole('application', { name: 'Cluster' });
  const services = scene.getByRole('button', { name: /^Service / });
  const lines = [
    'kubectl run web --image=nginx:1.27; kubectl run typo --image=nginx:nope; kubectl cordon node-3',
    ['a', 'b', 'c', 'd', 'e'].map((name) => `kubectl create service clusterip ${name} --tcp=80`).join('; '),
    'kubectl expose pod web --port=80',
  ];
  for (const line of lines)
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);
  await expect(services.filter({ hasText: 'web' })).toBeVisible();
  expect(await services.count()).toBeLessThan(6);
  await scene.getByRole('button', { name: 'Show all Services' }).click();
  await expect(services).toHaveCount(6);
  for (const theme of ['light', 'dark'] as const) {
    await page.evaluate((one) => window.__orrery.set({ theme: one }), theme);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    expect((await textsOn(page)).filter(({ contrast }) => contrast < 4.5)).toEqual([]);
  }
});
