import { useState } from 'react';
import type { MetricsResult } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { Graph } from './graph.tsx';
import css from './metrics.module.css';
import { SeriesTable } from './series-table.tsx';
import type { MetricsQueryResults } from './use-metrics.ts';
import type { TimeWindow } from '../../../widgets/time-chart/use-time-window.ts';

const NO_SERIES: readonly never[] = [];

const seriesOf = (result: MetricsResult | undefined) =>
  result === undefined || 'error' in result ? NO_SERIES : result.series;

interface QueryViewProps {
  /** Of the graph, in pixels. */
  readonly height: number;
  readonly query: string;
  readonly window: TimeWindow;
  readonly known: MetricsQueryResults;
}

/** One expression: its graph, and its values in a table. */
export function QueryView({ height, query, window, known }: QueryViewProps) {
  const t = useText();
  const [lit, setLit] = useState(-1);
  const result = known.now?.results[0];
  return (
    <>
      {result !== undefined && 'error' in result && (
        <p className={css.error} role="alert">
          {result.error}
        </p>
      )}
      {result !== undefined && !('error' in result) && (
        <div className={css.answer}>
          <div>
            <Graph
              label={t('metrics.graph', { query })}
              window={window}
              height={height}
              series={result.series}
              later={seriesOf(known.later?.results[0])}
              lit={lit}
            />
            {result.warnings.map((warning) => (
              <p key={warning} className={css.warning}>
                {warning}
              </p>
            ))}
          </div>
          <SeriesTable result={result} onLight={setLit} />
        </div>
      )}
    </>
  );
}
