/** Draws a time strip inside a given rectangle. */
import { arrange, type Box, placeAt, row } from '../../../diagram/box.ts';
import type { Item } from '../../../diagram/frame.ts';
import { bottomOf, clamp, inflate, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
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
  surface,
  tint,
  TONES,
  word,
} from '../shapes/basics.ts';
import { type Lane, SECOND_IN_US, type Span, type Tick, type TimeStrip } from './strip.ts';

const ID = 'time-strip';
const AXIS_HEIGHT = 36;
const NARROW_BELOW = 600;
const WAIT_COLOUR = 'var(--barrier)';

const metricsFor = (width: number) =>
  width < NARROW_BELOW
    ? { lane: 26, names: 90, size: 13, clock: 13 }
    : { lane: 38, names: 130, size: 17, clock: 20 };

export const stripHeightOf = ({ lanes }: TimeStrip, width: number): number =>
  lanes.length * metricsFor(width).lane + AXIS_HEIGHT + 8;

function clockText(inUs: number): string {
  const seconds = Math.round(Math.abs(inUs) / SECOND_IN_US);
  return `${inUs < 0 ? '−' : ''}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

interface Plot {
  readonly strip: TimeStrip;
  readonly area: Rect;
  readonly size: number;
  readonly xOf: (us: number) => number;
}

/** The bar, and on top of it the label, if one fits. `taken` is covered by a tick at each end. */
function spanItems(
  { kind, fromUs, toUs, texts }: Span,
  id: string,
  lane: Rect,
  plot: Plot,
  taken: number,
): readonly Item[] {
  const { strip, xOf, size } = plot;
  const bar = rect(xOf(fromUs), lane.y + 4, Math.max(3, xOf(toUs) - xOf(fromUs)), lane.height - 8);
  const filled = { ...inflate(bar, -1), width: clamp(xOf(strip.nowUs) - bar.x - 1, 0, bar.width - 2) };
  const ink = kind === 'run' ? GROUND : INK;
  const labelIn = (room: number, colour: string) =>
    texts.map((text) => bold(text, size, colour)).find(({ width }) => width <= room);
  const inside = labelIn(bar.width - 6 - 2 * taken, ink);
  // A run that has only just begun is named in the room that it will grow into.
  const ahead =
    !inside &&
    kind === 'run' &&
    toUs >= strip.nowUs &&
    labelIn(rightOf(plot.area) - rightOf(bar) - 20, inkOf(strip.colour));
  const [label, x] = ahead ? [ahead, rightOf(bar) + 14 + ahead.width / 2] : [inside, bar.x + bar.width / 2];
  const paint = (own: string, fill: string, at: Rect, stroke?: string) =>
    arrange(
      row({
        id: `${id}:${own}`,
        paint: surface(fill, { radius: 5, ...(stroke && { stroke, strokeWidth: 1.5 }) }),
      }),
      at,
    );
  return [
    ...(kind === 'run'
      ? paint('run', inkOf(strip.colour), bar)
      : [
          ...paint('wait', tint(WAIT_COLOUR, 0.1), bar, TONES.warning),
          ...paint('filled', tint(WAIT_COLOUR, 0.45), filled),
        ]),
    ...(label ? placeAt(row({ id: `${id}:label` }, label), point(x, bar.y + bar.height / 2)) : []),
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
      ...placeAt({ ...box, id: `${id}:tick:${i}` }, point(x, y)),
      ...(tick.text && isFree && !isOnBar
        ? placeAt(
            row({ id: `${id}:text:${i}`, paint: surface(GROUND, { radius: 0 }) }, label),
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

export function stripItems(strip: TimeStrip, area: Rect): readonly Item[] {
  const { subject, label, lanes, startUs, zeroUs, endUs, nowUs, stepInUs } = strip;
  const { lane, names, size, clock } = metricsFor(area.width);
  const [left, width] = [area.x + names, area.width - names - 30];
  const xOf = (us: number) => left + clamp((us - startUs) / (endUs - startUs)) * width;
  const [top, axisY] = [area.y + 8, bottomOf(area) - AXIS_HEIGHT / 2];
  const line = (id: string, x: number, thickness: number, colour: string) =>
    arrange(
      row({ id, paint: surface(colour) }),
      rect(x - thickness / 2, top - 2, thickness, lanes.length * lane + 6),
    );
  const now = row(
    { id: `${ID}:now`, padding: [1, 7], paint: surface('var(--now)', { radius: clock }) },
    code(clockText(nowUs - zeroUs), clock, 'var(--nowink)'),
  );
  const nowX = Math.min(xOf(nowUs), rightOf(area) - now.width / 2 - 2);
  const first = Math.ceil((startUs - zeroUs) / stepInUs);
  const labelled = Math.ceil(46 / (xOf(startUs + stepInUs) - left));
  const gridlines = Array.from(
    { length: Math.round((endUs - zeroUs) / stepInUs) - first + 1 },
    (_, i) => first + i,
  ).flatMap((n) => {
    const [x, text] = [
      xOf(zeroUs + n * stepInUs),
      word(clockText(n * stepInUs), Math.min(size, 15), 'var(--t2)'),
    ];
    const isClear = n % labelled === 0 && Math.abs(x - nowX) > (now.width + text.width) / 2 + 3;
    return [
      ...line(`${ID}:line:${n * stepInUs}`, x, 1, 'var(--line)'),
      ...(isClear ? placeAt(row({ id: `${ID}:at:${n * stepInUs}` }, text), point(x, axisY)) : []),
    ];
  });
  const contents = [
    ...gridlines,
    ...line(`${ID}:cursor`, xOf(nowUs), 2, 'var(--now)'),
    ...lanes.flatMap((one, i) =>
      laneItems(one, i, rect(left, top + i * lane, width, lane), { strip, area, size, xOf }),
    ),
    ...placeAt(now, point(nowX, axisY)),
  ];
  return [
    ...arrange(
      row({ id: ID, paint: panelSurface(true), target: { kind: 'image', id: subject, label } }),
      area,
    ),
    ...contents.map((item) => (item.parent === '' ? { ...item, parent: ID } : item)),
  ];
}
