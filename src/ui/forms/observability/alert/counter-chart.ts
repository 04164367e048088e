/** The samples of one counter, above the `up` sample of each scrape. */
import type { ScrapedCounter } from '../../../../protocol/addons/metrics.ts';
import { column, row } from '../../../diagram/box.ts';
import { bottomOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, code, INK, inkOf, LINE, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { HIGHLIGHT, outcomeMark } from '../../parts/marks.ts';

export interface CounterSample extends ScrapedCounter {
  readonly atUs: number;
}

export interface CounterChart {
  readonly samples: readonly CounterSample[];
  /** The latest sample is still on its way. */
  readonly isLastHidden: boolean;
  readonly colour: string;
  /** The alerting rule's expression, once it has been evaluated without a match. */
  readonly rule?: string | undefined;
}

const SAMPLES_MAX = 6;

function drawNames(sketch: Sketch, chart: CounterChart, area: Rect, upY: number, t: Translate): void {
  const { scale, isNarrow } = sketch;
  const { samples, colour } = chart;
  const name = code(elide(samples[0]?.name ?? '', 22), scale.label, inkOf(colour));
  sketch.place(
    'counter',
    column({}, name, !isNarrow && word(t('form.alert.counter'), scale.label, 'var(--t2)')),
    point(area.x, area.y),
    [0, 0],
  );
  sketch.place('up', code('up = 1', scale.label, inkOf(TONES.good)), point(area.x, upY), ANCHORS.left);
  if (chart.rule !== undefined && !isNarrow)
    sketch.place(
      'rule',
      column(
        { padding: [3, 8], paint: HIGHLIGHT, cue: 0.5 },
        row(
          { gap: scale.gap },
          word(t('form.alert.rule'), scale.label, INK),
          code(elide(chart.rule, 14), scale.subject),
        ),
        bold(t('form.alert.noMatch'), scale.label, inkOf(TONES.good)),
      ),
      point(area.x, upY - scale.label),
      [0, 1],
    );
}

export function drawCounterChart(sketch: Sketch, chart: CounterChart, area: Rect, t: Translate): void {
  const { scale, isNarrow } = sketch;
  const { colour, isLastHidden } = chart;
  const samples = chart.samples.slice(-SAMPLES_MAX);
  const left = area.x + (isNarrow ? scale.label * 4.5 : scale.label * 14);
  const upY = bottomOf(area) - scale.label * 2.4;
  const [top, floor] = [area.y + scale.subject * (isNarrow ? 3.2 : 1.9), upY - scale.subject * 1.3];
  const most = Math.max(1, ...samples.map(({ value }) => value));
  const places = samples.map(({ value }, i) =>
    point(
      left + ((rightOf(area) - left) * (i + 0.5)) / Math.max(3, samples.length),
      floor - ((floor - top) * value) / most,
    ),
  );
  drawNames(sketch, chart, area, upY, t);
  sketch.paint('axis', surface(LINE), rect(left, floor, rightOf(area) - left, 1));
  for (const [i, { atUs, value }] of samples.slice(0, isLastHidden ? -1 : undefined).entries()) {
    const [at = point(0, 0), before] = [places[i], places[i - 1]];
    const isLast = i === samples.length - 1;
    const cue = isLast ? { cue: 0.6 } : {};
    const size = scale.subject * (isLast ? 0.9 : 0.6);
    const seconds = Math.round((atUs - (samples.at(-1)?.atUs ?? atUs)) / SECOND_IN_US);
    if (before)
      sketch.wire(`rise:${atUs}`, [before, at], { colour, width: 3, ...(isLast && { span: [0.3, 0.6] }) });
    sketch.paint(
      `dot:${atUs}`,
      surface(colour, { radius: size }),
      rect(at.x - size / 2, at.y - size / 2, size, size),
      cue.cue,
    );
    sketch.place(
      `value:${atUs}`,
      { ...bold(String(value), scale.subject), ...cue },
      point(at.x - 4, at.y - size / 2 - 2),
      [0.8, 1],
    );
    sketch.place(`up:${atUs}`, { ...outcomeMark(true, scale.subject), ...cue }, point(at.x, upY));
    sketch.place(
      `time:${atUs}`,
      word(
        isLast ? t('form.rollout.axis') : t('form.alert.seconds', { n: seconds }),
        Math.max(13, scale.label - 2),
        QUIET,
      ),
      point(at.x, bottomOf(area)),
      ANCHORS.bottom,
    );
  }
}
