import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef } from 'react';
import type { MetricSeries } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { formatClock, formatDuration } from '../../../kit/template.ts';
import { useNoteScale } from '../../../xray/use-note-scale.ts';
import { useWidth } from '../../../xray/use-width.ts';
import { usePlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import { formatMetricValue, gridValuesFor } from './graph-scale.ts';
import { seriesLinePath } from './line-path.ts';
import css from './metrics.module.css';
import { lineStyleOf } from './line-styles.ts';
import type { TimeWindow } from './use-time-window.ts';

const FIRST_WIDTH = 480;
/** Room for the figures on the left, the times below, and half a line of text above. */
const LEFT = 44;
const BELOW = 18;
const ABOVE = 8;
/** Prometheus looks so often: an arrow key goes from one look to the next. */
const STEP_IN_US = 15_000_000;

interface GraphProps {
  readonly label: string;
  readonly window: TimeWindow;
  readonly height: number;
  readonly series: readonly MetricSeries[];
  /** What was known later: drawn faintly behind the playhead. */
  readonly later: readonly MetricSeries[];
  /** Which of the series is meant just now; −1: none. */
  readonly lit: number;
}

const behind = (series: MetricSeries, us: number): MetricSeries => {
  const from = series.timesUs.findIndex((at) => at >= us);
  return from < 0
    ? { ...series, timesUs: [], values: [] }
    : { ...series, timesUs: series.timesUs.slice(from), values: series.values.slice(from) };
};

/** Whole minutes, or parts of them, with room for their words. */
function ticksOf({ startUs, widthUs }: TimeWindow, plot: number, scale: number): readonly number[] {
  const steps = [10, 15, 30, 60, 120, 300, 600, 900, 1800].map((seconds) => seconds * 1_000_000);
  const step = steps.find((each) => (each / widthUs) * plot > 64 * scale) ?? widthUs;
  const first = Math.ceil(startUs / step) * step;
  return Array.from(
    { length: Math.floor((startUs + widthUs - first) / step) + 1 },
    (_, i) => first + i * step,
  );
}

/** Series over time, with the playhead in them: a click or an arrow key goes to another instant. */
export function Graph({ label, window, height, series, later, lit }: GraphProps) {
  const t = useText();
  const session = useSession();
  const scale = useNoteScale();
  const { ref, width } = useWidth<HTMLDivElement>(FIRST_WIDTH);
  const us = useSessionState((state) => state.playheadUs);
  const { startUs, widthUs, stepInUs } = window;
  const left = LEFT * scale;
  const bottom = height - BELOW * scale;
  const plot = Math.max(1, width - left - 4);
  const lines = gridValuesFor([...series, ...later].flatMap(({ values }) => values));
  const low = lines[0] as number;
  const high = lines.at(-1) as number;
  const xOf = (at: number) => left + ((at - startUs) / widthUs) * plot;
  const yOf = (value: number) => bottom - ((value - low) / (high - low)) * (bottom - ABOVE);
  const goTo = (at: number) => {
    session.playhead.pause();
    session.playhead.seek(Math.min(Math.max(at, startUs), startUs + widthUs));
  };
  const onPointer = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== 1) return;
    const { left: edge } = event.currentTarget.getBoundingClientRect();
    goTo(startUs + ((event.clientX - edge - left) / plot) * widthUs);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const way = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (way === 0) return;
    event.preventDefault();
    goTo(session.playhead.us + way * STEP_IN_US);
  };
  const draw = (one: MetricSeries, i: number, isLater: boolean) => (
    <path
      key={i}
      d={seriesLinePath(one, stepInUs, xOf, yOf)}
      className={isLater ? css.later : css.line}
      data-faint={lit >= 0 && lit !== i}
      {...lineStyleOf(i)}
    />
  );
  return (
    <div
      ref={ref}
      className={css.graph}
      role="slider"
      tabIndex={0}
      data-own-arrows
      aria-label={label}
      aria-valuemin={Math.round(startUs / 1_000_000)}
      aria-valuemax={Math.round((startUs + widthUs) / 1_000_000)}
      aria-valuenow={Math.round(us / 1_000_000)}
      aria-valuetext={t('metrics.at', { clock: formatClock(us) })}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onKeyDown={onKeyDown}
    >
      <svg width={width} height={height} aria-hidden>
        {lines.map((value) => (
          <g key={value}>
            <line x1={left} x2={left + plot} y1={yOf(value)} y2={yOf(value)} className={css.grid} />
            <text x={left - 6} y={yOf(value) + 4} textAnchor="end">
              {formatMetricValue(value)}
            </text>
          </g>
        ))}
        {ticksOf(window, plot, scale).map((at) => (
          <text key={at} x={Math.min(xOf(at), width - 24 * scale)} y={height - 3} textAnchor="middle">
            {at === 0 ? '0' : formatDuration(at)}
          </text>
        ))}
        {later.map((one, i) => draw(behind(one, us), i, true))}
        {series.map((one, i) => draw(one, i, false))}
        <Now xOf={xOf} top={ABOVE - 4} bottom={bottom} />
      </svg>
    </div>
  );
}

interface NowProps {
  readonly xOf: (us: number) => number;
  readonly top: number;
  readonly bottom: number;
}

/** The playhead: it moves in every frame, outside React. */
function Now({ xOf, top, bottom }: NowProps) {
  const line = useRef<SVGLineElement>(null);
  const session = useSession();
  const draw = (us: number) => line.current?.setAttribute('transform', `translate(${xOf(us).toFixed(1)} 0)`);
  usePlayhead(draw);
  // Another width or another stretch of time moves it although time stands.
  useLayoutEffect(() => draw(session.playhead.us));
  return <line ref={line} y1={top} y2={bottom} className={css.now} />;
}
