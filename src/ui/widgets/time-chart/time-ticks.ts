import type { TimeWindow } from './use-time-window.ts';

const STEPS_IN_US = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800].map((seconds) => seconds * 1_000_000);

/** The times to label on an axis: multiples of the smallest round step that leaves room for the labels. */
export function timeTicks(
  { startUs, widthUs }: Pick<TimeWindow, 'startUs' | 'widthUs'>,
  axisInPx: number,
  spacingInPx: number,
): readonly number[] {
  const step = STEPS_IN_US.find((each) => (each / widthUs) * axisInPx > spacingInPx) ?? widthUs;
  const first = Math.ceil(startUs / step) * step;
  const count = Math.floor((startUs + widthUs - first) / step) + 1;
  return Array.from({ length: count }, (_, i) => first + i * step);
}
