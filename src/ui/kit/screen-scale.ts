/**
 * How much a large window enlarges the page. No scale grows faster than the window, so zooming in, which makes the
 * window smaller, never makes text smaller.
 */
import { createContext, use } from 'react';

export interface ScreenScale {
  /** Of the bars, the captions and the terminal. `--screen-px` in theme.css has the same formula. */
  readonly chrome: number;
  /** A picture's zoom stays between these two, whatever room it has. */
  readonly pictureMin: number;
  readonly pictureMax: number;
  /** The window is narrower than a laptop's because it is zoomed in, or on a projector. Its text should stay large. */
  readonly prefersLargeText: boolean;
}

const LARGE_FROM = { width: 1440, height: 800 } as const;
const LAPTOP = { width: 1366, height: 768 } as const;
/** An upright tablet shows the pictures of this window enlarged, because a wide picture would leave most of it empty. */
const UPRIGHT = { width: 630, height: 780 } as const;
const NARROW_BELOW = 1100;

export function screenScaleOf(width: number, height: number): ScreenScale {
  const times = (base: { readonly width: number; readonly height: number }) =>
    Math.max(1, Math.min(width / base.width, height / base.height));
  const isUpright = height > width;
  const pictureMin = times(isUpright ? UPRIGHT : LARGE_FROM);
  return {
    chrome: (1 + 2 * times(LARGE_FROM)) / 3,
    pictureMin,
    pictureMax: Math.max(pictureMin, times(LAPTOP)),
    prefersLargeText: !isUpright && width < NARROW_BELOW,
  };
}

/** An export has no provider, because it must not depend on the window. */
export const ScreenScaleContext = createContext<ScreenScale>({
  chrome: 1,
  pictureMin: 1,
  pictureMax: Number.POSITIVE_INFINITY,
  prefersLargeText: false,
});

export const useScreenScale = (): ScreenScale => use(ScreenScaleContext);
