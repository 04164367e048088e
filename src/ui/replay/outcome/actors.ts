/** The row of components below kube-apiserver. */
import { type Box, column, row } from '../../diagram/box.ts';
import { point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { bold, centred, clipped, icon, INK, QUIET, type Scale, surface, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import type { Stage } from './path.ts';
import { linesBox, noteColourOf, othersOf, type Outcome, spanOfHop, stagePaint, stopMark } from './pieces.ts';

const CONTROLLERS = 'kube-controller-manager';
const TITLE_HEIGHT = 22;
const NAMES_MAX = 3;
export const OTHERS_WIDTH = 180;

export const actorsHeightOf = ({ subject, label }: Scale): number =>
  (subject + label) * 2.5 + TITLE_HEIGHT + 8;

/** The least width at which a text takes two lines. */
function twoLineWidthOf(content: string, size: number, isBold: boolean): number {
  const widthOf = (part: string) => measureText(part.trim(), { size, isBold });
  const cuts = [...content.matchAll(/ |\p{sc=Han}/gu)].map(({ index }) => index);
  const widths = cuts.map((at) => Math.max(widthOf(content.slice(0, at)), widthOf(content.slice(at))));
  return Math.min(size * 10, widthOf(content), ...widths) + size * 0.5;
}

function limited(names: readonly string[], max: number, { t }: Outcome): readonly string[] {
  return names.length > max
    ? [...names.slice(0, max - 1), t('replay.outcome.more', { n: names.length - max + 1 })]
    : names;
}

const listSizeOf = ({ label }: Scale): number => Math.max(13, label - 1);

export function actorWidthOf({ names, note, place, isStop }: Stage, scale: Scale): number {
  const { subject, label } = scale;
  const widths = names.map((name) =>
    names.length > 1
      ? Math.min(200, measureText(name, { size: listSizeOf(scale), isBold: true }))
      : twoLineWidthOf(name, subject, true),
  );
  return (
    Math.max(...widths, twoLineWidthOf(note, label, false), label * 6.6) +
    (place === 'controllers' ? 22 : 14) +
    (isStop ? 18 : 0)
  );
}

function actorBox(stage: Stage, id: string, width: number, outcome: Outcome, scale: Scale): Box {
  const { subject, label } = scale;
  const { names, note, hops } = stage;
  const fits = (content: string) => measureText(content, { size: subject, isBold: true }) < width - 24;
  const isCrowded = names.length > 2 || (names.length > 1 && ![...names, note].every(fits));
  const size = isCrowded ? Math.min(14, label) : fits(note) ? (subject + label) / 2 : label;
  const title = isCrowded
    ? limited(names, NAMES_MAX, outcome).map((name) =>
        clipped(name, listSizeOf(scale), width - 12, INK, true),
      )
    : names.map((name) => linesBox(name, width - 12, { size: subject, isBold: true }));
  return centred({ id, paint: stagePaint(stage, outcome), padding: [0, 6] }, ...title, {
    ...linesBox(note, width - 12, { size, colour: noteColourOf(stage, outcome) }),
    ...(hops[0] && { cue: spanOfHop(hops[0], outcome)[1] }),
  });
}

/** Consecutive controllers, as their first and last index. */
const runsOf = (stages: readonly Stage[]) =>
  stages.flatMap(({ place }, i) => {
    if (place !== 'controllers' || stages[i - 1]?.place === place) return [];
    const end = stages.findIndex((one, j) => j > i && one.place !== place);
    return [[i, (end < 0 ? stages.length : end) - 1] as const];
  });

/** A mark on the corner of the panel where the path stops. */
export function drawStopMark(sketch: Sketch, stage: Stage, at: Rect, outcome: Outcome): void {
  const mark = stopMark(stage, outcome, 20);
  const backing = { paint: surface('var(--s1)', { radius: 4 }) };
  if (mark) sketch.label('stop', row(backing, mark), point(rightOf(at) - 4, at.y + 2));
}

export function drawActors(
  sketch: Sketch,
  stages: readonly Stage[],
  places: readonly Rect[],
  outcome: Outcome,
): readonly Rect[] {
  const runs = runsOf(stages);
  for (const [i, [from, to]] of runs.entries()) {
    const { x, y, height } = places[from] as Rect;
    const width = rightOf(places[to] as Rect) - x;
    const titles = [
      panelTitle('controllers', CONTROLLERS, 14, { colour: 'var(--t2)' }),
      word(CONTROLLERS, 13, 'var(--t2)'),
    ];
    const title = titles.find((one) => one.width < width - 6) ?? icon('controllers', 14, 'var(--t2)');
    const id = i === 0 ? 'controllers' : `controllers:${i}`;
    sketch.fill(
      column({ id, paint: panelPaint({}), padding: [2, 0], justify: 'end', align: 'centre' }, title),
      rect(x, y, width, height),
    );
  }
  return stages.map((stage, i) => {
    const place = places[i] as Rect;
    const [left = 0, right = 0] = [0, 1].map((end) => (runs.some((run) => run[end] === i) ? 4 : 0));
    const at =
      stage.place === 'controllers'
        ? rect(place.x + left, place.y + 4, place.width - left - right, place.height - TITLE_HEIGHT - 4)
        : place;
    const isScheduler = i === stages.findIndex((one) => one.place === 'scheduler');
    sketch.fill(
      stage.hops.length === 0 && !stage.isStop
        ? othersBox(stage, at, outcome, sketch.scale)
        : actorBox(
            stage,
            isScheduler ? 'scheduler' : `actor:${i}`,
            at.width - (stage.isStop ? 18 : 0),
            outcome,
            sketch.scale,
          ),
      at,
    );
    drawStopMark(sketch, stage, at, outcome);
    return at;
  });
}

/** It may have made routine writes, which a story leaves out, so it is only named. */
const idleBox = (id: 'controllers' | 'scheduler', title: Box): Box =>
  centred({ id, grow: 1, paint: panelPaint({ emphasis: 'muted' }) }, title);

const OTHERS = { id: 'others', paint: surface('var(--bg)', { stroke: QUIET, isDashed: true, radius: 10 }) };

/** The controllers of the chains that are not drawn. */
function othersBox({ names }: Stage, { width, height }: Rect, outcome: Outcome, { label }: Scale): Box {
  const shown = limited(names, Math.floor(height / 14 / 1.25) - 1, outcome);
  const size = shown.every((name) => measureText(name, { size: 14 }) <= width - 10)
    ? Math.min(14, label)
    : 13;
  return centred(
    OTHERS,
    bold(outcome.t('replay.outcome.others'), size, 'var(--t2)'),
    ...shown.map((name) => clipped(name, size, width - 10, 'var(--t2)')),
  );
}

export function drawIdleControllers(sketch: Sketch, at: Rect): void {
  const title = bold(CONTROLLERS, at.width > 240 ? 16 : 13, QUIET);
  sketch.fill(idleBox('controllers', centred({ gap: 4 }, icon('controllers', 18, QUIET), title)), at);
}

/** The row of a path without actors. */
export function drawIdle(sketch: Sketch, at: Rect, outcome: Outcome): void {
  const [{ label }, others] = [sketch.scale, othersOf(outcome)];
  const idle = (id: 'controllers' | 'scheduler', name: string) =>
    idleBox(id, panelTitle(id, name, label, { colour: QUIET }));
  sketch.fill(
    others === ''
      ? row(
          { gap: 6, align: 'stretch' },
          idle('controllers', CONTROLLERS),
          idle('scheduler', 'kube-scheduler'),
        )
      : centred(OTHERS, clipped(others, label, at.width - 20, 'var(--t2)')),
    at,
  );
}
