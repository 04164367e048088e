/**
 * Routes edges so that they cross no card: vertical segments run on tracks in the gaps between columns, and
 * horizontal segments cross a column only where it is empty. Gap `n` is to the right of column `n`.
 */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Point } from '../../diagram/geometry.ts';
import { type Connection, connect, type Port } from './ports.ts';
import { COLUMN_COUNT, type Link, NOTE_OVERHANG, type Route, type Row } from './types.ts';

const TRACK_SPACING = 8;
const CLEARANCE = 3;
const LABEL_INSET = 12;
const LABEL_HEIGHT = 32;
const STUB_DROP = 18;

/** A vertical line in a gap, shared by the links of one port. */
interface Trunk {
  readonly gap: number;
  top: number;
  bottom: number;
  track: number;
}

/** A link follows `trunk` up or down to `y`. */
interface Turn {
  readonly trunk: Trunk;
  readonly y: number;
}

/** From left to right: room for labels, the tracks, room for labels. */
interface Gap {
  left: number;
  tracks: number;
  right: number;
  isUsed: boolean;
}

const gapOf = ({ row, side }: Port): number => (side === 'right' ? row.column : row.column - 1);

function rowsBetween(columns: ReadonlyMap<number, readonly Row[]>, from: Port, to: Port): readonly Row[] {
  const [first, last] = [Math.min(gapOf(from), gapOf(to)), Math.max(gapOf(from), gapOf(to))];
  return first === last
    ? []
    : [...columns].flatMap(([column, rows]) => (column > first && column <= last ? rows : []));
}

function nearestFreeY(
  obstacles: readonly Row[],
  wanted: readonly number[],
  taken: ReadonlySet<number>,
): number {
  const isFree = (y: number) =>
    obstacles.every((row) => y <= row.y - CLEARANCE || y >= row.y + row.fullHeight + CLEARANCE);
  const direct = wanted.find(isFree);
  if (direct !== undefined) return direct;
  const [first = 0, second = 0] = wanted;
  const cost = (y: number) => Math.abs(y - first) + Math.abs(y - second) + (taken.has(y) ? 100 : 0);
  // Squeezing between two cards is worth a detour of some length.
  const candidates = obstacles.flatMap((row) =>
    [7, 14, CLEARANCE].flatMap((distance) =>
      [row.y - distance, row.y + row.fullHeight + distance].map((y) => ({
        y,
        price: cost(y) + (distance === CLEARANCE ? 16 : 0),
      })),
    ),
  );
  return candidates.sort((a, b) => a.price - b.price).find(({ y }) => y > 0 && isFree(y))?.y ?? first;
}

/** Gives overlapping trunks different tracks, and returns how many the gap needs. */
function assignTracks(trunks: readonly Trunk[]): number {
  const ends: number[] = [];
  for (const trunk of trunks.toSorted((a, b) => a.top - b.top)) {
    const free = ends.findIndex((end) => end + TRACK_SPACING <= trunk.top);
    trunk.track = free < 0 ? ends.length : free;
    ends[trunk.track] = trunk.bottom;
  }
  return ends.length;
}

/** The end of a link at which more links meet. */
const hubOf = (from: Port, to: Port): Port => (to.targets.length > from.targets.length ? to : from);

function planTurns(connections: readonly Connection[], columns: ReadonlyMap<number, readonly Row[]>) {
  const trunks = new Map<string, Trunk>();
  const channels = new Set<number>();
  const turnsOf = (from: Port, to: Port): readonly Turn[] => {
    const hub = hubOf(from, to);
    const turn = (gap: number, fromY: number, y: number): Turn[] => {
      if (fromY === y) return [];
      const trunk = trunks.get(`${gap} ${hub.id}`) ?? { gap, top: y, bottom: y, track: 0 };
      trunks.set(`${gap} ${hub.id}`, trunk);
      trunk.top = Math.min(trunk.top, fromY, y);
      trunk.bottom = Math.max(trunk.bottom, fromY, y);
      return [{ trunk, y }];
    };
    const [first, last] = [gapOf(from), gapOf(to)];
    const obstacles = rowsBetween(columns, from, to);
    if (obstacles.length === 0) return turn(Math.min(first, last), from.y, to.y);
    const y = nearestFreeY(obstacles, hub === from ? [from.y, to.y] : [to.y, from.y], channels);
    channels.add(y);
    return [...turn(first, from.y, y), ...turn(last, y, to.y)];
  };
  const turns = connections.map((one) => (one.shape === 'sides' ? turnsOf(one.from, one.to) : []));
  return { turns, trunks: [...trunks.values()] };
}

interface Routing {
  /** The left edge of each column. */
  readonly columnXs: readonly number[];
  readonly right: number;
  readonly routes: ReadonlyMap<string, Route>;
}

interface Spacing {
  readonly left: number;
  /** The least distance between a card and a vertical segment. */
  readonly stub: number;
}

