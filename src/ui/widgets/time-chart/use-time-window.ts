/** The time range that a chart shows. It moves when the playhead leaves it. */
import { useState } from 'react';
import { useSessionState } from '../../session/hooks.ts';

/** Data points across a chart. */
const POINTS = 100;

export interface TimeWindow {
  readonly startUs: number;
  readonly widthUs: number;
  readonly stepInUs: number;
}

/** The window stays put while it contains the playhead, and jumps when the playhead leaves it. */
export function windowStartFor(startUs: number, widthUs: number, us: number): number {
  if (us >= startUs && us <= startUs + widthUs) return startUs;
  const share = us > startUs ? 0.75 : 0.25;
  return Math.max(0, Math.floor(us - share * widthUs));
}

export function useTimeWindow(widthUs: number): TimeWindow {
  const us = useSessionState((state) => state.playheadUs);
  const [kept, setKept] = useState(0);
  const startUs = windowStartFor(kept, widthUs, us);
  if (startUs !== kept) setKept(startUs);
  return { startUs, widthUs, stepInUs: Math.round(widthUs / POINTS) };
}
