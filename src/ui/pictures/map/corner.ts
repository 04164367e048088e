/** The corner: the key at rest, and what travels in a layer. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { point, type Rect } from '../../diagram/geometry.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { centred, icon, INK, inkOf, QUIET, surface, TONES } from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { badge, fitted, mono, PAPER, plain, PURPOSES, strong } from './look.ts';
import type { Corner } from './map-pose.ts';
import type { Painter } from './painter.ts';
import { tagBox } from './stations.ts';

type Of<Kind extends Corner['kind']> = Extract<Corner, { kind: Kind }>;

const PANEL = {
  id: 'corner',
  gap: 3,
  padding: [4, 11],
  justify: 'centre',
  paint: surface(PAPER, { radius: 13, stroke: 'var(--line2)', strokeWidth: 1.25 }),
} as const;
const SAMPLES_MAX = 5;
const BAR_HEIGHT = 24;

function drawKey(area: Rect, painter: Painter): void {
  const entry = (sample: Box, text: string) =>
    row(
      { gap: 8, height: area.height / 3 },
      centred({ width: 54 }, sample),
      plain(painter.say(text), area.width - 66, 'var(--t2)'),
    );
  const pod = centred(
    { width: 54, height: 25, paint: surface(PURPOSES.traffic.fill) },
    tagBox(painter.say('node'), 50),
  );
  painter.put(
    column(
      { id: 'key', padding: [0, 4] },
      entry(row({}), 'key.call'),
      entry(row({}), 'key.watch'),
      entry(pod, 'key.pod'),
    ),
    area,
  );
  for (const [i, colour] of ['var(--t2)', PURPOSES.api.colour].entries()) {
    const y = area.y + (area.height * (i + 0.5)) / 3;
    const points = [point(area.x + 8, y), point(area.x + 54, y)];
    painter.wires.push({
      id: `key ${i}`,
      points,
      colour,
      width: 2.5 + i / 2,
      hasArrow: true,
      isDotted: i > 0,
    });
  }
}

function recordBox({ sheet: { kind, name, colour, fields } }: Of<'record'>, width: number): Box {
  const title = plain(kind, 100, 'var(--t2)', 15);
  return column(
    { ...PANEL, id: `corner ${kind}`, paint: recordPaint({ colour }) },
    row({ gap: 6 }, title, mono(name, width - title.width - 16, 16, inkOf(colour))),
    ...fields.map(([field, value]) =>
      row(
        {},
        fitted(field, width / 2, { size: 14, colour: QUIET, isMono: true }),
        SPACER,
        mono(value, width / 2, 16, value === 'Running' ? TONES.good : INK),
      ),
    ),
  );
}

const factsBox = ({ rows }: Of<'facts'>, width: number): Box =>
  column(
    PANEL,
    ...rows.slice(-3).map(([number, name, value]) => {
      const label = plain(name, 76, QUIET);
      return row(
        { gap: 5 },
        badge(number, 21),
        label,
        SPACER,
        mono(value, width - label.width - 38, 15, INK),
      );
    }),
  );

function seriesBox({ name, samples }: Of<'series'>, width: number): Box {
  const { colour } = PURPOSES.metrics;
  const shown = samples.slice(-SAMPLES_MAX);
  const highest = Math.max(1, ...shown.map(([, value]) => value));
  const bar = ([time, value]: (typeof samples)[number]) =>
    column(
      { width: width / SAMPLES_MAX, align: 'centre', justify: 'end' },
      strong(String(value), width / SAMPLES_MAX, 13, INK),
      row({ width: 26, height: 2 + (BAR_HEIGHT * value) / highest, paint: surface(colour, { radius: 2 }) }),
      plain(time, width / SAMPLES_MAX, QUIET, 13),
    );
  return column(
    { ...PANEL, gap: 0 },
    row({ justify: 'centre' }, mono(name, width - 20, 14, mix(colour, INK, 0.2))),
    row({ align: 'end', justify: 'centre' }, ...shown.map(bar)),
  );
}

const lineBox = ({ source, isFound, pod, colour, text }: Of<'line'>, width: number): Box =>
  column(
    { ...PANEL, gap: 1 },
    row(
      { gap: 5, padding: [2, 6], paint: surface('var(--map-well)') },
      icon(isFound ? 'search' : 'file', 14, QUIET),
      plain(source, width - 34, 'var(--t2)'),
    ),
    pod !== '' && mono(pod, width, 14, inkOf(colour)),
    ...wrapText(text, { size: 13, isMono: true }, width, 2).map((line) =>
      fitted(line, width, { size: 13, colour: INK, isMono: true }),
    ),
  );

function boxOf(corner: Corner, width: number): Box {
  switch (corner.kind) {
    case 'record':
      return recordBox(corner, width);
    case 'facts':
      return factsBox(corner, width);
    case 'series':
      return seriesBox(corner, width);
    case 'line':
      return lineBox(corner, width);
    case 'key':
    case 'none':
      return row({ id: 'corner' });
  }
}

export function drawCorner(painter: Painter): void {
  const { corner: area, isCompact } = painter.plan;
  const { corner } = painter.pose;
  if (painter.isCovered(area)) return;
  if (corner.kind === 'key' && !isCompact) drawKey(area, painter);
  else painter.put(boxOf(isCompact ? { kind: 'none' } : corner, area.width - 22), area);
}
