import type { MetricSeries } from '../../../../protocol/addons/metrics.ts';

/** A path through the points; where a step has none there is a gap. */
export function seriesLinePath(
  { timesUs, values }: MetricSeries,
  stepInUs: number,
  xOf: (us: number) => number,
  yOf: (value: number) => number,
): string {
  let path = '';
  let lastUs = Number.NEGATIVE_INFINITY;
  timesUs.forEach((us, i) => {
    const value = values[i] as number;
    if (!Number.isFinite(value)) return;
    const point = `${xOf(us).toFixed(1)} ${yOf(value).toFixed(1)}`;
    // A point alone is seen by the round ends of a line of no length.
    path += us - lastUs > stepInUs * 1.5 ? `M${point}h0` : `L${point}`;
    lastUs = us;
  });
  return path;
}
