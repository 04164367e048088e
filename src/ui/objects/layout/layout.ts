import { groupBy } from '../../../base/collections/group-by.ts';
import { mirrored } from './mirror.ts';
import { narrowed } from './narrow.ts';
import { routeLinks } from './routes.ts';
import { placeColumn, placeSection, type RowContext } from './rows.ts';
import {
  type Box,
  type CardRect,
  COLUMN,
  COLUMN_COUNT,
  type Group,
  type Lane,
  type Layout,
  type Link,
  type Row,
  SECTIONS,
} from './types.ts';

export const MARGIN = 12;
export const HEADING_HEIGHT = 28;
const FRAME_TITLE_HEIGHT = 28;
const FRAME_PADDING = 4;
const TITLE_HEIGHT = 22;
const LANE_GAP = 6;
const LANE_PADDING = 8;
const LANE_INSET = 8;
/** Room for the lane's collapse button, beyond the last column. */
const LANE_END = 24;
const SECTION_GAP = 24;
const LOOSE_COLUMNS = { wide: 4, narrow: 3 } as const;
const READING_ORDER = [COLUMN.config, COLUMN.workload, COLUMN.replicaSet, COLUMN.pod, COLUMN.service];

interface Span {
  readonly id: string;
  readonly y: number;
  readonly height: number;
}

/** Deals the loose cards of each lane out to the columns that are in use anyway, and then to others, in reading order. */
function dealLooseCards(groups: readonly Group[], count: number): readonly Group[] {
  const boxes = groups.flatMap(({ lanes }) => lanes.flatMap((lane) => lane.boxes));
  const used = boxes.filter(({ section }) => section !== 'loose').map(({ column }) => column);
  const columns = [...new Set(used)].sort((a, b) => b - a);
  // A column after those in use moves no card, unlike one before them.
  const after = READING_ORDER.filter((column) => column < (columns.at(-1) ?? COLUMN_COUNT));
  const before = READING_ORDER.filter((column) => column > (columns[0] ?? COLUMN_COUNT)).reverse();
  columns.push(...[...after, ...before].slice(0, Math.max(0, count - columns.length)));
  const deal = (lane: Lane): Lane => {
    let dealt = 0;
    const move = (box: Box): Box => ({ ...box, column: columns[dealt++ % columns.length] ?? COLUMN.pod });
    return { ...lane, boxes: lane.boxes.map((box) => (box.section === 'loose' ? move(box) : box)) };
  };
  return groups.map((group) => ({ ...group, lanes: group.lanes.map(deal) }));
}

function columnWidthsOf(groups: readonly Group[]): readonly number[] {
  const widths = Array.from({ length: COLUMN_COUNT }, () => 0);
  for (const { entries, lanes } of groups)
    for (const { column, width } of [...entries, ...lanes.flatMap(({ boxes }) => boxes)])
      widths[column] = Math.max(widths[column] ?? 0, width);
  return widths;
}

const bottomOf = (rows: readonly Row[], least: number): number =>
  Math.max(least, ...rows.map(({ y, fullHeight }) => y + fullHeight));

/** Places the bands of a lane below each other, and returns the bottom of the lane. */
function placeLane(lane: Lane, top: number, context: RowContext, rows: Map<string, Row>): number {
  const start = top + LANE_PADDING + (lane.hasTitle ? TITLE_HEIGHT : 0);
  const above: Row[] = [];
  for (const section of SECTIONS) {
    const boxes = lane.boxes.filter((box) => box.section === section);
    if (boxes.length === 0) continue;
    // A band may start beside a note or a long list of configuration, if it has no card in that column.
    const inTheWay = above.filter(
      ({ column }) =>
        (column > COLUMN.service && column < COLUMN.config) || boxes.some((box) => box.column === column),
    );
    const y = above.length === 0 ? start : bottomOf(inTheWay, start) + SECTION_GAP;
    above.push(...placeSection(section, boxes, y, context));
  }
  for (const row of above) rows.set(row.id, row);
  return bottomOf(above, start) + LANE_PADDING;
}

