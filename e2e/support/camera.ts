import type { Page } from '@playwright/test';

/** A glide starts within three frames, and then moves the camera in every frame, however slow the machine is. */
const STILL_FRAMES = 6;

/**
 * Waits until the camera is at rest, and returns its zoom. Playwright's own wait for a stable element misses a
 * glide, because it compares two browser frames and the throttled page draws only every fifth.
 */
export const waitForCamera = (page: Page): Promise<number> =>
  page.evaluate(async (stillFrames) => {
    let last: string | undefined;
    for (let still = 0; still < stillFrames;) {
      await new Promise(requestAnimationFrame);
      const [viewport, next] = document.querySelectorAll<HTMLElement>('#map .react-flow__viewport');
      // There are two canvases while one view replaces another.
      const now = next === undefined ? viewport?.style.transform : undefined;
      still = now !== undefined && now === last ? still + 1 : 0;
      last = now;
    }
    return new DOMMatrix(last).a;
  }, STILL_FRAMES);
