/** Four graphs that summarize the health of the control plane. */
import type { MetricsResult } from '../../../../protocol/addons/metrics.ts';
import { type TextCode, useText } from '../../../kit/i18n.ts';
import { formatMetricValue } from './graph-scale.ts';
import { Graph } from './graph.tsx';
import css from './metrics.module.css';
import { lineStyleOf } from './line-styles.ts';
import { seriesText } from './series-names.ts';
import type { MetricsQueryResults } from './use-metrics.ts';
import type { TimeWindow } from '../../../widgets/time-chart/use-time-window.ts';

/** Each graph has its name above it and its series below. */
const LABELS_HEIGHT = 48;
const LEAST = 62;

/** How the control plane is, in four graphs. */
const OVERVIEW_GRAPHS: readonly { readonly title: TextCode; readonly query: string }[] = [
  {
    title: 'metrics.board.up',
    query: 'sum by (job) (up{job=~"apiserver|kube-scheduler|kube-controller-manager"})',
  },
  { title: 'metrics.board.requests', query: 'sum by (code) (rate(apiserver_request_total[1m]))' },
  { title: 'metrics.board.pending', query: 'sum by (queue) (scheduler_pending_pods)' },
  { title: 'metrics.board.nodes', query: 'sum(node_collector_unhealthy_nodes_in_zone)' },
];
export const OVERVIEW_QUERIES: readonly string[] = OVERVIEW_GRAPHS.map(({ query }) => query);

interface OverviewGraphsProps {
  /** Room for a graph with its words, in pixels. */
  readonly height: number;
  readonly window: TimeWindow;
  readonly known: MetricsQueryResults;
  /** Opens an expression by itself. */
  readonly onQuery: (query: string) => void;
}

const answered = (result: MetricsResult | undefined) =>
  result === undefined || 'error' in result ? { series: [], values: [] } : result;

export function OverviewGraphs({ height, window, known, onQuery }: OverviewGraphsProps) {
  const t = useText();
  return (
    <div className={css.board}>
      {OVERVIEW_GRAPHS.map(({ title, query }, i) => {
        const { series, values } = answered(known.now?.results[i]);
        const now = new Map(
          values.map(({ labels, value }) => [seriesText(labels), formatMetricValue(value)]),
        );
        return (
          <section key={query} aria-label={t(title)}>
            <button type="button" className={css.expression} title={query} onClick={() => onQuery(query)}>
              {t(title)}
            </button>
            <Graph
              label={t('metrics.graph', { query: t(title) })}
              window={window}
              height={Math.max(LEAST, height - LABELS_HEIGHT)}
              series={series}
              later={answered(known.later?.results[i]).series}
              lit={-1}
            />
            <ul className={css.legend}>
              {series.map(({ labels }, pen) => (
                <li key={seriesText(labels)}>
                  <svg width="18" height="8" aria-hidden>
                    <line x1="1" x2="17" y1="4" y2="4" strokeWidth="2.5" {...lineStyleOf(pen)} />
                  </svg>
                  {Object.values(labels).join(' ')} <b>{now.get(seriesText(labels)) ?? '–'}</b>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
    </div>
  );
}
