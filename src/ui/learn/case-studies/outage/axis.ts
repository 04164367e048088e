/** The stretch of time that all three eyes share. It begins a little before the outage and only grows. */

const SECOND = 1_000_000;
const BEFORE = 30 * SECOND;
/** As long as it takes with the usual settings. */
const LEAST = 120 * SECOND;
const ROOM = 10 * SECOND;
const TICKS_IN_S = [10, 30, 60, 120, 300, 600, 1800, 3600];
const TICK_LEAST_IN_PX = 72;

export interface OutageAxis {
  readonly fromUs: number;
  readonly toUs: number;
}

export function outageAxisFor(sinceUs: number, us: number, toldAtUs: number): OutageAxis {
  const known = Number.isFinite(toldAtUs) ? toldAtUs : sinceUs;
  const longest = Math.max(LEAST, us - sinceUs, known - sinceUs) + ROOM;
  return {
    fromUs: Math.max(0, sinceUs - BEFORE),
    toUs: sinceUs + Math.ceil(longest / BEFORE) * BEFORE,
  };
}

/** Where an instant lies, 0 to 1. */
export const positionOnAxis = ({ fromUs, toUs }: OutageAxis, us: number): number =>
  Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));

export function outageAxisTicks(
  { fromUs, toUs }: OutageAxis,
  widthInPx: number,
  scale: number,
): readonly number[] {
  const fits = (seconds: number) =>
    ((seconds * SECOND) / (toUs - fromUs)) * widthInPx >= TICK_LEAST_IN_PX * scale;
  const step = (TICKS_IN_S.find(fits) ?? (TICKS_IN_S.at(-1) as number)) * SECOND;
  const first = Math.ceil(fromUs / step) * step;
  return Array.from(
    { length: Math.max(0, Math.floor((toUs - first) / step) + 1) },
    (_, i) => first + i * step,
  );
}
