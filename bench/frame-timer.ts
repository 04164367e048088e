/** Times the frames of a page. */
import type { Page } from '@playwright/test';

export const WARM_FRAMES = 120;
export const FRAMES = 600;

export interface Frames {
  readonly p50_ms: number;
  readonly p95_ms: number;
  readonly max_ms: number;
}

/** Main thread time per frame. Unlike the time between frames, it shows how much headroom there is. */
interface Work {
  readonly work_ms: number;
  readonly script_ms: number;
}

/** Times the gaps between frames after `warm` of them, and calls `each` in every frame. */
export type FrameTimer = (warm: number, frames: number, each: (nowInMs: number) => void) => Promise<Frames>;

/** Adds the main thread's CPU time per frame, which means something on a busy machine too. */
export async function withWork(page: Page, measure: (page: Page) => Promise<Frames>): Promise<Frames & Work> {
  const browser = await page.context().newCDPSession(page);
  await browser.send('Performance.enable', { timeDomain: 'threadTicks' });
  const secondsNow = async () => {
    const { metrics } = await browser.send('Performance.getMetrics');
    const secondsOf = (name: string): number => metrics.find((metric) => metric.name === name)?.value ?? 0;
    return { work: secondsOf('TaskDuration'), script: secondsOf('ScriptDuration') };
  };
  const before = await secondsNow();
  const times = await measure(page);
  const after = await secondsNow();
  await browser.detach();
  const perFrame = (seconds: number): number => Math.round((seconds * 10_000) / (WARM_FRAMES + FRAMES)) / 10;
  return {
    ...times,
    work_ms: perFrame(after.work - before.work),
    script_ms: perFrame(after.script - before.script),
  };
}

/** An init script that defines `window.__timeFrames`. */
export function giveTimer(): void {
  const timer: FrameTimer = (warm, frames, each) =>
    new Promise((done) => {
      const gaps: number[] = [];
      let last = 0;
      let seen = 0;
      const frame = (nowInMs: number): void => {
        each(nowInMs);
        if (seen > warm) gaps.push(nowInMs - last);
        last = nowInMs;
        seen += 1;
        if (gaps.length < frames) {
          requestAnimationFrame(frame);
          return;
        }
        gaps.sort((a, b) => a - b);
        const of = (share: number): number =>
          Math.round((gaps[Math.min(gaps.length - 1, Math.floor(gaps.length * share))] ?? 0) * 10) / 10;
        done({ p50_ms: of(0.5), p95_ms: of(0.95), max_ms: of(1) });
      };
      requestAnimationFrame(frame);
    });
  (globalThis as unknown as { __timeFrames: FrameTimer }).__timeFrames = timer;
}
