import { ChartLabel } from '../../../diagram/svg-text.tsx';
import { useText } from '../../../kit/i18n.ts';
import { GridLine, type Plot, TimeChart } from '../../../widgets/time-chart/time-chart.tsx';
import type { TimeWindow } from '../../../widgets/time-chart/use-time-window.ts';
import css from './logs.module.css';

const MARGINS = { left: 34, top: 6, bottom: 16 };
const BAR_GAP_IN_PX = 1;

interface HistogramProps {
  readonly window: TimeWindow;
  readonly height: number;
  readonly bars: readonly number[];
  /** The counts as they are known later in the run; drawn faintly. */
  readonly later: readonly number[];
}

/** The number of log lines over time. */
export function Histogram({ window, height, bars, later }: HistogramProps) {
  const t = useText();
  const { startUs, widthUs, stepInUs } = window;
  const max = Math.max(1, ...bars, ...later);
  const drawBars = (plot: Plot, counts: readonly number[], className: string | undefined) =>
    counts.map((count, i) => {
      if (count === 0) return null;
      const atUs = startUs + i * stepInUs;
      const barHeight = (count / max) * (plot.bottom - plot.top);
      return (
        <rect
          key={atUs}
          x={plot.xOf(atUs)}
          y={plot.bottom - barHeight}
          width={Math.max(1, (stepInUs / widthUs) * plot.width - BAR_GAP_IN_PX)}
          height={barHeight}
          className={className}
        />
      );
    });
  return (
    <TimeChart
      label={t('discover.histogram')}
      window={window}
      height={height}
      margins={MARGINS}
      keyStepInUs={stepInUs}
    >
      {(plot) => (
        <>
          <GridLine plot={plot} y={plot.bottom} />
          <ChartLabel
            x={plot.left - 6}
            y={plot.top + 8 * plot.textScale}
            textAnchor="end"
            room={plot.left - 6}
            text={String(max)}
          />
          {drawBars(plot, later, css.later)}
          {drawBars(plot, bars, css.count)}
        </>
      )}
    </TimeChart>
  );
}
