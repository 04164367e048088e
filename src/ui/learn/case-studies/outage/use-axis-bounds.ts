/** Divides the outage view into three columns: the observers' names, the time axis and the explanations. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { clamp } from '../../../diagram/geometry.ts';
import { observeResize } from '../../../kit/resize.ts';

/** Where the shared axis lies, in pixels from the left edge of the view. */
export interface AxisBounds {
  readonly left: number;
  readonly width: number;
  /** Of the whole view: what is drawn grows with it. */
  readonly height: number;
}

const NAMES_SHARE = 0.24;
const EXPLANATIONS = { share: 0.23, minInPx: 200, maxInPx: 340 } as const;
/** Without explanations, the last tick's label still needs room. */
const MARGIN_SHARE = 0.04;

export function useAxisBounds(box: RefObject<HTMLElement | null>, hasExplanations: boolean): AxisBounds {
  const [track, setTrack] = useState<AxisBounds>({ left: 390, width: 710, height: 600 });
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const measure = () => {
      const whole = element.clientWidth;
      const { share, minInPx, maxInPx } = EXPLANATIONS;
      const left = whole * NAMES_SHARE;
      const right = hasExplanations ? clamp(whole * share, minInPx, maxInPx) : whole * MARGIN_SHARE;
      const next = { left, width: whole - left - right, height: element.parentElement?.clientHeight ?? 0 };
      setTrack((before) =>
        before.left === next.left && before.width === next.width && before.height === next.height
          ? before
          : next,
      );
    };
    measure();
    return observeResize([element, element.parentElement], measure);
  }, [box, hasExplanations]);
  return track;
}
