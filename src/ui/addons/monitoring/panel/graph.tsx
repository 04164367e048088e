import type { MetricSeries } from '../../../../protocol/addons/metrics.ts';
import { ChartLabel } from '../../../diagram/svg-text.tsx';
import { GridLine, type Plot, TimeChart } from '../../../widgets/time-chart/time-chart.tsx';
import type { TimeWindow } from '../../../widgets/time-chart/use-time-window.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { formatMetricValue, gridValuesFor } from './graph-scale.ts';
import { seriesLinePath } from './line-path.ts';
import { lineStyleOf } from './line-styles.ts';
import css from './metrics.module.css';

const MARGINS = { left: 44, top: 8, bottom: 18 };
/** An arrow key moves the playhead from one scrape to the next. */
const SCRAPE_INTERVAL_IN_US = 15_000_000;

interface GraphProps {
  readonly label: string;
  readonly window: TimeWindow;
  readonly height: number;
  readonly series: readonly MetricSeries[];
  /** Data from later in the run, drawn faintly after the playhead. */
  readonly later: readonly MetricSeries[];
  /** The index of the highlighted series, or −1. */
  readonly lit: number;
  /** See `TimeChart`. */
  readonly textScale?: number;
}

const behind = (series: MetricSeries, us: number): MetricSeries => {
  const from = series.timesUs.findIndex((at) => at >= us);
  return from < 0
    ? { ...series, timesUs: [], values: [] }
    : { ...series, timesUs: series.timesUs.slice(from), values: series.values.slice(from) };
};

/** A line for each series. */
export function Graph({ label, window, height, series, later, lit, textScale }: GraphProps) {
  const us = useSessionState((state) => state.playheadUs);
  const gridValues = gridValuesFor([...series, ...later].flatMap(({ values }) => values));
  const low = gridValues[0] as number;
  const high = gridValues.at(-1) as number;
  const draw = (plot: Plot) => {
    const yOf = (value: number) => plot.bottom - ((value - low) / (high - low)) * (plot.bottom - plot.top);
    const line = (one: MetricSeries, i: number, className: string | undefined) => (
      <path
        key={i}
        d={seriesLinePath(one, window.stepInUs, plot.xOf, yOf)}
        className={className}
        data-faint={lit >= 0 && lit !== i}
        {...lineStyleOf(i)}
      />
    );
    return (
      <>
        {gridValues.map((value) => (
          <g key={value}>
            <GridLine plot={plot} y={yOf(value)} />
            <ChartLabel
              x={plot.left - 6}
              y={yOf(value) + 4}
              textAnchor="end"
              room={plot.left - 6}
              text={formatMetricValue(value)}
            />
          </g>
        ))}
        {later.map((one, i) => line(behind(one, us), i, css.later))}
        {series.map((one, i) => line(one, i, css.line))}
      </>
    );
  };
  return (
    <TimeChart
      label={label}
      window={window}
      height={height}
      margins={{ ...MARGINS, top: MARGINS.top * (textScale ?? 1) }}
      textScale={textScale}
      keyStepInUs={SCRAPE_INTERVAL_IN_US}
    >
      {draw}
    </TimeChart>
  );
}
