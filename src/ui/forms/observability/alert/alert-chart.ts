/** A target's `up` samples, the rule's `for` duration and Alertmanager's wait, on one time axis. */
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, clamp, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { outcomeMark } from '../../parts/marks.ts';
import type { AlertHistory, Scrape } from '../alert-history.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

export interface AlertChart {
  readonly fromUs: number;
  readonly toUs: number;
  readonly sinceUs: number;
  readonly us: number;
  readonly scrapes: readonly Scrape[];
  readonly history: AlertHistory | undefined;
  /** When the target broke. */
  readonly faultUs: number | undefined;
  readonly fault: string;
  /** The latest sample belongs to the step's own request. */
  readonly isLastCued: boolean;
}

const secondsOf = (us: number): number => Math.round(us / SECOND_IN_US);

/** As Prometheus prints a duration. */
const durationText = (us: number): string =>
  secondsOf(us) % 60 === 0 && us > 0 ? `${secondsOf(us) / 60}m` : `${secondsOf(us)}s`;

interface Axes {
  readonly area: Rect;
  readonly left: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly xOf: (us: number) => number;
  readonly yOf: (lane: number) => number;
  /** When an instant is reached in the step's motion. */
  readonly cueAt: (us: number) => number;
}

function axesOf({ scale, isNarrow }: Sketch, { fromUs, toUs, sinceUs, us }: AlertChart, area: Rect): Axes {
  const left = area.x + (isNarrow ? 62 : scale.subject * 8);
  const xOf = (at: number) => left + (rightOf(area) - 24 - left) * clamp((at - fromUs) / (toUs - fromUs));
  const pitch = (area.height - scale.label * 3.4) / 4;
  const yOf = (lane: number) => area.y + scale.label * 1.8 + pitch * (lane + 0.5);
  const cueAt = (at: number) =>
    at > sinceUs && us > sinceUs ? 0.3 + (0.45 * (at - sinceUs)) / (us - sinceUs) : 0.3;
  return { area, left, pitch, xOf, yOf, cueAt };
}

function drawSamples(
  sketch: Sketch,
  chart: AlertChart,
  { area, left, pitch, xOf, yOf, cueAt }: Axes,
  t: Translate,
): void {
  const { scale, isNarrow } = sketch;
  const { fromUs, toUs, us, scrapes, history, faultUs } = chart;
  const names: readonly Box[] = [
    code('up = 1', scale.label, inkOf(TONES.good)),
    code('up = 0', scale.label, inkOf(TONES.bad)),
    history && !isNarrow
      ? column(
          {},
          bold(elide(history.rule.name, 16), scale.label),
          code(elide(history.rule.expression, 16), scale.label, 'var(--t2)'),
        )
      : bold(t('form.alert.rule'), scale.label),
    bold(t('form.alert.notify'), scale.label),
  ];
  for (const [lane, name] of names.entries()) {
    sketch.place(`lane-name:${lane}`, name, point(area.x, yOf(lane)), ANCHORS.left);
    sketch.paint(`lane-line:${lane}`, surface(LINE), rect(left, yOf(lane) - 0.5, rightOf(area) - left, 1));
  }
  const tickInUs = (toUs - fromUs) / (isNarrow ? 2 : toUs - fromUs > 60 * SECOND_IN_US ? 6 : 4);
  for (let at = fromUs; at <= toUs; at += tickInUs)
    sketch.place(
      `tick:${secondsOf(at - fromUs)}`,
      word(t('form.alert.seconds', { n: secondsOf(at - fromUs) }), Math.max(13, scale.label - 2), QUIET),
      point(Math.min(xOf(at), rightOf(area) - 24), bottomOf(area)),
      ANCHORS.bottom,
    );
  const upright = (id: string, at: number, colour: string) =>
    sketch.paint(
      id,
      surface(colour),
      rect(xOf(at) - 1, area.y + scale.label * 1.6, 2, area.height - scale.label * 3),
    );
  upright('now', us, INK);
  if (faultUs !== undefined) {
    upright('fault', faultUs, tint(TONES.bad, 0.7));
    if (!isNarrow)
      sketch.place(
        'fault:name',
        bold(chart.fault, scale.label, inkOf(TONES.bad)),
        point(xOf(faultUs), area.y),
        ANCHORS.top,
      );
  }
  for (const scrape of scrapes) {
    const [isUp, isCued] = [scrape.code === '200', chart.isLastCued && scrape === scrapes.at(-1)];
    sketch.place(
      `sample:${scrape.atUs}`,
      {
        ...outcomeMark(isUp, Math.min(scale.subject * 1.25, pitch - 4)),
        cue: isCued ? 0.85 : cueAt(scrape.atUs),
      },
      point(xOf(scrape.atUs), yOf(isUp ? 0 : 1)),
    );
  }
}