function placeLanes(all: readonly Lane[], top: number, context: RowContext, rows: Map<string, Row>) {
  const spans: Span[] = [];
  const frames: Span[] = [];
  let y = top;
  for (const lanes of groupBy(all, (lane) => lane.frame ?? lane).values()) {
    const [{ id, frame }, frameY] = [lanes[0] as Lane, y];
    if (frame !== undefined) y += FRAME_TITLE_HEIGHT;
    for (const lane of lanes) {
      const bottom = placeLane(lane, y, context, rows);
      spans.push({ id: lane.id, y, height: bottom - y });
      y = bottom + LANE_GAP;
    }
    if (frame === undefined) continue;
    y += FRAME_PADDING;
    frames.push({ id, y: frameY, height: y - LANE_GAP - frameY });
  }
  return { spans, frames, nextY: y };
}

/** Lays cards out in fixed columns, one lane below the other. `isCompact` narrows the gaps between columns. */
export function layOut(
  input: readonly Group[],
  links: readonly Link[],
  isCompact: boolean,
  isNarrow: boolean,
): Layout {
  const groups = isNarrow
    ? dealLooseCards(narrowed(input), LOOSE_COLUMNS.narrow)
    : dealLooseCards(input, LOOSE_COLUMNS.wide);
  const widths = columnWidthsOf(groups);
  const ends = links.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]);
  const neighbours = groupBy(ends, ([id]) => id);
  const context: RowContext = {
    fullHeightOf: (box) => box.height + (box.noteHeight?.(widths[box.column] ?? 0) ?? 0),
    neighboursOf: (id) => neighbours.get(id)?.map(([, other]) => other) ?? [],
  };

  const rows = new Map<string, Row>();
  const headings = new Map<string, number>();
  const spans: Span[] = [];
  const frames: Span[] = [];
  let y = 4;
  for (const group of groups) {
    if (group.hasHeading) headings.set(group.id, y);
    const top = y + (group.hasHeading ? HEADING_HEIGHT : 0);
    const isAbove = group.entries.some(({ column }) => column !== COLUMN.entry);
    const above = isAbove ? placeColumn(group.entries, context, new Map(), top + LANE_PADDING) : [];
    y = isAbove ? bottomOf(above, top) + 2 * LANE_GAP : top;
    const placed = placeLanes(group.lanes, y, context, rows);
    spans.push(...placed.spans);
    frames.push(...placed.frames);
    y = placed.nextY;
    const entries = isAbove ? above : placeColumn(group.entries, context, rows, top + LANE_PADDING);
    for (const row of entries) rows.set(row.id, row);
    y = bottomOf(entries, y - LANE_GAP) + LANE_GAP;
  }

  const hasEntries = (widths[COLUMN.entry] ?? 0) > 0;
  const spacing = { left: hasEntries ? MARGIN : MARGIN + LANE_INSET, stub: isCompact ? 12 : 24 };
  const { columnXs, right, routes } = routeLinks(links, rows, widths, spacing);
  const laneX = (columnXs[COLUMN.service] ?? 0) - LANE_INSET;
  const laneWidth = Math.max(0, right + LANE_END - laneX);
  const rectOf = (row: Row): CardRect => ({
    x: columnXs[row.column] ?? 0,
    y: row.y,
    width: widths[row.column] ?? 0,
    height: row.height,
    fullHeight: row.fullHeight,
  });
  return mirrored({
    width: right + LANE_END + MARGIN,
    height: y - LANE_GAP,
    cards: new Map([...rows].map(([id, row]) => [id, rectOf(row)])),
    lanes: new Map(spans.map(({ id, ...span }) => [id, { x: laneX, width: laneWidth, ...span }])),
    frames: new Map(
      frames.map(({ id, ...span }) => [
        id,
        { x: laneX - FRAME_PADDING, width: laneWidth + 2 * FRAME_PADDING, ...span },
      ]),
    ),
    headings,
    routes,
  });
}
