/** Records the Architecture view as an animated PNG for the README. */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as Upng from '@pdf-lib/upng';
import type { Locale } from '../../src/ui/kit/i18n.ts';
import { settle, waitForArchitecture } from '../browser/moments.ts';
import type { PageHarness } from '../browser/page.ts';

// The package's types describe its default export as if it were the module.
const upng = (createRequire(import.meta.url)('@pdf-lib/upng') as { default: typeof Upng }).default;

const SIZE = { width: 1366, height: 768 };
const LAYERS = ['control', 'traffic'] as const;
/** Late enough for every target to have been scraped. */
const START_IN_US = 36_000_000;
const FRAME_IN_MS = 80;
/** The storylines play at twice their speed, and each gets the time of eight steps. */
const FRAME_IN_US = 160_000;
const FRAMES_PER_LAYER = 124;
const COLOURS = 256;

/** The messages on screen are a function of the playhead, so the frames are taken one seek at a time. */
export async function recordAnimation(harness: PageHarness, locale: Locale, path: string): Promise<void> {
  const page = await harness.open({ viewport: SIZE }, undefined, '/?view=architecture');
  await waitForArchitecture(page);
  const instantOf = (frame: number) => START_IN_US + frame * FRAME_IN_US;
  await page.evaluate(
    async ([untilUs, language]) => {
      const session = window.__orrery;
      session.playhead.pause();
      session.set({ theme: 'dark', locale: language, banners: [], layer: 'logs' });
      await session.waitForFrontier(untilUs);
    },
    [instantOf(LAYERS.length * FRAMES_PER_LAYER), locale] as const,
  );
  await settle(page);
  const frames: ArrayBuffer[] = [];
  for (const layer of LAYERS.flatMap((name) => Array.from({ length: FRAMES_PER_LAYER }, () => name))) {
    await page.evaluate(
      ([us, name]) => {
        const session = window.__orrery;
        session.playhead.seek(us);
        if (session.state.layer === name) return;
        // A storyline that is chosen while paused would already be finished.
        session.playhead.play();
        session.set({ layer: name });
        session.playhead.pause();
      },
      [instantOf(frames.length), layer] as const,
    );
    const png = new Uint8Array(await page.screenshot({ animations: 'disabled' }));
    frames.push(...upng.toRGBA8(upng.decode(png.buffer)));
  }
  await page.context().close();
  const delays = frames.map(() => FRAME_IN_MS);
  writeFileSync(path, new Uint8Array(upng.encode(frames, SIZE.width, SIZE.height, COLOURS, delays)));
}
