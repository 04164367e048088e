/** Moves between the page's places, and watches what is on screen. */
import { expect } from 'vitest';
import type { Place } from '../../../src/ui/session/place.ts';
import type { TestPage } from '../driver/test-page.ts';

const LOAD_MAX_IN_MS = 60_000;

/** The place and its status as the page has rendered them, such as `lesson ready`. */
function screenOf(page: TestPage): string {
  const { place, placeStatus } = page.root.querySelector<HTMLElement>('[data-place]')?.dataset ?? {};
  return `${place} ${placeStatus}`;
}

export const expectPlace = (page: TestPage, kind: Place['kind']): Promise<void> =>
  page.until(() => expect(screenOf(page)).toBe(`${kind} ready`), LOAD_MAX_IN_MS);

/** Clicks a section in the top bar. */
export const choose = (page: TestPage, section: string): Promise<void> =>
  page.getByRole('radiogroup', { name: 'Mode' }).getByRole('radio', { name: section, exact: true }).click();

/** Returns a list that gets every screen from now on, until the page is reloaded. */
export function recordScreens(page: TestPage): readonly string[] {
  const screens = [screenOf(page)];
  new page.window.MutationObserver(() => {
    if (screens.at(-1) !== screenOf(page)) screens.push(screenOf(page));
  }).observe(page.root, {
    subtree: true,
    childList: true,
    attributeFilter: ['data-place', 'data-place-status'],
  });
  return screens;
}
