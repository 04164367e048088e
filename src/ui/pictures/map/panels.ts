/** The panels of the Metrics and Logs layers: a time series, and a listing of named values. */
import { type Box, column, firstFitting, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { bottomOf, type Point, point, type Rect, rect } from '../../diagram/geometry.ts';
import { measureText, wrapText } from '../../diagram/measure-text.ts';
import { bold, icon, INK, inkOf, LINE, QUIET, surface, word } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { mono, PANEL_PAINT, PAPER, plain, strong } from './look.ts';
import type { Field, Listing, Series } from './map-pose.ts';
import type { Painter } from './painter.ts';

const PADDING = 6;
const SAMPLES_MAX = 5;
/** From this width on, a panel is wide and low. */
const WIDE_MIN = 340;
/** More fields than this are set in two columns. */
const ROWS_MAX = 5;

const titleBox = (name: IconName, title: string, width: number, colour: string): Box =>
  row({ gap: 5, padding: [0, 5] }, icon(name, 16, colour), strong(title, width - 31, 15, colour));

const panelBox = ({ colour }: Painter, ...children: readonly Box[]): Box =>
  column(
    { id: 'corner', gap: 2, padding: PADDING, paint: { ...PANEL_PAINT, stroke: colour, strokeWidth: 2 } },
    ...children,
  );

export function drawSeries({ app, name, samples }: Series, area: Rect, painter: Painter): void {
  const [{ colour }, width, shown] = [painter, area.width - 2 * PADDING, samples.slice(-SAMPLES_MAX)];
  const [title, metric] = [
    titleBox('metrics', painter.t('map.series', { app }), width / 2, colour),
    row({ padding: [0, 5] }, mono(name, width / 2 - 10, 15, INK)),
  ];
  const head = row({}, title, SPACER, metric);
  painter.put(panelBox(painter, head), area);
  const [top, floor] = [area.y + head.height + PADDING + 28, bottomOf(area) - 26];
  const highest = Math.max(1, ...shown.map(([, value]) => value));
  const places = shown.map(([, value], i) =>
    point(
      area.x + PADDING + (width * (i + 0.5)) / shown.length,
      floor - 4 - ((floor - 4 - top) * value) / highest,
    ),
  );
  painter.put(
    row({ id: 'series axis', paint: surface(LINE) }),
    rect(area.x + 12, floor, area.width - 24, 1.5),
  );
  const label = (box: Box, at: Point) => painter.label(box, at, 0.5, true);
  for (const [i, at] of places.entries()) {
    const [[time = '', value = 0] = [], before] = [shown[i], places[i - 1]];
    if (before) painter.wires.push({ id: `series ${time}`, points: [before, at], colour, width: 3 });
    label(row({ id: `sample ${time}`, width: 10, height: 10, paint: surface(colour) }), at);
    label({ ...bold(String(value), 17), id: `value ${time}` }, point(at.x - 4, at.y - 17));
    label({ ...word(time, 13, QUIET), id: `time ${time}` }, point(at.x, floor + 12));
  }
}

/** The name is beside the value if both fit, or else above it. */
function fieldBox(
  { name, value, colour, isNew, isService }: Field,
  width: number,
  size: number,
  painter: Painter,
): Box {
  const [inner, ink, isSmall] = [width - 10, colour ? inkOf(colour) : INK, size < 14];
  const [label, font] = [
    plain(isService ? painter.t('map.field.service', { name }) : name, inner - 18, QUIET, isSmall ? 13 : 14),
    { size, isBold: true, isMono: true },
  ];
  const options = {
    id: `field ${name}`,
    padding: [isSmall ? 0 : size - 14, 5],
    ...(isNew && { cue: 0.8, paint: surface(mix(PAPER, painter.colour, 0.16)) }),
  } as const;
  const beside = inner - label.width - 8;
  if (width >= WIDE_MIN || measureText(value, font) <= beside)
    return row(options, label, SPACER, mono(value, beside, size, ink));
  return column(
    options,
    label,
    ...wrapText(value, font, inner, 2).map((line) => mono(line, inner, size, ink)),
  );
}

/** If the fields are too many for the area, the first one and the last ones stay. */
export function listingBox(
  { title, params = {}, icon: name, fields }: Listing,
  area: Rect,
  painter: Painter,
): Box {
  const width = area.width - 2 * PADDING;
  const heading = titleBox(
    name,
    painter.t.say({ code: `map.listing.${title}`, params }),
    width,
    painter.colour,
  );
  const boxOf = ([shown, size]: readonly [readonly Field[], number]) => {
    const half = Math.ceil(shown.length / 2);
    const parts = shown.length > ROWS_MAX ? [shown.slice(0, half), shown.slice(half)] : [shown];
    const gap = painter.plan.isCompact ? 0 : 36;
    const own = (width + gap) / parts.length - gap;
    const columns = parts.map((part) =>
      column({ width: own, gap: size - 13 }, ...part.map((field) => fieldBox(field, own, size, painter))),
    );
    return panelBox(painter, heading, row({ gap, align: 'start' }, ...columns));
  };
  const sizes = [17, 16, 15, 14].map((size) => [fields, size] as const);
  const shortened = fields.map((_, dropped) => [fields.toSpliced(1, dropped), 13] as const);
  return firstFitting([...sizes, ...shortened], { height: area.height }, boxOf);
}
