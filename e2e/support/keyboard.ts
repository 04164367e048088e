/** Uses the page without a pointer. */
import type { Locator, Page } from '@playwright/test';
import { expect } from './test-fixture.ts';

const TAB_STOPS_MAX = 60;

/** Presses Tab or Shift+Tab, whichever leads toward the target, until it has the focus. */
export async function tabTo(target: Locator): Promise<void> {
  const element = await target.elementHandle();
  for (let presses = 0; presses < TAB_STOPS_MAX; presses += 1) {
    const key = await element?.evaluate((goal) => {
      const focused = document.activeElement ?? document.body;
      if (focused === goal) return null;
      return focused.compareDocumentPosition(goal) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab';
    });
    if (!key) break;
    await target.page().keyboard.press(key);
  }
  await expect(target).toBeFocused();
}

export async function pressByKeyboard(target: Locator): Promise<void> {
  await tabTo(target);
  await target.page().keyboard.press('Enter');
}

/** The terminal draws its own cursor. Present, and the player of a replay, draw no ring around a region. */
const WITHOUT_RING = '.xterm-helper-textarea, #transport, [data-presenting="true"] #map';

/** The focus is on `target`, which is in the window and shows that it has the focus. */
export async function expectVisibleFocus(page: Page, target: Locator, place: string): Promise<void> {
  await expect.soft(target, `the focus in ${place}`).toBeFocused();
  const isShown = await page.evaluate((withoutRing) => {
    const focused = document.activeElement ?? document.body;
    const box = (focused.closest('.xterm') ?? focused).getBoundingClientRect();
    const isInWindow = box.bottom > 0 && box.right > 0 && box.top < innerHeight && box.left < innerWidth;
    const hasRing = getComputedStyle(focused).outlineStyle !== 'none';
    return isInWindow && (hasRing || focused.matches(withoutRing));
  }, WITHOUT_RING);
  expect.soft(isShown, `the focus is visible in ${place}`).toBe(true);
}
