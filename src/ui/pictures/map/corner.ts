/** The corner: the key at rest, and what travels in a layer. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect } from '../../diagram/geometry.ts';
import { centred, INK, inkOf, QUIET, surface, TONES } from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { drawFederationCard } from './federation-card.ts';
import { badge, fitted, mono, PANEL_PAINT, plain, PURPOSES } from './look.ts';
import type { Corner } from './map-pose.ts';
import type { Painter } from './painter.ts';
import { drawSeries, listingBox } from './panels.ts';
import { tagBox } from './stations.ts';

type Of<Kind extends Corner['kind']> = Extract<Corner, { kind: Kind }>;

const PANEL = {
  id: 'corner',
  gap: 3,
  padding: [4, 11],
  justify: 'centre',
  paint: PANEL_PAINT,
} as const;
/** The latest stop's facts appear when its request arrives. */
const FACT_CUE = 0.8;

function drawKey(area: Rect, painter: Painter): void {
  const lines = [
    { text: 'key.call', colour: 'var(--t2)', width: 2.5 },
    { text: 'key.watch', colour: PURPOSES.api.colour, width: 3, isDotted: true },
    ...(painter.pose.stations.karmada?.isDashed && painter.isDrawn('karmada')
      ? [{ text: 'key.optional', colour: PURPOSES.api.colour, width: 2.5, isDashed: true }]
      : []),
  ];
  const pitch = area.height / (lines.length + 1);
  const entry = (sample: Box, text: string) =>
    row(
      { gap: 8, height: pitch },
      centred({ width: 54 }, sample),
      plain(painter.say(text), area.width - 66, 'var(--t2)'),
    );
  const pod = centred(
    { width: 54, height: Math.min(25, pitch), paint: surface(PURPOSES.traffic.fill) },
    tagBox(painter.say('node'), 50),
  );
  painter.put(
    column(
      { id: 'key', padding: [0, 4] },
      ...lines.map(({ text }) => entry(row({}), text)),
      painter.isBuilt('dashboard') && entry(pod, 'key.pod'),
    ),
    area,
  );
  for (const [i, { text: _, ...look }] of lines.entries()) {
    const y = area.y + pitch * (i + 0.5);
    const points = [point(area.x + 8, y), point(area.x + 54, y)];
    painter.wires.push({ ...look, id: `key ${i}`, points });
  }
}

function recordBox({ sheet: { kind, name, colour, fields, evidence } }: Of<'record'>, width: number): Box {
  const title = plain(kind, 100, 'var(--t2)', 15);
  return column(
    { ...PANEL, id: `corner ${kind}`, evidence, paint: recordPaint({ colour }) },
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
    ...rows.slice(-3).map(([number, name, value, evidence]) => {
      const label = plain(name, 76, QUIET);
      return row(
        {
          id: `fact ${number} ${name}`,
          evidence,
          gap: 5,
          ...(number === rows.at(-1)?.[0] && { cue: FACT_CUE }),
        },
        badge(number, 21),
        label,
        SPACER,
        mono(value, width - label.width - 38, 15, INK),
      );
    }),
  );

/** A phone has one line for them. */
function factBox({ rows }: Of<'facts'>, width: number): Box {
  return { ...factsBox({ kind: 'facts', rows: rows.slice(-1) }, width), padding: [2, 8] };
}

/** A phone's corner has only one line. In the tour, a panel would cover what has been built. */
export const needsPanel = ({ pose: { corner, built }, plan }: Painter): boolean =>
  plan.isCompact
    ? built === undefined && ['series', 'listing', 'record'].includes(corner.kind)
    : corner.kind === 'listing' && corner.isBeside === true;

/** Where the corner's contents are, unless they have no room. */
export function cornerAreaOf(painter: Painter): Rect | undefined {
  const { pose, plan, room } = painter;
  if (needsPanel(painter)) return pose.hasCard ? undefined : room;
  return painter.isCovered(plan.corner) ? undefined : plan.corner;
}

/** Elasticsearch's document hangs below it. Kibana has its query's line there. */
function drawLeader(area: Rect, painter: Painter): void {
  if (painter.pose.subject !== 'elasticsearch' || painter.plan.isCompact) return;
  const station = painter.plan.stations.elasticsearch;
  const points = [point(centreOf(station).x, bottomOf(station)), point(centreOf(station).x, area.y)];
  painter.wires.push({ id: 'leader', points, colour: painter.colour, width: 2 });
}

export function drawCorner(painter: Painter): void {
  const [area, { corner }, { isCompact }] = [cornerAreaOf(painter), painter.pose, painter.plan];
  if (area === undefined) return;
  if (needsPanel(painter)) drawLeader(area, painter);
  const width = area.width - 22;
  const hasRoom = !isCompact || needsPanel(painter);
  if (corner.kind === 'series' && hasRoom) drawSeries(corner, area, painter);
  else if (corner.kind === 'listing' && hasRoom) painter.put(listingBox(corner, area, painter), area);
  else if (corner.kind === 'record') painter.put(recordBox(corner, width), area);
  else if (corner.kind === 'facts') painter.put((isCompact ? factBox : factsBox)(corner, width), area);
  else if (corner.kind === 'federation' && !isCompact) drawFederationCard(area, painter);
  else if (corner.kind === 'key' && !isCompact) drawKey(area, painter);
  else painter.put(row({ id: 'corner' }), area);
}
