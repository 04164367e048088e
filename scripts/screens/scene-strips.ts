/** Film strips of the scene: the start, middle and end of each step of an example. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { SceneExample } from '../../src/ui/scene/testing/examples.ts';
import { FIRST_VISIT, type PageHarness } from '../browser/page.ts';
import { openScene, showSceneFrame, waitForFirstPage } from '../browser/scene.ts';
import { type ClusterStory, openClusterStory } from './cluster-stories.ts';
import { type Screenshot, saveContactSheet } from './contact-sheet.ts';
import type { LessonSheetOptions } from './lesson-sheets.ts';

const MOMENTS = { start: 0.2, middle: 0.6, end: 1 } as const;

export interface StripOptions extends Pick<LessonSheetOptions, 'folder' | 'size' | 'look'> {
  /** Leaves out the captions, for a reader who is to judge the picture alone. */
  readonly isBlind: boolean;
  /** Renders only the end of each step. */
  readonly isQuick: boolean;
  readonly hasTouch: boolean;
}

async function openPodStory(
  page: Page,
  example: SceneExample,
  isFirstPage: boolean,
): Promise<readonly number[]> {
  await (isFirstPage ? waitForFirstPage(page) : openScene(page, example));
  return page.evaluate(() => [...(window.__orreryFirstPage ?? window.__orrery).storySteps.keys()]);
}

/** Writes each frame to a folder named after the example, and a sheet of them beside it. */
export async function renderSceneStrip(
  harness: PageHarness,
  name: string,
  example: SceneExample | ClusterStory,
  { folder, size, look, isBlind, isQuick, hasTouch }: StripOptions,
): Promise<void> {
  const isFirstPage = name === 'first-pod';
  const page = await harness.open({ viewport: size, hasTouch }, undefined, isFirstPage ? FIRST_VISIT : '/');
  const indexes = await ('state' in example
    ? openClusterStory(page, example)
    : openPodStory(page, example, isFirstPage));
  await page.evaluate((change) => window.__orrery.set(change), look);
  await page.waitForLoadState('networkidle');

  const frames: Screenshot[] = [];
  for (const [place, index] of indexes.entries())
    for (const [moment, share] of Object.entries(MOMENTS).slice(isQuick ? -1 : 0)) {
      await showSceneFrame(page, index, share);
      const caption = `${String(place + 1).padStart(2, '0')}-${moment}`;
      const png = await (isBlind ? page.locator('#map') : page).screenshot({
        path: join(folder, name, `${caption}.png`),
      });
      frames.push({ caption, png, widthInPx: size.width, hasProblems: false });
    }
  const columns = size.width < size.height ? 6 : 3;
  const rows = Array.from({ length: Math.ceil(frames.length / columns) }, (_, row) =>
    frames.slice(row * columns, (row + 1) * columns),
  );
  await saveContactSheet(page, rows, join(folder, `${name}.png`));
  await page.context().close();
}
