/** The Playground with its clock stopped, for tests that need captions, exact instants or the page's keys. */
import { expect } from 'vitest';
import type { Depth } from '../../../src/ui/narration/depth.ts';
import { settingsFor } from '../../../src/ui/playback/pace-settings.ts';
import { isPlaceReady } from '../../../src/ui/session/place.ts';
import { type BrowserOptions, TestBrowser } from '../driver/test-browser.ts';
import type { TestPage } from '../driver/test-page.ts';

/** Pauses in slow motion before the first frame of Live, and takes the focus out of the terminal. */
async function loadInSlowMotion(
  browser: TestPage['profile'],
  load: () => Promise<TestPage>,
): Promise<TestPage> {
  browser.engineGate.hold();
  const page = await load();
  const { store, playhead } = page.session;
  const stop = store.subscribe((state) => {
    if (!isPlaceReady(state)) return;
    stop();
    playhead.pause();
    playhead.setPace(settingsFor('slow', playhead));
  });
  browser.engineGate.release();
  await expect(page.locator('[data-session="t1"] .xterm-helper-textarea')).toBeFocused();
  await page.locator('#map:not([data-place-cover])').focus();
  return page;
}

export function openInSlowMotion(depth: Depth = 2, options: BrowserOptions = {}): Promise<TestPage> {
  const preferences = { playgroundDepth: depth, ...options.preferences };
  const browser = new TestBrowser({ ...options, preferences });
  return loadInSlowMotion(browser, () => browser.open());
}

export async function reloadInSlowMotion(page: TestPage): Promise<void> {
  await loadInSlowMotion(page.profile, () => page.reload().then(() => page));
}
