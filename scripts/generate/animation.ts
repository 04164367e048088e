/** Records a submitted Pod's story, and a Pending Pod's remedy, as an animated PNG for the README. */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';
import type { Locale } from '../../src/ui/kit/i18n.ts';
import type { PageHarness } from '../browser/page.ts';
import { showSceneFrame } from '../browser/scene.ts';
import { buttonNamed, openSampleCluster, SUBMIT } from '../screens/hands-on-states.ts';

// The package's types describe its default export as if it were the module.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

const VIEWPORT = { width: 1280, height: 720 };
/** A moving camera changes every pixel, so the size and the frame rate are kept low. */
const SCALE = 0.7;
const FRAMES_PER_STEP = 10;
const DELAY_IN_MS = { motion: 100, hold: 1100, read: 2400 } as const;
const SETTLE_IN_MS = 6000;
const COLOURS = 128;

/** The picture is a function of the playhead, so the frames are taken one seek at a time. */
export async function recordAnimation(harness: PageHarness, locale: Locale, path: string): Promise<void> {
  const page = await harness.open({ viewport: VIEWPORT, deviceScaleFactor: SCALE });
  const frames: ArrayBuffer[] = [];
  const delays: number[] = [];
  const record = async (delayInMs: number) => {
    const png = new Uint8Array(await page.screenshot({ animations: 'disabled' }));
    frames.push(...upng.toRGBA8(upng.decode(png.buffer)));
    delays.push(delayInMs);
  };
  /** Outside the replay, the cluster runs in real time. */
  const recordAfter = async (action: Promise<unknown>, delayInMs: number) => {
    await action;
    await page.waitForTimeout(SETTLE_IN_MS);
    await record(delayInMs);
  };
  await openSampleCluster(page);
  await page.evaluate((language) => window.__orrery.set({ theme: 'dark', locale: language }), locale);
  const submit = buttonNamed(page, SUBMIT);
  await recordAfter(submit.hover(), DELAY_IN_MS.read);
  await submit.click();
  await page.mouse.move(0, 0);
  await page.waitForFunction(() => window.__orrery.state.replay !== null && window.__orrery.playhead.playing);
  // The last step only ends the replay.
  const stepCount = await page.evaluate(() => {
    window.__orrery.playhead.pause();
    return window.__orrery.storySteps.length - 1;
  });
  for (let step = 0; step < stepCount; step += 1)
    for (let frame = 1; frame <= FRAMES_PER_STEP; frame += 1) {
      await showSceneFrame(page, step, frame / FRAMES_PER_STEP);
      await record(frame === FRAMES_PER_STEP ? DELAY_IN_MS.hold : DELAY_IN_MS.motion);
    }
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.__orrery.set({ slowMotion: false }));
  const pending = page.locator('[data-id="kube-scheduler"] [data-pod]');
  while ((await pending.count()) === 0) await recordAfter(submit.click(), DELAY_IN_MS.hold);
  const apply = buttonNamed(page, /^(Apply|应用)$/);
  await recordAfter(pending.click(), DELAY_IN_MS.read);
  await recordAfter(apply.hover(), DELAY_IN_MS.read);
  await recordAfter(apply.click(), DELAY_IN_MS.read);
  await page.context().close();
  const [width, height] = [Math.round(VIEWPORT.width * SCALE), Math.round(VIEWPORT.height * SCALE)];
  writeFileSync(path, new Uint8Array(upng.encode(frames, width, height, COLOURS, delays)));
}
