import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { formatClock, formatDuration } from '../../../kit/template.ts';
import { useNoteScale } from '../../../xray/use-note-scale.ts';
import { useWidth } from '../../../xray/use-width.ts';
import { usePlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import type { TimeWindow } from '../../monitoring/panel/use-time-window.ts';
import css from './logs.module.css';

const FIRST_WIDTH = 480;
const LEFT = 34;
const BELOW = 16;
const ABOVE = 6;
const GAP = 1;
const TICKS_IN_S = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800];

interface HistogramProps {
  readonly window: TimeWindow;
  readonly height: number;
  readonly bars: readonly number[];
  /** What was known later: drawn faintly. */
  readonly later: readonly number[];
}

function ticksOf({ startUs, widthUs }: TimeWindow, plot: number, scale: number): readonly number[] {
  const steps = TICKS_IN_S.map((seconds) => seconds * 1_000_000);
  const step = steps.find((each) => (each / widthUs) * plot > 64 * scale) ?? widthUs;
  const first = Math.ceil(startUs / step) * step;
  const count = Math.floor((startUs + widthUs - first) / step) + 1;
  return Array.from({ length: count }, (_, i) => first + i * step);
}

/** When lines were written, with the playhead in it: a click or an arrow key goes to another instant. */
export function Histogram({ window, height, bars, later }: HistogramProps) {
  const t = useText();
  const session = useSession();
  const scale = useNoteScale();
  const { ref, width } = useWidth<HTMLDivElement>(FIRST_WIDTH);
  const us = useSessionState((state) => state.playheadUs);
  const { startUs, widthUs, stepInUs } = window;
  const left = LEFT * scale;
  const bottom = height - BELOW * scale;
  const plot = Math.max(1, width - left - 4);
  const most = Math.max(1, ...bars, ...later);
  const xOf = (at: number) => left + ((at - startUs) / widthUs) * plot;
  const heightOf = (count: number) => (count / most) * (bottom - ABOVE);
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
    goTo(session.playhead.us + way * stepInUs);
  };
  const barWidth = Math.max(1, (stepInUs / widthUs) * plot - GAP);
  const draw = (counts: readonly number[], look: string | undefined) =>
    counts.map((count, i) =>
      count === 0 ? null : (
        <rect
          key={startUs + i * stepInUs}
          x={xOf(startUs + i * stepInUs)}
          y={bottom - heightOf(count)}
          width={barWidth}
          height={heightOf(count)}
          className={look}
        />
      ),
    );
  return (
    <div
      ref={ref}
      className={css.histogram}
      role="slider"
      tabIndex={0}
      data-own-arrows
      aria-label={t('discover.histogram')}
      aria-valuemin={Math.round(startUs / 1_000_000)}
      aria-valuemax={Math.round((startUs + widthUs) / 1_000_000)}
      aria-valuenow={Math.round(us / 1_000_000)}
      aria-valuetext={t('metrics.at', { clock: formatClock(us) })}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onKeyDown={onKeyDown}
    >
      <svg width={width} height={height} aria-hidden>
        <line x1={left} x2={left + plot} y1={bottom} y2={bottom} className={css.grid} />
        <text x={left - 6} y={ABOVE + 8 * scale} textAnchor="end">
          {most}
        </text>
        {ticksOf(window, plot, scale).map((at) => (
          <text key={at} x={Math.min(xOf(at), width - 24 * scale)} y={height - 3} textAnchor="middle">
            {at === 0 ? '0' : formatDuration(at)}
          </text>
        ))}
        {draw(later, css.later)}
        {draw(bars, css.count)}
        <Now xOf={xOf} bottom={bottom} />
      </svg>
    </div>
  );
}

interface NowProps {
  readonly xOf: (us: number) => number;
  readonly bottom: number;
}

/** The playhead: it moves in every frame, outside React. */
function Now({ xOf, bottom }: NowProps) {
  const line = useRef<SVGLineElement>(null);
  const session = useSession();
  const draw = (us: number) => line.current?.setAttribute('transform', `translate(${xOf(us).toFixed(1)} 0)`);
  usePlayhead(draw);
  // Another width or another stretch of time moves it although time stands.
  useLayoutEffect(() => draw(session.playhead.us));
  return <line ref={line} y1={ABOVE - 4} y2={bottom} className={css.now} />;
}
