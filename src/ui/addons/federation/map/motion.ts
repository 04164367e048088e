/** Turns the difference between two overviews into a motion: its phases, and what travels in them. */
import { glide } from '../../../diagram/easing.ts';
import { bottomOf, centreOf, point, type Rect } from '../../../diagram/geometry.ts';
import { type Route, routeThrough } from '../../../diagram/route.ts';
import type { Column, Layout } from './layout.ts';
import type { Overview } from './overview.ts';
import { type Cell, cellsOf, type Sheet, sheetsOf, type Tile, tilesOf } from './pieces.ts';

/** In the order of their causes. A motion has only those in which something changes. */
const PHASES = ['store', 'probe', 'divide', 'send', 'run'] as const;
export type Phase = (typeof PHASES)[number];

/** `from` is missing for a piece that appears, and `to` for one that goes. */
export interface Move<T> {
  readonly piece: T;
  readonly from: Rect | undefined;
  readonly to: Rect | undefined;
  /** Set if it comes from elsewhere, and does not only make room. */
  readonly route?: Route;
}

export interface Motion {
  readonly phases: readonly Phase[];
  readonly sheets: readonly Move<Sheet>[];
  readonly cells: readonly Move<Cell>[];
  readonly tiles: readonly Move<Tile>[];
  /** The members whose readiness Karmada has changed. */
  readonly probed: readonly string[];
  /** The members that get or lose replicas from Karmada, with the colour of those. */
  readonly sent: ReadonlyMap<string, string>;
}

function movesOf<T extends { readonly box: Rect }>(
  before: readonly T[],
  now: readonly T[],
  idOf: (piece: T) => string,
): readonly Move<T>[] {
  const boxes = new Map(before.map((piece) => [idOf(piece), piece.box]));
  const ids = new Set(now.map(idOf));
  return [
    ...before
      .filter((piece) => !ids.has(idOf(piece)))
      .map((piece) => ({ piece, from: piece.box, to: undefined })),
    ...now.map((piece) => ({ piece, from: boxes.get(idOf(piece)), to: piece.box })),
  ];
}

/** A new cell comes from a member that has lost one, or else from the template. */
function routeCells(moves: readonly Move<Cell>[], sheets: readonly Sheet[], { binding }: Layout) {
  const leaving = new Set(moves.filter(({ to }) => to === undefined));
  const staying = moves.filter(({ to }) => to !== undefined);
  const routed = staying.map((move) => {
    if (move.from !== undefined) return move;
    const { key, kind, name } = move.piece.placement;
    const isSibling = ({ piece }: Move<Cell>) => piece.placement.key === key;
    const source = [...leaving].find(isSibling);
    if (source !== undefined) leaving.delete(source);
    const cells = sheets.find((sheet) => sheet.kind === kind && sheet.name === name)?.cells ?? [];
    const from = source?.from ?? cells[staying.filter(isSibling).indexOf(move) % cells.length];
    if (from === undefined) return move;
    const [start, end, y] = [centreOf(from), centreOf(move.piece.box), binding.y - 17];
    return { ...move, from, route: routeThrough([start, point(start.x, y), point(end.x, y), end]) };
  });
  return [...leaving, ...routed];
}

export const wireOf = ({ binding }: Layout, { wireX, box }: Column): Route =>
  routeThrough([point(wireX, bottomOf(binding) - 11), point(wireX, box.y)]);

export function motionOf(before: Overview, now: Overview, layout: Layout): Motion {
  const [sheetsNow, cellsBefore] = [sheetsOf(now, layout), cellsOf(before, layout)];
  const sheets = movesOf(sheetsOf(before, layout), sheetsNow, ({ key }) => key);
  const cellMoves = movesOf(cellsBefore, cellsOf(now, layout), ({ id }) => id);
  const cells = routeCells(cellMoves, sheetsNow, layout);
  const tiles = movesOf(tilesOf(before, layout), tilesOf(now, layout), ({ key }) => key);
  const isChanged = ({ from, to }: Move<unknown>) => from === undefined || to === undefined;
  const probed = now.members
    .filter(({ status }, i) => status?.isReady !== before.members[i]?.status?.isReady)
    .map(({ name }) => name);
  // A member that replaces a Pod by itself gets nothing from Karmada.
  const countIn = (member: string, app: string, end: 'from' | 'to') =>
    tiles.filter((move) => move[end] && move.piece.member === member && move.piece.app === app).length;
  const sent = new Map(
    now.placements.flatMap(({ name: app, shares, colour }) =>
      Object.entries(shares).flatMap(([member, { replicas }]) => {
        const [was, is] = [countIn(member, app, 'from'), countIn(member, app, 'to')];
        return was !== is && is === replicas ? [[member, colour] as const] : [];
      }),
    ),
  );
  const evictedIn = (all: readonly Cell[]) => all.filter(({ isEvicted }) => isEvicted).length;
  const happens = {
    store: sheets.some(({ from }) => from === undefined),
    probe: probed.length > 0,
    divide:
      cellMoves.some(isChanged) || evictedIn(cellsBefore) !== evictedIn(cells.map(({ piece }) => piece)),
    send: sent.size > 0,
    run: tiles.some(isChanged),
  };
  return { phases: PHASES.filter((phase) => happens[phase]), sheets, cells, tiles, probed, sent };
}

const SPAN = { from: 0.08, length: 0.9 } as const;

/** 0 to 1. A phase that the motion does not have is over. */
export function phaseProgress({ phases }: Motion, phase: Phase, progress: number): number {
  const [index, length] = [phases.indexOf(phase), SPAN.length / phases.length];
  return index < 0 ? 1 : glide(progress, SPAN.from + index * length, SPAN.from + (index + 1) * length);
}
