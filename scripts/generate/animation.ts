/** Records the first Pod's story as an animated PNG for the README. */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';
import type { Locale } from '../../src/ui/kit/i18n.ts';
import { FIRST_VISIT, type PageHarness } from '../browser/page.ts';
import { showSceneFrame, waitForFirstPage } from '../browser/scene.ts';

// The package's types describe its default export as if it were the module.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

const VIEWPORT = { width: 1280, height: 720 };
/** A moving camera changes every pixel, so the size and the frame rate are kept low. */
const SCALE = 0.7;
const FRAMES_PER_STEP = 10;
const DELAY_IN_MS = { motion: 100, hold: 1100 } as const;
const COLOURS = 64;

/** The picture is a function of the playhead, so the frames are taken one seek at a time. */
export async function recordAnimation(harness: PageHarness, locale: Locale, path: string): Promise<void> {
  const page = await harness.open({ viewport: VIEWPORT, deviceScaleFactor: SCALE }, undefined, FIRST_VISIT);
  await waitForFirstPage(page);
  const stepCount = await page.evaluate((language) => {
    window.__orrery.set({ theme: 'dark', locale: language });
    return window.__orreryFirstPage?.storySteps.length ?? 0;
  }, locale);
  const frames: ArrayBuffer[] = [];
  const delays: number[] = [];
  for (let step = 0; step < stepCount; step += 1)
    for (let frame = step === 0 ? FRAMES_PER_STEP : 1; frame <= FRAMES_PER_STEP; frame += 1) {
      await showSceneFrame(page, step, frame / FRAMES_PER_STEP);
      const png = new Uint8Array(await page.screenshot({ animations: 'disabled' }));
      frames.push(...upng.toRGBA8(upng.decode(png.buffer)));
      delays.push(frame === FRAMES_PER_STEP ? DELAY_IN_MS.hold : DELAY_IN_MS.motion);
    }
  await page.context().close();
  const [width, height] = [Math.round(VIEWPORT.width * SCALE), Math.round(VIEWPORT.height * SCALE)];
  writeFileSync(path, new Uint8Array(upng.encode(frames, width, height, COLOURS, delays)));
}
