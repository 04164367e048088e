/** Opens the scene for an example's Pod, in the built page. */
import type { Page } from '@playwright/test';
import { LATER_IN_US, type SceneExample } from '../../src/ui/scene/testing/examples.ts';
import type { Session } from '../../src/ui/session/session.ts';
import { pauseWorld, performAndAdvance, waitForWorld } from './moments.ts';

declare global {
  interface Window {
    __orreryFirstPage?: Session;
  }
}

const SETUP_IN_US = 30_000_000;
/** Long enough for a Pod to count as stalled. */
const STORY_IN_US = 55_000_000;

/** Leaves the playhead at the end of the first step. */
export async function openScene(
  page: Page,
  { preset, setup, files, line, fault, later }: SceneExample,
): Promise<void> {
  await waitForWorld(page);
  await page.evaluate((name) => window.__orrery.changeWorld(name), preset);
  await page.waitForFunction((name) => window.__orrery.state.world === name, preset);
  await pauseWorld(page);
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: setup, files }, SETUP_IN_US);
  if (fault !== undefined) await performAndAdvance(page, { kind: 'fault', fault }, 1000);
  const spanInUs = later === undefined ? STORY_IN_US : LATER_IN_US;
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files }, spanInUs);
  if (later !== undefined) await performAndAdvance(page, later, STORY_IN_US);
  await page.evaluate(() => {
    const session = window.__orrery;
    const pod = session.trace.objectWrites
      .map(({ key }) => key)
      .filter((key, i, keys) => key.startsWith('pods/default/web') && keys.indexOf(key) === i)
      .at(-1);
    const under = { kind: 'cluster' } as const;
    session.set({ canvas: pod === undefined ? under : { kind: 'decision', pod, under }, banners: [] });
  });
  await page.waitForFunction(() => window.__orrery.storySteps[0]?.kind === 'motion');
  await showSceneFrame(page, 0, 1);
}

/** Opens the first page over a page that has skipped it. */
export async function openFirstPage(page: Page): Promise<void> {
  await waitForWorld(page);
  await page.evaluate(() => location.assign('#intro'));
  await waitForFirstPage(page);
}

/** Waits until the first page shows its scene and knows the whole story. */
export async function waitForFirstPage(page: Page): Promise<void> {
  await page.locator('[data-motion="submit"]').waitFor({ timeout: 90_000 });
  await page.evaluate(async (inUs) => {
    const session = window.__orreryFirstPage;
    await session?.waitForFrontier(session.playhead.us + inUs);
  }, STORY_IN_US);
}

/** Shows a step of the scene at a share of its motion, and waits until it is drawn. */
export async function showSceneFrame(page: Page, index: number, share: number): Promise<void> {
  await page.evaluate(
    async ([at, t]) => {
      const { playhead, storySteps } = window.__orreryFirstPage ?? window.__orrery;
      const step = storySteps[at];
      if (step === undefined) throw new Error(`The scene has no step ${at + 1}.`);
      const us = step.atUs + (step.standUs - step.atUs) * t;
      playhead.seek(us);
      // Seeking goes to whole microseconds, and a short motion has only a few.
      if (step.standUs - step.atUs < 100) playhead.place(us, playhead.playedToUs);
      await document.fonts.ready;
      await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    },
    [index, share] as const,
  );
}
