import type { MetricLabels, MetricsResult } from '../../../../protocol/addons/metrics.ts';

/** One scrape of a target. */
export interface Scrape {
  readonly atUs: number;
  readonly isUp: boolean;
}

/**
 * Every scrape of a target once, by time. The first result has the times of those that failed, the second of the others, as seconds since 1970: an expression gives the last
 * one again at each of its steps.
 */
export function scrapesOf(
  [failed, answered]: readonly MetricsResult[],
  isWanted: (labels: MetricLabels) => boolean,
  epochSeconds: number,
): readonly Scrape[] {
  const found = new Map<number, Scrape>();
  const read = (result: MetricsResult | undefined, isUp: boolean) => {
    if (result === undefined || 'error' in result) return;
    for (const { labels, values } of result.series)
      if (isWanted(labels))
        for (const seconds of values) {
          const atUs = Math.round((seconds - epochSeconds) * 1_000_000);
          found.set(atUs, { atUs, isUp });
        }
  };
  read(failed, false);
  read(answered, true);
  return [...found.values()].sort((a, b) => a.atUs - b.atUs);
}
