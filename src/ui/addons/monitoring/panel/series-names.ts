import type { MetricLabels } from '../../../../protocol/addons/metrics.ts';

const text = (pairs: readonly (readonly [string, string])[]) =>
  pairs.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(', ');

/** A series as an expression has it: `up{job="kubelet"}`. */
export function seriesText(labels: MetricLabels): string {
  const { __name__: name = '', ...others } = labels;
  const pairs = Object.entries(others);
  return pairs.length === 0 && name !== '' ? name : `${name}{${text(pairs)}}`;
}

export interface SeriesNames {
  /** What all of them share, as a selector; empty when that is nothing. */
  readonly shared: string;
  /** What each has of its own. */
  readonly own: readonly string[];
}

/** Long names in short: what is the same in all is said once. */
export function seriesNames(all: readonly MetricLabels[]): SeriesNames {
  const [first = {}] = all;
  if (all.length < 2) return { shared: '', own: all.map(seriesText) };
  const shared = Object.fromEntries(
    Object.entries(first).filter(([name, value]) => all.every((labels) => labels[name] === value)),
  );
  const own = all.map((labels) => text(Object.entries(labels).filter(([name]) => !(name in shared))));
  return { shared: Object.keys(shared).length === 0 ? '' : seriesText(shared), own };
}
