/** Measures the transport's timeline so that the outage view's axis lines up with it. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { observeResize } from '../../../kit/resize.ts';

/** Where the shared axis lies, in pixels from the left edge of the view. */
export interface AxisBounds {
  readonly left: number;
  readonly width: number;
  /** Of the whole view: what is drawn grows with it. */
  readonly height: number;
}

/** Without a transport below it the view has the axis where there is room. */
const OWN = { left: 0.24, width: 0.72 } as const;

/** The transport's line, and the view above it to the pixel. */
export function useAxisBounds(box: RefObject<HTMLElement | null>, hasTransport: boolean): AxisBounds {
  const [track, setTrack] = useState<AxisBounds>({ left: 390, width: 710, height: 600 });
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const line = hasTransport ? document.querySelector<HTMLElement>('#transport [role="slider"]') : null;
    const measure = () => {
      const whole = element.getBoundingClientRect();
      const own = { left: whole.width * OWN.left, width: whole.width * OWN.width };
      const seen = line?.getBoundingClientRect();
      const { left, width } = seen === undefined ? own : { left: seen.left - whole.left, width: seen.width };
      const height = element.parentElement?.clientHeight ?? 0;
      const next = { left, width, height };
      setTrack((before) =>
        before.left === next.left && before.width === next.width && before.height === next.height
          ? before
          : next,
      );
    };
    measure();
    return observeResize([element, element.parentElement, line], measure);
  }, [box, hasTransport]);
  return track;
}
