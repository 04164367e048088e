/** The row of components below kube-apiserver. */
import { type Box, type Child, column, firstFitting, row } from '../../diagram/box.ts';
import { point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import {
  bold,
  centred,
  clipped,
  code,
  failureMark,
  icon,
  INK,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { linesBox } from '../parts/lines-box.ts';
import { isDown } from '../parts/places.ts';
import { nodeNamesOf } from './nodes.ts';
import type { Stage } from './path.ts';
import { noteColourOf, type Outcome, spanOfHop, stagePaint, stopMark } from './pieces.ts';

const CONTROLLERS = 'kube-controller-manager';
export const ACTORS_HEIGHT = 86;
const TITLE_HEIGHT = 22;
const GAP = 6;
const NAMES_MAX = 3;
/** The least room for the name of a component that is only named. */
const IDLE_WIDTH = 138;
const OTHERS = surface('var(--bg)', { stroke: QUIET, isDashed: true, radius: 10 });

const isAside = ({ hops, isStop }: Stage): boolean => hops.length === 0 && !isStop;

/** The names take one line each, and the note at most two. */
export function actorWidthOf(stage: Stage, { label }: Scale): number {
  const { names, note, isStop } = stage;
  const size = isAside(stage) || names.length > 2 ? 13 : label;
  const widths = names.map((name) => Math.min(230, measureText(name, { size, isBold: true })));
  const noteWidth = names.length > 1 ? 0 : measureText(note, { size: 13 }) * 0.62;
  return Math.max(...widths, noteWidth) + (isStop ? 40 : 22);
}

/** The nodes that the scheduler has ruled out, if it found none and there is room. */
function choiceBox({ hops }: Stage, { cluster }: Outcome, width: number): Child {
  const writes = hops.flatMap((hop) => (hop.kind === 'write' ? hop.writes : []));
  const chips = nodeNamesOf(cluster, new Set()).map((name) =>
    row({ padding: [1, 6] }, icon('cross', 15, TONES.warning), code(name, 15, QUIET)),
  );
  return (
    writes.length > 0 &&
    writes.every(({ effect }) => effect !== 'bind') &&
    [row({ gap: 6 }, ...chips), column({ gap: 3, align: 'centre' }, ...chips)].find(
      (box) => box.width <= width,
    )
  );
}

function actorBox(stage: Stage, id: string, { width, height }: Rect, outcome: Outcome, scale: Scale): Box {
  const {
    names: [name = ''],
    note,
    hops,
    isStop,
    place,
  } = stage;
  const inner = width - (isStop ? 30 : 12);
  const [ink, colour] = isAside(stage) ? ['var(--t2)', 'var(--t2)'] : [INK, noteColourOf(stage, outcome)];
  const cue = hops[0] && { cue: spanOfHop(hops[0], outcome)[1] };
  const sizes = [scale.subject, 18, 16, 15, 13].filter(
    (size) => size <= (isAside(stage) ? scale.label : scale.subject),
  );
  const title = (size: number) =>
    place === 'scheduler' ? panelTitle(place, name, size) : bold(name, size, ink);
  const noteBox = (size: number) => note !== '' && { ...word(note, size, colour), ...cue };
  const forms = [
    ...sizes.slice(0, 3).map((size) => centred({}, title(size), noteBox(Math.max(13, size - 2)))),
    // The icon goes before the note does.
    ...[...sizes.map(title), bold(name, 13, ink)].map((head) =>
      centred({}, head, note !== '' && { ...linesBox(note, inner, { size: 13, colour }), ...cue }),
    ),
    centred({}, clipped(name, 13, inner, ink, true)),
  ];
  const text = firstFitting(forms, { width: inner, height: height - 2 }, (box) => box);
  const choice = place === 'scheduler' && choiceBox(stage, outcome, inner - text.width - 30);
  return row(
    {
      id,
      evidence: stage.evidence,
      gap: 20,
      justify: 'centre',
      paint: isAside(stage) ? OTHERS : stagePaint(stage, outcome),
    },
    text,
    choice && { ...choice, ...cue },
  );
}

/** Components that act at the same time have a box each, in a frame where their lines end. */
function actorsBox(stage: Stage, id: string, at: Rect, outcome: Outcome): Box {
  const { names, notes = [], hops } = stage;
  const more = names.length - NAMES_MAX + 1;
  const shown =
    more > 1 ? [...names.slice(0, NAMES_MAX - 1), outcome.t('replay.outcome.more', { n: more })] : names;
  const [ink, cue] = [isAside(stage) ? 'var(--t2)' : INK, hops[0] && { cue: spanOfHop(hops[0], outcome)[1] }];
  const frame = isAside(stage) ? OTHERS : { ...stagePaint(stage, outcome), fill: tint(QUIET, 0.16) };
  const forms = [true, false].flatMap((hasNote) => [16, 15, 14, 13].map((size) => ({ size, hasNote })));
  return firstFitting(forms, at, ({ size, hasNote }) =>
    column(
      { id, evidence: stage.evidence, gap: 2, padding: [shown.length > 2 ? 2 : 3, 3], paint: frame },
      ...shown.map((name, i) =>
        row(
          { gap: 7, grow: 1, padding: [0, 4], justify: 'centre', paint: { ...panelPaint({}), radius: 7 } },
          clipped(name, size, size > 13 ? Infinity : at.width - 14, ink, true),
          hasNote && name === names[i] && { ...word(notes[i] ?? '', Math.max(13, size - 1), ink), ...cue },
        ),
      ),
    ),
  );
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

const foldedTitle = (id: 'controllers' | 'scheduler', name: string, colour: string): Box =>
  row(
    { gap: 4 },
    icon(id, 14, colour),
    column({}, ...name.split(/(?<=-)(?=manager)/).map((line) => bold(line, 14, colour))),
  );

/** It may have made routine writes, which a story leaves out, so it is only named. */
function idleBox(id: 'controllers' | 'scheduler', width: number, { cluster }: Outcome): Box {
  const name = id === 'scheduler' ? 'kube-scheduler' : CONTROLLERS;
  const title = panelTitle(id, name, 16, { colour: QUIET });
  const isBroken = isDown(cluster, name);
  const mark = isBroken && failureMark(14);
  const room = width - 8 - (mark ? mark.width + GAP : 0);
  const named = title.width < room ? title : foldedTitle(id, name, QUIET);
  return centred(
    { id, grow: 1, paint: panelPaint({ emphasis: 'muted', isBroken }) },
    mark ? row({ gap: GAP }, named, mark) : named,
  );
}

/** Fills the ends of the row with the components that take no part, and returns what is left of it. */
function drawIdleEnds(
  sketch: Sketch,
  stages: readonly Stage[],
  places: readonly Rect[],
  at: Rect,
  outcome: Outcome,
): Rect {
  const lacks = (place: Stage['place']) =>
    stages.every((stage) => stage.place !== place && stage.place !== 'other');
  const [left, free] = [
    (places[0] as Rect).x - at.x - GAP,
    rightOf(at) - rightOf(places.at(-1) as Rect) - 2 * GAP,
  ];
  if (lacks('controllers') && left >= IDLE_WIDTH) {
    sketch.fill(idleBox('controllers', left, outcome), { ...at, width: left });
    return { ...at, x: at.x + left + GAP, width: at.width - left - GAP };
  }
  if (!lacks('scheduler') || free < IDLE_WIDTH) return at;
  sketch.fill(idleBox('scheduler', free, outcome), { ...at, x: rightOf(at) - free, width: free });
  return { ...at, width: at.width - free - GAP };
}

/** Its name is beside its controllers if there is room, and otherwise below them. Returns their room. */
function drawManager(sketch: Sketch, id: string, at: Rect, free: number): Rect {
  const whole = panelTitle('controllers', CONTROLLERS, 16, { colour: 'var(--t2)' });
  const beside = whole.width + 16 <= free ? whole : foldedTitle('controllers', CONTROLLERS, 'var(--t2)');
  const titles = [
    panelTitle('controllers', CONTROLLERS, 14, { colour: 'var(--t2)' }),
    word(CONTROLLERS, 13, 'var(--t2)'),
  ];
  const below = titles.find((one) => one.width < at.width - 6) ?? icon('controllers', 14, 'var(--t2)');
  const [options, isBeside] = [{ id, paint: panelPaint({}) }, beside.width + 16 <= free];
  sketch.fill(
    isBeside
      ? row(options, centred({ width: free }, beside))
      : column({ ...options, padding: [2, 0], justify: 'end', align: 'centre' }, below),
    at,
  );
  const left = isBeside ? free : 4;
  return rect(at.x + left, at.y + 4, at.width - left - 4, at.height - (isBeside ? 8 : TITLE_HEIGHT + 4));
}

/** Returns where each stage's lines end. */
export function drawActors(
  sketch: Sketch,
  stages: readonly Stage[],
  given: readonly Rect[],
  whole: Rect,
  outcome: Outcome,
): readonly Rect[] {
  const at = drawIdleEnds(sketch, stages, given, whole, outcome);
  // The last panel reaches to the end of the row, and the first to its start unless an idle one is there.
  const places = given.map((place, i) => {
    const x = i === 0 && stages[0]?.place !== 'controllers' ? at.x : place.x;
    return { ...place, x, width: rightOf(i === given.length - 1 ? at : place) - x };
  });
  for (const [i, [from, to]] of runsOf(stages).entries()) {
    const [before, after] = [given[from - 1], given[to + 1]];
    const [left, right] = [before ? rightOf(before) + GAP : at.x, after ? after.x - GAP : rightOf(at)];
    const id = i === 0 ? 'controllers' : `controllers:${i}`;
    const room = drawManager(
      sketch,
      id,
      rect(left, at.y, right - left, at.height),
      (given[from] as Rect).x - left,
    );
    for (const [j, place] of given.slice(from, to + 1).entries()) {
      const x = j === 0 ? room.x : place.x;
      places[from + j] = { ...room, x, width: rightOf(from + j === to ? room : place) - x };
    }
  }
  for (const [i, stage] of stages.entries()) {
    const [place, isScheduler] = [
      places[i] as Rect,
      i === stages.findIndex((one) => one.place === 'scheduler'),
    ];
    const box = stage.names.length > 1 ? actorsBox : actorBox;
    sketch.fill(box(stage, isScheduler ? 'scheduler' : `actor:${i}`, place, outcome, sketch.scale), place);
    drawStopMark(sketch, stage, place, outcome);
  }
  return places;
}

/** The row of a path without actors. */
export function drawIdle(sketch: Sketch, at: Rect, outcome: Outcome): void {
  const half = at.width / 2;
  sketch.fill(
    row(
      { gap: GAP, align: 'stretch' },
      idleBox('controllers', half, outcome),
      idleBox('scheduler', half, outcome),
    ),
    at,
  );
}
