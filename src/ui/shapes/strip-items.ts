/** Draws a time strip inside a given rectangle. */
import { arrange, type Box, placeAt, row } from '../diagram/box.ts';
import type { Item, Surface } from '../diagram/frame.ts';
import { bottomOf, clamp, inflate, lerp, point, type Rect, rect, rightOf } from '../diagram/geometry.ts';
import {
  bold,
  centred,
  clipped,
  code,
  failureMark,
  GROUND,
  icon,
  INK,
  inkOf,
  panelSurface,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from './basics.ts';
import {
  type Axis,
  type Lane,
  SECOND_IN_US,
  type Span,
  type Tick,
  type TimeStrip,
} from '../cluster-model/history/strip.ts';

const ID = 'time-strip';
const AXIS_HEIGHT = 36;
const NARROW_BELOW = 600;
const WAIT_COLOUR = 'var(--barrier)';

export interface StripMetrics {
  /** The height of an ordinary lane, and the width of its name. */
  readonly lane: number;
  readonly names: number;
  /** Font sizes. */
  readonly size: number;
  readonly clock: number;
}

const metricsFor = (width: number): StripMetrics =>
  width < NARROW_BELOW
    ? { lane: 26, names: 90, size: 13, clock: 13 }
    : { lane: 38, names: 130, size: 17, clock: 20 };

const sharesOf = (lanes: readonly Lane[]): number => lanes.reduce((sum, { share = 1 }) => sum + share, 0);

export const stripHeightOf = ({ lanes }: TimeStrip, width: number, { lane } = metricsFor(width)): number =>
  sharesOf(lanes) * lane + AXIS_HEIGHT + 8;

export interface StripPlaces {
  readonly xOf: (us: number) => number;
  readonly lanes: readonly Rect[];
}

/** The lanes share the area's height. */
export function stripPlacesOf(
  { lanes, startUs, endUs }: TimeStrip,
  area: Rect,
  { names }: StripMetrics,
): StripPlaces {
  const [left, width] = [area.x + names, area.width - names - 30];
  const unit = (area.height - AXIS_HEIGHT - 8) / sharesOf(lanes);
  return {
    xOf: (us) => left + clamp((us - startUs) / (endUs - startUs)) * width,
    lanes: lanes.map(({ share = 1 }, i) =>
      rect(left, area.y + 8 + unit * sharesOf(lanes.slice(0, i)), width, unit * share),
    ),
  };
}

/** When something that happened at an instant appears. */
export const cueAt = ({ sinceUs, nowUs }: TimeStrip, us: number): { readonly cue?: number } =>
  sinceUs === undefined || us <= sinceUs
    ? {}
    : { cue: lerp(0.3, 0.7, clamp((us - sinceUs) / (nowUs - sinceUs))) };

function clockText(inUs: number): string {
  const seconds = Math.round(Math.abs(inUs) / SECOND_IN_US);
  return `${inUs < 0 ? '−' : ''}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function evenAxisOf({ startUs, zeroUs, endUs, nowUs, stepInUs }: TimeStrip, width: number): Axis {
  const first = Math.ceil((startUs - zeroUs) / stepInUs);
  const labelled = Math.ceil((46 * (endUs - startUs)) / (width * stepInUs));
  return {
    gridlines: Array.from({ length: Math.round((endUs - zeroUs) / stepInUs) - first + 1 }, (_, i) => ({
      atUs: zeroUs + (first + i) * stepInUs,
      text: (first + i) % labelled === 0 ? clockText((first + i) * stepInUs) : '',
    })),
    now: clockText(nowUs - zeroUs),
  };
}

function lookOf(kind: Span['kind'], colour: string): readonly [bar: Surface, ink: string] {
  const outlined = (fill: string, stroke: string) => surface(fill, { radius: 5, stroke, strokeWidth: 1.5 });
  switch (kind) {
    case 'run':
      return [surface(inkOf(colour), { radius: 5 }), GROUND];
    case 'wait':
      return [outlined(tint(WAIT_COLOUR, 0.1), TONES.warning), INK];
    case 'gap':
      return [outlined(tint(TONES.bad, 0.14), TONES.bad), inkOf(TONES.bad)];
    case 'absent':
      return [{ ...outlined(tint(WAIT_COLOUR, 0.2), QUIET), isDashed: true }, INK];
  }
}

interface Plot {
  readonly strip: TimeStrip;
  readonly area: Rect;
  readonly size: number;
  readonly xOf: (us: number) => number;
}

/** The bar, and on top of it the label, if one fits. `taken` is covered by a tick at each end. */
function spanItems(
  { kind, fromUs, toUs, texts, colour: own }: Span,
  id: string,
  lane: Rect,
  plot: Plot,
  taken: number,
): readonly Item[] {
  const { strip, xOf, size } = plot;
  const bar = rect(xOf(fromUs), lane.y + 4, Math.max(3, xOf(toUs) - xOf(fromUs)), lane.height - 8);
  const filled = { ...inflate(bar, -1), width: clamp(xOf(strip.nowUs) - bar.x - 1, 0, bar.width - 2) };
  const [look, ink] = lookOf(kind, own ?? strip.colour);
  const timing = cueAt(strip, fromUs);
  const labelIn = (room: number, colour: string) =>
    texts.map((text) => bold(text, size, colour)).find(({ width }) => width <= room);
  const inside = labelIn(bar.width - 6 - 2 * taken, ink);
  // A run that has only just begun is named in the room that it will grow into.
  const ahead =
    !inside &&
    kind === 'run' &&
    toUs >= strip.nowUs &&
    labelIn(rightOf(plot.area) - rightOf(bar) - 20, inkOf(own ?? strip.colour));
  const [label, x] = ahead ? [ahead, rightOf(bar) + 14 + ahead.width / 2] : [inside, bar.x + bar.width / 2];
  const paint = (name: string, fill: Surface, at: Rect) =>
    arrange(row({ id: `${id}:${name}`, paint: { ...fill, isGrowing: 'cue' in timing }, ...timing }), at);
  return [
    ...paint(kind, look, bar),
    ...(kind === 'wait' ? paint('filled', surface(tint(WAIT_COLOUR, 0.45), { radius: 5 }), filled) : []),
    ...(label
      ? placeAt(row({ id: `${id}:label`, ...cueAt(strip, toUs) }, label), point(x, bar.y + bar.height / 2))
      : []),
  ];
}

function tickBox({ kind }: Tick, size: number, pitch: number): Box {
  const side = clamp(pitch - 3, 4, size + 5);
  if (kind === 'failure') return failureMark(size + 2);
  if (kind === 'success')
    return centred({ paint: surface(GROUND, { radius: size }) }, icon('good', size + 3, TONES.good));
  if (kind === 'beat' && side > 13) return icon('kubelet', side, TONES.good);
  const dot = Math.min(side, 13);
  return row({
    width: dot,
    height: dot,
    paint:
      kind === 'beat'
        ? surface(TONES.good, { radius: dot })
        : surface(GROUND, { radius: dot, stroke: TONES.bad, strokeWidth: 2 }),
  });
}

function laneItems({ name, spans, ticks }: Lane, index: number, lane: Rect, plot: Plot): readonly Item[] {
  const { area, size, xOf } = plot;
  const [id, y] = [`${ID}:${index}`, lane.y + lane.height / 2];
  const xs = ticks.map(({ atUs }) => xOf(atUs)).toSorted((a, b) => a - b);
  const pitch = Math.min(...xs.slice(1).map((x, i) => x - (xs[i] as number)));
  const starts = [...xs, ...spans.map(({ fromUs }) => xOf(fromUs)), rightOf(area) - 4];
  const title = clipped(name, size, lane.x - area.x - 22, 'var(--t2)', true);
  const tickItems = (tick: Tick, i: number) => {
    const [x, box] = [xOf(tick.atUs), tickBox(tick, size, pitch)];
    const label = bold(tick.text ?? '', size, inkOf(TONES[tick.kind === 'failure' ? 'bad' : 'good']));
    const timing = cueAt(plot.strip, tick.atUs);
    const left = x + box.width / 2 + 4;
    // The text stands after the tick, up to whatever comes next in the lane.
    const isFree = starts.every(
      (start) => start <= x - 0.5 || start === x || start > left + label.width + size / 2 + 4,
    );
    const isOnBar = spans.some(
      ({ kind, fromUs, toUs }) =>
        xOf(fromUs) <= x && (xOf(toUs) > left || (kind === 'run' && toUs >= plot.strip.nowUs)),
    );
    return [
      ...placeAt({ ...box, id: `${id}:tick:${i}`, ...timing }, point(x, y)),
      ...(tick.text && isFree && !isOnBar
        ? placeAt(
            row({ id: `${id}:text:${i}`, paint: surface(GROUND, { radius: 0 }), ...timing }, label),
            point(left + label.width / 2, y),
          )
        : []),
    ];
  };
  return [
    ...placeAt(row({ id }, title), point(area.x + 14 + title.width / 2, y)),
    ...spans.flatMap((span, i) =>
      spanItems(span, `${id}:span:${i}`, lane, plot, ticks.length > 0 ? size / 2 : 0),
    ),
    ...ticks.flatMap(tickItems),
  ];
}

export function stripItems(strip: TimeStrip, area: Rect, metrics = metricsFor(area.width)): readonly Item[] {
  const { subject, label, lanes, zeroUs, nowUs } = strip;
  const { size, clock } = metrics;
  const { xOf, lanes: places } = stripPlacesOf(strip, area, metrics);
  const axis = strip.axis ?? evenAxisOf(strip, xOf(strip.endUs) - xOf(strip.startUs));
  const axisY = bottomOf(area) - AXIS_HEIGHT / 2;
  const line = (id: string, x: number, thickness: number, colour: string) =>
    arrange(
      row({ id, paint: surface(colour) }),
      rect(x - thickness / 2, area.y + 6, thickness, area.height - AXIS_HEIGHT - 2),
    );
  const now = row(
    { id: `${ID}:now`, padding: [1, 7], paint: surface('var(--now)', { radius: clock }) },
    code(axis.now, clock, 'var(--nowink)'),
  );
  const nowX = Math.min(xOf(nowUs), rightOf(area) - now.width / 2 - 2);
  const hasCursor = axis.now !== '';
  const gridlines = axis.gridlines.flatMap(({ atUs, text }) => {
    const [x, name] = [xOf(atUs), word(text, Math.max(13, size - 2), 'var(--t2)')];
    const isCovered = hasCursor && Math.abs(x - nowX) <= (now.width + name.width) / 2 + 3;
    return [
      ...line(`${ID}:line:${atUs - zeroUs}`, x, 1, 'var(--line)'),
      ...(text === '' || isCovered
        ? []
        : placeAt(row({ id: `${ID}:at:${atUs - zeroUs}` }, name), point(x, axisY))),
    ];
  });
  const contents = [
    ...gridlines,
    ...(hasCursor ? line(`${ID}:cursor`, xOf(nowUs), 2, 'var(--now)') : []),
    ...lanes.flatMap((one, i) => laneItems(one, i, places[i] as Rect, { strip, area, size, xOf })),
    ...(hasCursor ? placeAt(now, point(nowX, axisY)) : []),
  ];
  return [
    ...arrange(
      row({ id: ID, paint: panelSurface(true), target: { kind: 'image', id: subject, label } }),
      area,
    ),
    ...contents.map((item) => (item.parent === '' ? { ...item, parent: ID } : item)),
  ];
}
