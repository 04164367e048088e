/** Reduces drawing detail while the frame rate is low. */

/** Frames further apart than this are seen as jerks; closer than the second, there is room again. */
const SLOW_IN_MS = 40;
const QUICK_IN_MS = 22;
/** A single slow frame says nothing. After so many, what is measured is what there is. */
const FRAMES_MIN = 30;
/** Longer gaps are no frames: the tab was hidden, or time stood still. */
const GAP_IN_MS = 500;

export interface AdaptiveQuality {
  /** Notes a frame of a moving picture; answers whether it should be drawn with less detail. */
  readonly next: (nowInMs: number) => boolean;
}

/**
 * Watches how far apart frames are. On a machine that cannot keep up, the picture does with less until it has been quick for as long. The two limits lie apart, so that
 * the detail saved does not at once bring itself back.
 */
export function makeAdaptiveQuality(): AdaptiveQuality {
  let last = Number.NEGATIVE_INFINITY;
  let mean = 0;
  let frames = 0;
  let isThrifty = false;
  return {
    next: (nowInMs) => {
      const gap = nowInMs - last;
      last = nowInMs;
      if (gap <= 0 || gap > GAP_IN_MS) return isThrifty;
      frames += 1;
      mean += (gap - mean) / Math.min(frames, FRAMES_MIN);
      if (frames < FRAMES_MIN) return isThrifty;
      const turned = isThrifty ? mean < QUICK_IN_MS : mean > SLOW_IN_MS;
      if (!turned) return isThrifty;
      isThrifty = !isThrifty;
      frames = 0;
      return isThrifty;
    },
  };
}