function drawWaits(
  sketch: Sketch,
  { us, history, faultUs }: AlertChart,
  { area, pitch, xOf, yOf, cueAt }: Axes,
  t: Translate,
): void {
  const { scale, isNarrow } = sketch;
  const bar = (
    id: string,
    lane: number,
    [start, end, filled = end]: readonly [number, number, number?],
    colour: string,
    label: string,
  ) => {
    const height = Math.min(pitch - 6, scale.subject * 1.7);
    const span = (to: number) =>
      rect(xOf(start), yOf(lane) - height / 2, Math.max(3, xOf(to) - xOf(start)), height);
    sketch.paint(`${id}:whole`, surface(GROUND, { stroke: colour, strokeWidth: 2 }), span(end), cueAt(start));
    sketch.paint(`${id}:filled`, surface(tint(colour, 0.4), { isGrowing: true }), span(filled), cueAt(start));
    const text = {
      ...centred({}, code(label, id === 'firing' ? Math.max(13, scale.label - 3) : scale.label)),
      cue: cueAt(start),
    };
    const { x, width } = span(end);
    if (text.width < width) sketch.place(`${id}:name`, text, point(x + width / 2, yOf(lane)));
    else if (
      id === 'firing' &&
      history?.resolvedUs === undefined &&
      x + width + text.width + 8 < rightOf(area)
    )
      sketch.place(`${id}:name`, text, point(x + width + 8, yOf(lane)), ANCHORS.left);
    else if (lane === 3)
      sketch.place(`${id}:name`, { ...text, paint: surface(GROUND) }, point(x - 6, yOf(lane)), ANCHORS.right);
  };
  const { activeUs, firedUs, resolvedUs = us, notice, rule } = history ?? {};
  if (activeUs === undefined || rule === undefined) return;
  const dueUs = firedUs ?? activeUs + rule.holdInUs;
  bar(
    'pending',
    2,
    [activeUs, dueUs, Math.min(dueUs, resolvedUs)],
    TONES.warning,
    `${isNarrow ? '' : 'pending · '}for: ${durationText(rule.holdInUs)}`,
  );
  if (firedUs === undefined) return;
  bar('firing', 2, [firedUs, resolvedUs], TONES.bad, 'firing');
  if (history?.resolvedUs !== undefined)
    sketch.place(
      'resolved',
      { ...outcomeMark(true, scale.subject), cue: 0.85 },
      point(xOf(resolvedUs) + 4, yOf(2)),
      ANCHORS.left,
    );
  if (notice === undefined) return;
  bar(
    'wait',
    3,
    [firedUs, notice.toldAtUs, Math.min(us, notice.toldAtUs)],
    TONES.warning,
    `group_wait: ${durationText(notice.groupWaitInUs)}`,
  );
  if (notice.toldAtUs > us || notice.delivery === 'failed' || faultUs === undefined) return;
  const [from, to] = [xOf(faultUs), xOf(notice.toldAtUs)];
  sketch.place(
    'told',
    row({ cue: 0.85, paint: surface(GROUND) }, icon('alert', scale.subject, TONES.bad)),
    point(to + 2, yOf(3)),
    ANCHORS.left,
  );
  const total = bold(
    t(notice.delivery === 'webhook' ? 'form.alert.total' : 'form.alert.total.routed', {
      n: secondsOf(notice.toldAtUs - faultUs),
    }),
    scale.label,
    inkOf(TONES.bad),
  );
  sketch.paint('total:line', surface(TONES.bad), rect(from, area.y + scale.label * 1.5, to - from, 3), 0.85);
  sketch.place(
    'total',
    row({ cue: 0.85 }, total),
    point(
      clamp(
        (from + to) / 2,
        (isNarrow ? area.x : rightOf(sketch.rectOf('fault:name')) + scale.padding) + total.width / 2,
        rightOf(area) - total.width / 2,
      ),
      area.y,
    ),
    ANCHORS.top,
  );
}

export function drawAlertChart(sketch: Sketch, chart: AlertChart, area: Rect, t: Translate): void {
  const axes = axesOf(sketch, chart, area);
  drawSamples(sketch, chart, axes, t);
  drawWaits(sketch, chart, axes, t);
}
