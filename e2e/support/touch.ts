/** A finger and a screen keyboard, which Playwright does not have. */
import type { Locator, Page } from '@playwright/test';

/** Runs in the page, before its scripts. */
export function fakeVisualViewport(): void {
  const viewport = Object.assign(new EventTarget(), {
    coveredInPx: 0,
    scale: 1,
    offsetTop: 0,
    offsetLeft: 0,
  });
  Object.defineProperties(viewport, {
    width: { get: () => innerWidth / viewport.scale },
    height: { get: () => (innerHeight - viewport.coveredInPx) / viewport.scale },
    pageTop: { get: () => viewport.offsetTop },
  });
  Object.defineProperty(window, 'visualViewport', { value: viewport });
}

/** As on iOS, the keyboard covers the page and does not resize it. */
export const changeViewport = (
  page: Page,
  change: { readonly coveredInPx?: number; readonly scale?: number; readonly offsetTop?: number },
): Promise<unknown> =>
  page.evaluate(
    (given) => Object.assign(visualViewport as VisualViewport, given).dispatchEvent(new Event('resize')),
    change,
  );

interface Finger {
  readonly moveDown: (distanceInPx: number) => Promise<void>;
  readonly lift: () => Promise<unknown>;
}

/** Puts a finger on an element, and returns the ways to move it down and to lift it. */
export async function touch(target: Locator): Promise<Finger> {
  const devtools = await target.page().context().newCDPSession(target.page());
  const { x = 0, y = 0, width = 0, height = 0 } = (await target.boundingBox()) ?? {};
  const at = (downInPx: number) => [{ x: x + width / 2, y: y + height / 2 + downInPx }];
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0) });
  return {
    async moveDown(distanceInPx: number) {
      for (const share of [1 / 3, 2 / 3, 1])
        await devtools.send('Input.dispatchTouchEvent', {
          type: 'touchMove',
          touchPoints: at(distanceInPx * share),
        });
    },
    lift: () => devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }),
  };
}

/** Types without ending the word, as Android's keyboards do. */
export async function compose(page: Page, text: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Input.imeSetComposition', {
    text,
    selectionStart: text.length,
    selectionEnd: text.length,
  });
}
