/** One run of a dial's experiment: a stack of blocks for each interval. All runs share the scale. */
import type { CSSProperties } from 'react';
import { durationOf, marksOf } from '../../../lessons/format/dial.ts';
import type { PlotDial } from '../../../lessons/format/lesson.ts';
import type { Samples } from '../../../protocol/experiment.ts';
import { useText } from '../../kit/i18n.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import css from './dial.module.css';

/** Taller stacks are drawn as solid bars. */
const BLOCKS_MAX = 30;
const TICKS_MAX = 6;
const TICK_STEPS_IN_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600];

interface DialPlotProps {
  readonly dial: PlotDial;
  readonly samples: Samples | undefined;
  readonly top: number;
  readonly codeOf: (name: string) => string;
  /** Shown while there are no samples. */
  readonly notice: string;
}

export function DialPlot({ dial: { plot, run, intervalInUs }, samples, top, codeOf, notice }: DialPlotProps) {
  const t = useText();
  const durationInUs = durationOf(run);
  const seconds = durationInUs / 1_000_000;
  const step = TICK_STEPS_IN_SECONDS.find((one) => seconds / one <= TICKS_MAX) ?? seconds;
  const ticks = Array.from({ length: Math.ceil(seconds / step) }, (_, i) => i * step);
  const marks = marksOf(run);
  const counts = plot.map(({ text }, i) => `${t.say({ code: codeOf(text) })} ${samples?.at(-1)?.[i] ?? 0}`);
  return (
    <figure className={css.plot} style={{ '--top': top } as CSSProperties}>
      <div className={css.marks}>
        {marks.map(({ text, atUs }, i) => (
          <span
            key={text}
            style={{
              left: `${(100 * atUs) / durationInUs}%`,
              right: `${100 - (100 * (marks[i + 1]?.atUs ?? durationInUs)) / durationInUs}%`,
            }}
          >
            <CodeText text={{ code: codeOf(text) }} />
          </span>
        ))}
      </div>
      <div className={css.scale} aria-hidden>
        <span>{top}</span>
        <span>0</span>
      </div>
      <div
        className={css.columns}
        role="img"
        aria-label={samples ? t('exhibit.dial.plot', { seconds, counts: counts.join(', ') }) : notice}
        data-blocks={top <= BLOCKS_MAX ? '' : undefined}
      >
        {Array.from({ length: durationInUs / intervalInUs }, (_, column) => (
          <div key={column}>
            {plot.map(({ text, color }, i) => (
              <i
                key={text}
                data-color={color}
                style={{ height: `${(100 * (samples?.[column]?.[i] ?? 0)) / top}%` }}
              />
            ))}
          </div>
        ))}
      </div>
      {samples === undefined && <p className={css.notice}>{notice}</p>}
      <div className={css.ticks} aria-hidden>
        {ticks.map((n) => (
          <span key={n} style={{ left: `${(100 * n) / seconds}%` }}>
            {t('exhibit.dial.seconds', { n })}
          </span>
        ))}
      </div>
      <figcaption>
        {plot.map(({ text, color }) => (
          <span key={text}>
            <i data-color={color} />
            <span>
              <CodeText text={{ code: codeOf(text) }} />
            </span>
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
