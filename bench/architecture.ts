/** How soon the Architecture view runs, and its frame time in each layer. The goals are 5 s and a p95 of 17 ms. */
import type { Page } from '@playwright/test';
import { waitForArchitecture } from '../scripts/browser/moments.ts';
import { openPageHarness } from '../scripts/browser/page.ts';
import { FRAMES, type Frames, type FrameTimer, giveTimer, WARM_FRAMES, withWork } from './frame-timer.ts';

const print = (result: object) =>
  process.stdout.write(`${JSON.stringify({ bench: 'architecture', ...result })}\n`);

const timeFrames = (page: Page): Promise<Frames> =>
  page.evaluate(
    ([warm, frames]) =>
      (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(warm, frames, () => undefined),
    [WARM_FRAMES, FRAMES] as const,
  );

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    const page = await harness.open(
      {},
      async (blank) => {
        await blank.addInitScript(giveTimer);
      },
      '/?view=architecture',
    );
    const sinceNavigation = () => page.evaluate(() => Math.round(performance.now()));
    await page
      .getByRole('button', { name: /^Prometheus/ })
      .first()
      .waitFor({ timeout: 90_000 });
    const pictureInMs = await sinceNavigation();
    await waitForArchitecture(page);
    print({ picture_ms: pictureInMs, traffic_ms: await sinceNavigation() });
    for (const layer of ['overview', 'traffic', 'logs'] as const) {
      await page.evaluate(
        (name) => window.__orrery.set({ canvas: { kind: 'architecture', layer: name, tour: null } }),
        layer,
      );
      print({ layer, ...(await withWork(page, timeFrames)) });
    }
  } finally {
    await harness.close();
  }
}
