/** Prometheus scrapes one Pod again and again, and keeps each value as a sample. */
import { type Box, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { FLOOR, nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { PAPER, PURPOSES } from '../../pictures/map/look.ts';
import type { Series } from '../../pictures/map/map-pose.ts';
import { bold, centred, code, surface, tint, word } from '../../shapes/basics.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { podId } from '../../shapes/things/pod.ts';
import { middle, runningBox, SOFT, type TourPod } from './parts.ts';

const { colour: COLOUR } = PURPOSES.metrics;
const SAMPLES_MAX = 5;

/** The latest sample is the one that the step's scrape brings. */
function chartBox({ samples }: Series, { scale, isNarrow }: Sketch): Box {
  const shown = samples.slice(-SAMPLES_MAX);
  const highest = Math.max(1, ...shown.map(([, value]) => value));
  const bars = shown.map(([time, value], i) => {
    const isLatest = i === shown.length - 1;
    const height = Math.max(3, (scale.subject * (isNarrow ? 5 : 8) * value) / highest);
    return column(
      { id: `sample:${time}`, gap: 2, grow: 1, align: 'centre', ...(isLatest && { cue: 0.9 }) },
      bold(String(value), scale.subject),
      row({
        width: scale.subject * 2,
        height,
        paint: surface(isLatest ? COLOUR : tint(COLOUR, 0.45), { radius: 4 }),
      }),
      word(time, scale.label, SOFT),
    );
  });
  return row({ gap: scale.padding, align: 'end' }, ...bars);
}

export const scrapeDrawing =
  (series: Series, pod: TourPod, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, name] = [sketch, elide(series.name, 20)];
    const value = series.samples.at(-1)?.[1] ?? 0;
    const server = panel(
      { id: 'prometheus', grow: 1, paint: surface(PAPER, { stroke: COLOUR, strokeWidth: 2.5, radius: 12 }) },
      scale,
      titleRow('metrics', 'Prometheus', scale),
      column(
        { gap: scale.gap, padding: scale.padding, paint: FLOOR },
        code(name, scale.label),
        word(t('architecture.oneSample'), scale.label, SOFT),
        chartBox(series, sketch),
      ),
    );
    const target = nodePanel(
      pod.node,
      scale,
      {},
      centred(
        { grow: 1 },
        runningBox(pod, scale, {
          width: isNarrow ? sketch.area.width - 60 : 0,
          height: scale.subject * (isNarrow ? 3 : 8),
        }),
      ),
    );
    const room = row({ width: scale.subject * 14, height: 60 });
    sketch.fill(middle(flow(sketch, {}, server, isNarrow ? lane(0, 90) : room, target)));
    // On a phone, a line to the Pod would cross the node's name.
    const end = isNarrow ? nodeId(pod.node) : podId(pod.key);
    const trail = (index: number, verb: string, at: number) => ({
      verb,
      at,
      colour: COLOUR,
      turn: { index, count: 2 },
    });
    connect(sketch, 'prometheus', end, trail(0, 'GET /metrics', isNarrow ? 0.24 : 0.2));
    connect(sketch, end, 'prometheus', trail(1, isNarrow ? String(value) : `${name} ${value}`, 0.8));
  };
