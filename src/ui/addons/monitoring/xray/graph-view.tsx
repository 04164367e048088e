import type { CSSProperties } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSize } from '../../../kit/resize.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { Updating } from '../../../widgets/server-query/query-panel.tsx';
import { Note, Status } from '../../../widgets/stages/stages.tsx';
import { useTimeWindow } from '../../../widgets/time-chart/use-time-window.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { useIsPresenting } from '../../../inside/frame/frame.tsx';
import { PromqlQueryForm } from '../panel/query-form.tsx';
import { useMetrics } from '../panel/use-metrics.ts';
import { formatMetricValue } from '../panel/graph-scale.ts';
import { Graph } from '../panel/graph.tsx';
import { lineStyleOf } from '../panel/line-styles.ts';
import { seriesNames, seriesText } from '../panel/series-names.ts';
import css from './prometheus-xray.module.css';

const MINUTE_IN_US = 60_000_000;
const LEGEND_MAX = 8;
/** The size of `--fs-note`, which the chart's margins are made for. */
const NOTE_IN_PX = 11;

const wholeHeight = (box: DOMRectReadOnly): number => Math.floor(box.height);

/** One PromQL query as a graph that fills the canvas, with each series' current value. */
export function GraphView({ query }: { readonly query: string }) {
  const t = useText();
  const session = useSession();
  // Early in a run, a shorter window spreads the data over the whole width.
  const minutes = useSessionState(({ playheadUs }) => Math.min(5, Math.floor(playheadUs / MINUTE_IN_US) + 1));
  const window = useTimeWindow(minutes * MINUTE_IN_US);
  const { now, isOutdated } = useMetrics([query], window.startUs, window.stepInUs);
  const result = now?.results[0];
  const isPresenting = useIsPresenting();
  const { ref, size: height } = useSize<HTMLDivElement, number>(240, wholeHeight);
  const textInPx = Math.min(24, Math.max(13, Math.round(height / 19)));
  const {
    series = [],
    values = [],
    seriesCount = 0,
  } = result === undefined || 'error' in result ? {} : result;
  const names = seriesNames(series.map(({ labels }) => labels)).own;
  const current = new Map(values.map(({ labels, value }) => [seriesText(labels), formatMetricValue(value)]));
  return (
    <div className={css.graph} data-subject="graph">
      <Updating isOutdated={isOutdated} />
      <div className={css.query}>
        {isPresenting ? (
          <code>{query}</code>
        ) : (
          <PromqlQueryForm
            key={query}
            query={query}
            onQuery={(next) => setInside(session, { about: next })}
          />
        )}
      </div>
      <div ref={ref} className={css.plot} style={{ '--fs-note': `${textInPx}px` } as CSSProperties}>
        <Graph
          label={t('metrics.graph', { query })}
          {...{ window, height, series }}
          later={[]}
          lit={-1}
          textScale={textInPx / NOTE_IN_PX}
        />
      </div>
      <div className={css.legend} data-subject="legend" data-many={series.length > 4}>
        {series.slice(0, LEGEND_MAX).map(({ labels }, i) => (
          <p key={seriesText(labels)}>
            <svg viewBox="0 0 20 10" aria-hidden>
              <path d="M0 5H20" strokeWidth={4} {...lineStyleOf(i)} />
            </svg>
            <code>{names[i]}</code>
            <b>{current.get(seriesText(labels)) ?? t('prometheus.graph.noData')}</b>
          </p>
        ))}
        {seriesCount > LEGEND_MAX && <Note>{t('query.more', { n: seriesCount - LEGEND_MAX })}</Note>}
        {result !== undefined && 'error' in result ? (
          <span role="alert">
            <Status status="failed">{result.error}</Status>
          </span>
        ) : (
          seriesCount === 0 &&
          now !== undefined && <Note>{t(now === null ? 'metrics.notRunning' : 'metrics.noSeries')}</Note>
        )}
      </div>
    </div>
  );
}
