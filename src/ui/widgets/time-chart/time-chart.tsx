import { type KeyboardEvent, type PointerEvent, type ReactNode, useLayoutEffect, useRef } from 'react';
import { ChartLabel } from '../../diagram/svg-text.tsx';
import { useText } from '../../kit/i18n.ts';
import { useWidth } from '../../kit/resize.ts';
import { formatClock, formatDuration } from '../../kit/template.ts';
import { usePlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { useNoteScale } from '../use-note-scale.ts';
import css from './time-chart.module.css';
import { timeTicks } from './time-ticks.ts';
import type { TimeWindow } from './use-time-window.ts';

const INITIAL_WIDTH_IN_PX = 480;
const TICK_SPACING_IN_PX = 64;

/** The area inside the axes, in pixels. */
export interface Plot {
  readonly left: number;
  readonly width: number;
  readonly top: number;
  readonly bottom: number;
  readonly xOf: (us: number) => number;
  /** How much larger than normal the labels are. */
  readonly textScale: number;
}

interface TimeChartProps {
  readonly label: string;
  readonly window: TimeWindow;
  readonly height: number;
  /** Space for the labels, in pixels. Left and bottom grow with the text size. */
  readonly margins: { readonly left: number; readonly top: number; readonly bottom: number };
  /** For a chart whose container sets its own `--fs-note`: that size relative to the normal one. */
  readonly textScale?: number | undefined;
  /** How far an arrow key moves the playhead. */
  readonly keyStepInUs: number;
  /** Draws the value axis and the data, as SVG. */
  readonly children: (plot: Plot) => ReactNode;
}

/** A chart with a time axis and the playhead. Clicking, dragging and the arrow keys move the playhead. */
export function TimeChart(props: TimeChartProps) {
  const { label, window, height, margins, keyStepInUs, children } = props;
  const t = useText();
  const session = useSession();
  const noteScale = useNoteScale();
  const textScale = props.textScale ?? noteScale;
  const { ref, width } = useWidth<HTMLDivElement>(INITIAL_WIDTH_IN_PX);
  const us = useSessionState((state) => state.playheadUs);
  const { startUs, widthUs } = window;
  const left = margins.left * textScale;
  const plotWidth = Math.max(1, width - left - 4);
  const xOf = (atUs: number) => left + ((atUs - startUs) / widthUs) * plotWidth;
  const bottom = height - margins.bottom * textScale;
  const plot = { left, width: plotWidth, top: margins.top, bottom, xOf, textScale };
  const seek = (atUs: number) => {
    session.playhead.pause();
    session.playhead.seek(Math.min(Math.max(atUs, startUs), startUs + widthUs));
  };
  const onPointer = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== 1) return;
    // An X-ray may be enlarged by a transform, so screen pixels are converted to the chart's own.
    const box = event.currentTarget.getBoundingClientRect();
    const x = ((event.clientX - box.left) / box.width) * width;
    seek(startUs + ((x - left) / plotWidth) * widthUs);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (direction === 0) return;
    event.preventDefault();
    seek(session.playhead.us + direction * keyStepInUs);
  };
  return (
    <div
      ref={ref}
      className={css.chart}
      role="slider"
      tabIndex={0}
      data-own-arrows
      aria-label={label}
      aria-valuemin={Math.round(startUs / 1_000_000)}
      aria-valuemax={Math.round((startUs + widthUs) / 1_000_000)}
      aria-valuenow={Math.round(us / 1_000_000)}
      aria-valuetext={t('query.at', { clock: formatClock(us) })}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onKeyDown={onKeyDown}
    >
      <svg width={width} height={height} aria-hidden>
        {timeTicks(window, plotWidth, TICK_SPACING_IN_PX * textScale).map((atUs) => (
          <ChartLabel
            key={atUs}
            x={Math.min(xOf(atUs), width - 24 * textScale)}
            y={height - 3}
            textAnchor="middle"
            room={TICK_SPACING_IN_PX * textScale}
            text={atUs === 0 ? '0' : formatDuration(atUs)}
          />
        ))}
        {children(plot)}
        <PlayheadLine plot={plot} />
      </svg>
    </div>
  );
}

/** A horizontal line across the plot. */
export function GridLine({ plot, y }: { readonly plot: Plot; readonly y: number }) {
  return <line x1={plot.left} x2={plot.left + plot.width} y1={y} y2={y} className={css.grid} />;
}

/** Moves on every frame, so it is positioned outside React. */
function PlayheadLine({ plot: { xOf, top, bottom } }: { readonly plot: Plot }) {
  const line = useRef<SVGLineElement>(null);
  const session = useSession();
  const draw = (us: number) => line.current?.setAttribute('transform', `translate(${xOf(us).toFixed(1)} 0)`);
  usePlayhead(draw);
  // A new width or window moves the line even while playback is paused.
  useLayoutEffect(() => draw(session.playhead.us));
  return <line ref={line} y1={top - 4} y2={bottom} className={css.playhead} />;
}
