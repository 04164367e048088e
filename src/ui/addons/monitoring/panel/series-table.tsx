import type { MetricLabels, MetricsResult } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { formatMetricValue } from './graph-scale.ts';
import css from './metrics.module.css';
import { lineStyleOf } from './line-styles.ts';
import { seriesNames, seriesText } from './series-names.ts';
import { Notice } from '../../../widgets/server-query/query-panel.tsx';

interface SeriesTableProps {
  readonly result: Exclude<MetricsResult, { readonly error: string }>;
  /** The row that is pointed at is lit in the graph, too. */
  readonly onLight: (i: number) => void;
}

interface Row {
  readonly labels: MetricLabels;
  /** Place in the graph; −1: not there. */
  readonly pen: number;
  /** Undefined: it has none any more, or not yet. */
  readonly value: number | undefined;
  readonly least: number | undefined;
  readonly most: number | undefined;
}

function rowsOf({ series, values }: SeriesTableProps['result']): readonly Row[] {
  const now = new Map(values.map(({ labels, value }) => [seriesText(labels), value]));
  const drawn = series.map(({ labels, values: all }, pen): Row => {
    const key = seriesText(labels);
    const value = now.get(key);
    now.delete(key);
    const least = all.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
    const most = all.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY);
    return { labels, pen, value, least, most };
  });
  const others = values
    .filter(({ labels }) => now.has(seriesText(labels)))
    .map(({ labels, value }): Row => ({ labels, value, pen: -1, least: undefined, most: undefined }));
  return [...drawn, ...others];
}

const shown = (value: number | undefined) => (value === undefined ? '–' : formatMetricValue(value));

/** Every series with its value at the playhead, and between which values it was in the graph. */
export function SeriesTable({ result, onLight }: SeriesTableProps) {
  const t = useText();
  const rows = rowsOf(result);
  const names = seriesNames(rows.map(({ labels }) => labels));
  const more = Math.max(result.seriesCount, result.valueCount) - rows.length;
  if (rows.length === 0) return <Notice>{t('metrics.noSeries')}</Notice>;
  return (
    <table className={css.table} onPointerLeave={() => onLight(-1)}>
      <thead>
        <tr>
          <th scope="col">
            <bdi>{names.shared || t('metrics.series')}</bdi>
          </th>
          <th scope="col">{t('metrics.value')}</th>
          <th scope="col">{t('metrics.least')}</th>
          <th scope="col">{t('metrics.most')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ labels, pen, value, least, most }, i) => (
          <tr key={seriesText(labels)} onPointerEnter={() => onLight(pen)}>
            <th scope="row" title={seriesText(labels)}>
              {pen >= 0 && (
                <svg width="18" height="8" aria-hidden>
                  <line x1="1" x2="17" y1="4" y2="4" strokeWidth="2.5" {...lineStyleOf(pen)} />
                </svg>
              )}
              <bdi>{names.own[i]}</bdi>
            </th>
            <td>{shown(value)}</td>
            <td>{shown(least)}</td>
            <td>{shown(most)}</td>
          </tr>
        ))}
      </tbody>
      {more > 0 && <caption>{t('query.more', { n: more })}</caption>}
    </table>
  );
}
