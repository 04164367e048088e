/** The Playground with its clock stopped, for tests that need exact instants or the page's keys. */
import { expect } from 'vitest';
import { isPlaceReady } from '../../../src/ui/session/place.ts';
import { type BrowserOptions, TestBrowser } from '../driver/test-browser.ts';
import type { TestPage } from '../driver/test-page.ts';

/** Pauses before the first frame of Live, and takes the focus out of the terminal. */
async function loadPaused(browser: TestPage['profile'], load: () => Promise<TestPage>): Promise<TestPage> {
  browser.engineGate.hold();
  const page = await load();
  const { store, playhead } = page.session;
  const stop = store.subscribe((state) => {
    if (!isPlaceReady(state)) return;
    stop();
    playhead.pause();
  });
  browser.engineGate.release();
  await expect(page.locator('[data-session="t1"] .xterm-helper-textarea')).toBeFocused();
  await page.locator('#map:not([data-place-cover])').focus();
  return page;
}

export function openPaused(options: BrowserOptions = {}): Promise<TestPage> {
  const browser = new TestBrowser(options);
  return loadPaused(browser, () => browser.open());
}

export async function reloadPaused(page: TestPage): Promise<void> {
  await loadPaused(page.profile, () => page.reload().then(() => page));
}
