/** Records the replays of a write and a read as an animated PNG for the README. */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';
import type { Locale } from '../../src/ui/kit/i18n.ts';
import { performAndAdvance } from '../browser/moments.ts';
import type { PageHarness } from '../browser/page.ts';
import { showSceneFrame } from '../browser/scene.ts';
import { buttonNamed, openSampleCluster } from '../screens/hands-on-states.ts';

// The package's types describe its default export as if it were the module.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

const VIEWPORT = { width: 1280, height: 720 };
/** A moving camera changes every pixel, so the size and the frame rate are kept low. */
const SCALE = 0.7;
const FRAMES_PER_STEP = 12;
const DELAY_IN_MS = { motion: 100, hold: 1600, last: 4000 } as const;
const COMMANDS = ['kubectl create deployment hello --image=nginx:1.27 --replicas=3', 'kubectl get pods'];
const COMMAND_IN_US = 15_000_000;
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
  await openSampleCluster(page);
  await page.evaluate((language) => window.__orrery.set({ theme: 'dark', locale: language }), locale);
  await buttonNamed(page, /^(Terminal|终端)$/).click();
  for (const line of COMMANDS) {
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files: {} }, COMMAND_IN_US);
    await page.getByRole('button', { name: line }).click();
    await page.mouse.move(0, 0);
    await page.waitForFunction(
      () => window.__orrery.state.replay !== null && window.__orrery.playhead.playing,
    );
    const stepCount = await page.evaluate(() => {
      window.__orrery.playhead.pause();
      // The last step only ends the replay.
      return window.__orrery.storySteps.length - 1;
    });
    for (let step = 0; step < stepCount; step += 1)
      for (let frame = 1; frame <= FRAMES_PER_STEP; frame += 1) {
        await showSceneFrame(page, step, frame / FRAMES_PER_STEP);
        await record(
          DELAY_IN_MS[frame < FRAMES_PER_STEP ? 'motion' : step < stepCount - 1 ? 'hold' : 'last'],
        );
      }
    await page.keyboard.press('Escape');
    await page.waitForFunction(() => window.__orrery.state.replay === null);
  }
  await page.context().close();
  const [width, height] = [Math.round(VIEWPORT.width * SCALE), Math.round(VIEWPORT.height * SCALE)];
  writeFileSync(path, new Uint8Array(upng.encode(frames, width, height, COLOURS, delays)));
}
