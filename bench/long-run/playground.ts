/** Opens the Playground and moves it through simulated time, for the `long-run` benchmarks. */
import type { Page } from '@playwright/test';
import { waitForWorld } from '../../scripts/browser/moments.ts';
import { openPageHarness } from '../../scripts/browser/page.ts';
import { giveTimer } from '../frame-timer.ts';

export const SECOND_IN_US = 1_000_000;
export const MINUTE_IN_US = 60 * SECOND_IN_US;

export function print(row: string, figures: object): void {
  process.stdout.write(`${JSON.stringify({ bench: `long-run:${row}`, ...figures })}\n`);
}

/** Runs `measure` on a paused Playground in a new browser. */
export async function withPlayground(measure: (page: Page) => Promise<void>): Promise<void> {
  const harness = await openPageHarness();
  try {
    const prepare = async (blank: Page) => {
      await blank.addInitScript(giveTimer);
    };
    const page = await harness.open({ viewport: { width: 1366, height: 768 } }, prepare, '/?mode=playground');
    await waitForWorld(page);
    await page.evaluate(() => window.__orrery.playhead.pause());
    await measure(page);
  } finally {
    await harness.close();
  }
}

/** Runs a command at the playhead, and pauses once the engine has applied it. */
export async function kubectl(page: Page, line: string): Promise<void> {
  await page.evaluate((text) => window.__orrery.kubectl(text), line);
  await pauseAfterAction(page);
}

export async function pauseAfterAction(page: Page): Promise<void> {
  await page.evaluate(() => window.__orrery.playhead.pause());
  await page.waitForFunction(() => !window.__orrery.playhead.isActing, undefined, { timeout: 0 });
}

export function playheadUs(page: Page): Promise<number> {
  return page.evaluate(() => Math.floor(window.__orrery.playhead.us));
}

/** Advances as fast as the engine can. The strides are short, because the window slides behind the playhead. */
export function advanceTo(page: Page, untilUs: number, strideInUs: number): Promise<void> {
  return page.evaluate(
    async (plan) => {
      const session = window.__orrery;
      while (session.playhead.us < plan.untilUs) {
        const us = Math.min(plan.untilUs, Math.floor(session.playhead.us) + plan.strideInUs);
        await session.waitForFrontier(us);
        session.playhead.seek(us);
        await new Promise(requestAnimationFrame);
      }
    },
    { untilUs, strideInUs },
  );
}

export async function advanceBy(page: Page, spanInUs: number, strideInUs = spanInUs): Promise<void> {
  await advanceTo(page, (await playheadUs(page)) + spanInUs, strideInUs);
}

export const secondsSince = (startedAtMs: number): number =>
  Math.round((performance.now() - startedAtMs) / 100) / 10;
