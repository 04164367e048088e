/** The corners of the Metrics and Logs layers: a time series, and a listing of named values. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { bottomOf, type Point, point, type Rect } from '../../diagram/geometry.ts';
import { bold, icon, INK, inkOf, QUIET, surface, word } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { mono, PANEL_PAINT, PAPER, plain, strong } from './look.ts';
import type { Field, Listing, Series } from './map-pose.ts';
import type { Painter } from './painter.ts';

const PADDING = 7;
const SAMPLES_MAX = 4;

const titleBox = (name: IconName, title: string, width: number, colour: string): Box =>
  row({ gap: 5, padding: [0, 4] }, icon(name, 15, colour), strong(title, width - 28, 15, colour));

const panelBox = (
  { colour }: Painter,
  evidence: Evidence,
  justify: 'start' | 'centre',
  ...children: readonly Box[]
): Box =>
  column(
    {
      id: 'corner',
      evidence,
      justify,
      padding: [3, PADDING],
      paint: { ...PANEL_PAINT, stroke: colour, strokeWidth: 2 },
    },
    ...children,
  );

export function drawSeries({ app, name, samples, evidence }: Series, area: Rect, painter: Painter): void {
  const [{ colour }, width, shown] = [painter, area.width - 2 * PADDING, samples.slice(-SAMPLES_MAX)];
  const head = column(
    {},
    titleBox('metrics', painter.t('map.series', { app }), width, colour),
    row({ padding: [0, 4] }, mono(name, width - 8, 13, INK)),
  );
  painter.put(panelBox(painter, evidence, 'start', head), area);
  const [top, floor] = [area.y + head.height + 11, bottomOf(area) - 27];
  const values = shown.map(([, value]) => value);
  const [lowest, highest] = [Math.min(...values), Math.max(...values)];
  const places = values.map((value, i) =>
    point(
      area.x + PADDING + (width * (i + 0.5)) / shown.length,
      floor - (floor - top) * (highest > lowest ? (value - lowest) / (highest - lowest) : Math.min(1, value)),
    ),
  );
  const label = (box: Box, at: Point) => painter.label(box, at, 0.5, true);
  for (const [i, at] of places.entries()) {
    const [[time = '', value = 0] = [], before] = [shown[i], places[i - 1]];
    const sample = row(
      {
        id: `sample ${time}`,
        padding: [0, 5],
        paint: surface(PAPER, { radius: 3, stroke: colour, strokeWidth: 1.5 }),
      },
      bold(String(value), 13, INK),
    );
    if (before) painter.wires.push({ id: `series ${time}`, points: [before, at], colour, width: 3 });
    label(sample, point(at.x, at.y - 3));
    label({ ...word(time, 13, QUIET), id: `time ${time}` }, point(at.x, bottomOf(area) - 12));
  }
}

function fieldBox({ name, value, colour, isNew }: Field, width: number, painter: Painter): Box {
  const code = `map.field.${name}`;
  const label = plain(
    painter.t.has(code) ? painter.t.say({ code }) : name,
    width * 0.75,
    QUIET,
    value.length > 16 ? 13 : 14,
  );
  return row(
    {
      id: `field ${name}`,
      padding: [0, 4],
      ...(isNew && { cue: 0.8, paint: surface(mix(PAPER, painter.colour, 0.16)) }),
    },
    label,
    SPACER,
    mono(value, width - label.width - 14, 15, colour ? inkOf(colour) : INK),
  );
}

export function listingBox(
  { title, params = {}, icon: name, text, fields, isBeside, evidence }: Listing,
  area: Rect,
  painter: Painter,
): Box {
  const [width, heading] = [
    area.width - 2 * PADDING,
    painter.t.say({ code: `map.listing.${title}`, params }),
  ];
  return panelBox(
    painter,
    evidence,
    'centre',
    titleBox(name, heading, width, painter.colour),
    ...(text === undefined
      ? []
      : [row({ padding: [isBeside ? 8 : 0, 4] }, mono(text, width - 8, isBeside ? 20 : 17, INK))]),
    ...fields.map((field) => ({ ...fieldBox(field, width, painter), ...(isBeside && { height: 28 }) })),
  );
}
