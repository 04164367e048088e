import { expect, test } from './support/test-fixture.ts';

test.use({ isSmooth: true });

const FRAMES = 60;

test('while the cluster plays, the clock and the timeline are painted anew and the map is not', {
  tag: '@full',
}, async ({ stage: page, browser }) => {
  const frames = () =>
    page.evaluate(async (count) => {
      for (let i = 0; i < count; i += 1) await new Promise(requestAnimationFrame);
    }, FRAMES);
  await expect(page.getByRole('textbox', { name: 'Type a kubectl command.' })).toBeAttached();
  await page.evaluate(() => window.__orrery.playhead.play());
  await frames();
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] });
  await frames();
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as {
    readonly traceEvents: readonly { readonly name: string }[];
  };
  const countOf = (wanted: string) => traceEvents.filter(({ name }) => name === wanted).length;
  // The clock is laid out once a frame. The map alone has twelve tiles.
  const tilesPerFrame = countOf('RasterTask') / countOf('Layout');
  expect(tilesPerFrame).toBeGreaterThan(0);
  expect(tilesPerFrame).toBeLessThan(7);
});