/** Widens each gap for its tracks and labels, which fixes the columns, and routes every link. */
export function routeLinks(
  links: readonly Link[],
  rows: ReadonlyMap<string, Row>,
  widths: readonly number[],
  spacing: Spacing,
): Routing {
  const columns = groupBy(rows.values(), ({ column }) => column);
  // A gap next to an empty column is part of the gap after the last column that has cards.
  const ownerOf = (gap: number): number => (gap > 0 && !columns.has(gap) ? ownerOf(gap - 1) : gap);
  const connections = connect(links, rows, columns);
  const { turns, trunks } = planTurns(connections, columns);
  const gaps = Array.from({ length: COLUMN_COUNT }, (_, i): Gap => {
    const tracks = assignTracks(trunks.filter(({ gap }) => ownerOf(gap) === i));
    const hasNote = columns.get(i)?.some(({ height, fullHeight }) => fullHeight > height) === true;
    const left = hasNote ? NOTE_OVERHANG + TRACK_SPACING : columns.has(i) ? spacing.stub : 0;
    return { left, tracks, right: spacing.stub, isUsed: tracks > 0 || hasNote };
  });
  const gapAt = (gap: number) => gaps[ownerOf(gap)] as Gap;
  for (const one of connections) {
    if (one.shape === 'vertical') continue;
    const port = one.shape === 'sides' && one.link.label?.at === 'to' ? one.to : one.from;
    const [gap, zone] = [gapAt(gapOf(port)), port.side === 'right' ? 'left' : 'right'] as const;
    const room = one.link.label?.isOptional === false ? one.link.label.width + LABEL_INSET + CLEARANCE : 0;
    gap[zone] = Math.max(gap[zone], room, one.shape === 'stub' ? NOTE_OVERHANG : 0);
    gap.isUsed = true;
  }

  const columnXs: number[] = [];
  let [x, right] = [spacing.left, spacing.left];
  for (const [column, gap] of gaps.entries()) {
    columnXs.push(x);
    if (!columns.has(column) && !gap.isUsed) continue;
    const end = x + (widths[column] ?? 0);
    const lastTrack = end + gap.left + Math.max(0, gap.tracks - 1) * TRACK_SPACING;
    right = gap.isUsed ? lastTrack : end;
    x = lastTrack + gap.right;
  }
  const edgeOf = (column: number, share: number) => (columnXs[column] ?? 0) + (widths[column] ?? 0) * share;
  const pointOf = ({ row, side, y }: Port): Point => ({ x: edgeOf(row.column, side === 'right' ? 1 : 0), y });
  const trackOf = ({ gap, track }: Trunk) =>
    edgeOf(ownerOf(gap), 1) + gapAt(gap).left + track * TRACK_SPACING;
  const labelAt = (port: Port): Route['label'] => ({
    x: pointOf(port).x + (port.side === 'right' ? LABEL_INSET : -LABEL_INSET),
    y: port.y,
    anchor: port.side === 'right' ? 'start' : 'end',
    isBelow: port.isLower,
  });

  const hasRoomAbove = (from: Port, to: Port, width: number): boolean =>
    Math.abs(pointOf(from).x - pointOf(to).x) >= width + 2 * LABEL_INSET &&
    rowsBetween(columns, from, to).every(
      ({ y, fullHeight }) => y > to.y || y + fullHeight < to.y - LABEL_HEIGHT,
    );

  const routeOf = (one: Connection, bends: readonly Turn[]): Route => {
    if (one.shape === 'vertical') {
      // Once mirrored, the edge and its label are clear of the folded corner and the root cause's badge.
      const middle = edgeOf(one.from.column, 0.75);
      const isDown = one.from.y < one.to.y;
      const start = { x: middle, y: one.from.y + (isDown ? one.from.height : 0) };
      const end = { x: middle, y: one.to.y + (isDown ? 0 : one.to.height) };
      const label = {
        x: middle - 10,
        y: start.y + (isDown ? 7 : -12),
        anchor: 'end',
        isBeside: true,
      } as const;
      return { points: [start, end], joinsAtEnd: false, label };
    }
    const points = [pointOf(one.from)];
    if (one.shape === 'stub') {
      const tip = pointOf(one.from).x + NOTE_OVERHANG - LABEL_INSET;
      points.push({ x: tip, y: one.from.y }, { x: tip, y: one.from.y + STUB_DROP });
      return { points, joinsAtEnd: false, label: labelAt(one.from) };
    }
    for (const { trunk, y } of bends)
      points.push({ x: trackOf(trunk), y: points.at(-1)?.y ?? y }, { x: trackOf(trunk), y });
    points.push(pointOf(one.to));
    const { width = 0, at, isOptional } = one.link.label ?? {};
    const fits = isOptional === false || (bends.length === 0 && hasRoomAbove(one.from, one.to, width));
    const label = fits ? labelAt(at === 'to' ? one.to : one.from) : undefined;
    return { points, joinsAtEnd: hubOf(one.from, one.to) === one.to, label };
  };
  const routes = new Map(connections.map((one, i) => [one.link.id, routeOf(one, turns[i] ?? [])]));
  return { columnXs, right, routes };
}
