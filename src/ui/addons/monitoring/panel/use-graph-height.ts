/** Measures the height available to a graph in the panel. */
import { type RefObject, useEffect, useRef, useState } from 'react';

/** Of the bar above the graphs. */
const BAR = 44;
const LEAST = 86;
const MOST = 190;

/** How high a graph may be, so that all of it is seen in a low panel. */
export function useGraphHeight(): {
  readonly ref: RefObject<HTMLElement | null>;
  readonly heightInPx: number;
} {
  const ref = useRef<HTMLElement>(null);
  const [heightInPx, setHeight] = useState(150);
  useEffect(() => {
    const frame = ref.current?.parentElement;
    if (!frame) return undefined;
    const observer = new ResizeObserver(() =>
      setHeight(Math.min(MOST, Math.max(LEAST, frame.clientHeight - BAR))),
    );
    observer.observe(frame);
    return () => observer.disconnect();
  }, []);
  return { ref, heightInPx };
}
