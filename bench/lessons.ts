/** The frame time while lesson steps play their motions. The goal is a p95 of 17 ms. */
import type { Page } from '@playwright/test';
import { openPageHarness } from '../scripts/browser/page.ts';
import { FRAMES, type Frames, type FrameTimer, giveTimer, WARM_FRAMES, withWork } from './frame-timer.ts';

/** A packet's path, and a stream of requests that splits by weight. */
const STEPS = ['kube-proxy-stopped:3', 'canary@5'] as const;

/** Presses Next whenever no motion is playing. */
const timeFrames = (page: Page): Promise<Frames> =>
  page.evaluate(
    ([warm, frames]) =>
      (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(warm, frames, () => {
        const { playhead, state } = window.__orrery;
        if (!playhead.isInMotion && !playhead.isActing && !state.searching) playhead.step(1, 'storyStep');
      }),
    [WARM_FRAMES, FRAMES] as const,
  );

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    for (const from of STEPS) {
      const page = await harness.open(
        {},
        async (blank) => {
          await blank.addInitScript(giveTimer);
        },
        `/#${from}`,
      );
      await page.locator('[data-step]').waitFor({ state: 'attached', timeout: 90_000 });
      const frames = await withWork(page, timeFrames);
      const until = await page.locator('[data-step]').getAttribute('data-step');
      process.stdout.write(`${JSON.stringify({ bench: 'lessons', from, until, ...frames })}\n`);
      await page.context().close();
    }
  } finally {
    await harness.close();
  }
}
