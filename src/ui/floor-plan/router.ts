/** Finds right-angled paths between boxes, by an A* search on a grid of costs. */
import { DueQueue } from '../../base/collections/heap.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../diagram/geometry.ts';
import { type Path, segmentsOf, simplified } from '../diagram/wiring.ts';

const PITCH = 7;
/** In units of one cell's length. */
const COSTS = {
  bend: 7,
  text: 400,
  card: 40,
  edge: 1.2,
  along: 25,
  beside: 1,
  crossing: 12,
  bypass: 1.5,
} as const;
/**
 * An arrowhead needs a `straight` piece before it. A hollow arrow is wider, so it needs a longer one, aims at the middle of
 * a box's side, and goes `deep` into the box that it passes.
 */
const LOOKS = {
  solid: { straight: 16, offCentre: 0.12, deep: 14, bypassHeight: 56 },
  hollow: { straight: 56, offCentre: 1.5, deep: 44, bypassHeight: 28 },
} as const;
/** A rounded corner needs a straight piece too. */
const CORNER = 11;
/** Right, down, left and up. */
const STEPS = [point(1, 0), point(0, 1), point(-1, 0), point(0, -1)] as const;

type Look = (typeof LOOKS)[keyof typeof LOOKS];

export interface Obstacles {
  /** Texts, icons and labels. */
  readonly marks: readonly Rect[];
  /** Boxes that the path has no business in. */
  readonly cards: readonly Rect[];
  /** Boxes whose outlines it may cross, but should not follow. */
  readonly outlines: readonly Rect[];
  readonly wires: readonly Path[];
}

const contains = (area: Rect, { x, y }: Point): boolean =>
  x >= area.x && x <= rightOf(area) && y >= area.y && y <= bottomOf(area);

class Grid {
  readonly columns: number;
  readonly rows: number;
  /** Of entering a cell horizontally, and vertically. */
  readonly costs: readonly [Float32Array, Float32Array];
  readonly area: Rect;

  constructor(area: Rect, { marks, cards, outlines, wires }: Obstacles) {
    this.area = area;
    this.columns = Math.floor(area.width / PITCH) + 1;
    this.rows = Math.floor(area.height / PITCH) + 1;
    const size = this.columns * this.rows;
    this.costs = [new Float32Array(size).fill(1), new Float32Array(size).fill(1)];
    for (const mark of marks) this.add(inflate(mark, 4.5), COSTS.text, COSTS.text);
    for (const card of cards) this.add(inflate(card, 3), COSTS.card, COSTS.card);
    for (const box of [...cards, ...outlines]) {
      for (const y of [box.y, bottomOf(box)]) this.add(inflate({ ...box, y, height: 0 }, 9), COSTS.edge, 0);
      for (const x of [box.x, rightOf(box)]) this.add(inflate({ ...box, x, width: 0 }, 9), 0, COSTS.edge);
    }
    for (const piece of wires.flatMap(segmentsOf)) {
      const isLevel = piece.width > piece.height;
      const addAlong = (at: Rect, along: number, across: number) =>
        this.add(at, isLevel ? along : across, isLevel ? across : along);
      addAlong(inflate(piece, 10), COSTS.along, COSTS.crossing / 3);
      addAlong(inflate(piece, 26), COSTS.beside, 0);
    }
  }

  add(at: Rect, horizontal: number, vertical: number): void {
    const { area, columns, rows, costs } = this;
    const lastColumn = Math.min(columns - 1, Math.floor((rightOf(at) - area.x) / PITCH));
    const lastRow = Math.min(rows - 1, Math.floor((bottomOf(at) - area.y) / PITCH));
    for (let row = Math.max(0, Math.ceil((at.y - area.y) / PITCH)); row <= lastRow; row += 1)
      for (let column = Math.max(0, Math.ceil((at.x - area.x) / PITCH)); column <= lastColumn; column += 1) {
        const cell = row * columns + column;
        costs[0][cell] = (costs[0][cell] ?? 0) + horizontal;
        costs[1][cell] = (costs[1][cell] ?? 0) + vertical;
      }
  }

  pointOf(cell: number): Point {
    return point(
      this.area.x + (cell % this.columns) * PITCH,
      this.area.y + Math.floor(cell / this.columns) * PITCH,
    );
  }

  /** Undefined outside the grid. */
  cellAt({ x, y }: Point): number | undefined {
    const column = Math.round((x - this.area.x) / PITCH);
    const row = Math.round((y - this.area.y) / PITCH);
    return column >= 0 && column < this.columns && row >= 0 && row < this.rows
      ? row * this.columns + column
      : undefined;
  }
}

const distanceTo = (box: Rect, { x, y }: Point): number =>
  Math.max(box.x - x, 0, x - rightOf(box)) + Math.max(box.y - y, 0, y - bottomOf(box));

/** What it costs to cross a box's outline at this point in this direction. */
function portCost(box: Rect, at: Point, direction: number, { offCentre }: Look): number {
  const centre = centreOf(box);
  const isLevel = direction % 2 === 0;
  const offset = Math.abs(isLevel ? at.y - centre.y : at.x - centre.x);
  const reach = (isLevel ? box.height : box.width) / 2;
  return (offset / PITCH) * offCentre + (offset > Math.max(PITCH / 2, reach - CORNER) ? COSTS.text : 0);
}

/** The point on the box's side that faces `direction`, level with `at`. */
function onSide(box: Rect, at: Point, direction: number): Point {
  if (direction % 2 === 0) return point(direction === 0 ? rightOf(box) : box.x, at.y);
  return point(at.x, direction === 1 ? bottomOf(box) : box.y);
}

interface Visit {
  /** The estimate of the whole cost, by which the queue orders. */
  readonly dueUs: number;
  readonly sequence: number;
  readonly cell: number;
  readonly direction: number;
  readonly hasPassed: boolean;
  readonly cost: number;
  readonly before: Visit | undefined;
}

function startsOf(grid: Grid, from: Rect, look: Look): readonly Pick<Visit, 'cell' | 'direction' | 'cost'>[] {
  return STEPS.flatMap((step, direction) => {
    const length = direction % 2 === 0 ? from.height : from.width;
    return Array.from({ length: Math.floor(length / PITCH) + 1 }, (_, i) => {
      const side = onSide(from, point(from.x + i * PITCH, from.y + i * PITCH), direction);
      return grid.cellAt(point(side.x + (step.x * PITCH) / 1.9, side.y + (step.y * PITCH) / 1.9)) ?? [];
    })
      .flat()
      .map((cell) => {
        const cost =
          portCost(from, grid.pointOf(cell), direction, look) + (grid.costs[direction % 2]?.[cell] ?? 0);
        return { cell, direction, cost };
      });
  });
}

function pathOf(grid: Grid, last: Visit, from: Rect, to: Rect): Path {
  const points = [onSide(to, grid.pointOf(last.cell), (last.direction + 2) % 4)];
  let first = last;
  for (let visit = last.before; visit !== undefined; visit = visit.before) {
    points.push(grid.pointOf(visit.cell));
    first = visit;
  }
  return simplified([onSide(from, grid.pointOf(first.cell), first.direction), ...points.toReversed()]);
}

const bendCost = (from: Rect, to: Rect, at: Point, { straight }: Look): number =>
  COSTS.bend * (distanceTo(to, at) < straight || distanceTo(from, at) < CORNER ? 8 : 1);

/** A wire that runs beside `via` and only dips into it would seem to bypass it. */
function gridAround(via: Rect | undefined, obstacles: Obstacles, area: Rect, { bypassHeight }: Look): Grid {
  const grid = new Grid(area, obstacles);
  if (via === undefined) return grid;
  for (const y of [via.y - bypassHeight, bottomOf(via)])
    grid.add({ ...via, y, height: bypassHeight }, COSTS.bypass, 0);
  return grid;
}

function coreOf(via: Rect, { deep }: Look): Rect {
  const inset = Math.min(LOOKS.solid.deep, via.height / 2 - PITCH);
  const extra = Math.max(0, Math.min(deep - LOOKS.solid.deep, via.width / 4 - inset));
  const core = inflate(via, -inset);
  return { ...core, x: core.x + extra, width: core.width - 2 * extra };
}

/** From the outline of `from` to that of `to`, through the middle of `via`. Undefined if one lies inside the other. */
export function routeBetween(
  from: Rect,
  to: Rect,
  via: Rect | undefined,
  obstacles: Obstacles,
  area: Rect,
  isHollow: boolean,
): Path | undefined {
  if (overlaps(from, to)) return undefined;
  const look = LOOKS[isHollow ? 'hollow' : 'solid'];
  const grid = gridAround(via, obstacles, area, look);
  const core = via && coreOf(via, look);
  const queue = new DueQueue<Visit>(() => true);
  const best = new Float32Array(grid.columns * grid.rows * 8).fill(Number.POSITIVE_INFINITY);
  const onward = core ? distanceTo(to, centreOf(core)) - (core.width + core.height) / 2 : 0;
  // A request reaches its record's place only after kube-apiserver.
  const later = via
    ? obstacles.outlines.filter((box) => overlaps(box, to) && !overlaps(box, from) && !overlaps(box, via))
    : [];
  let sequence = 0;
  const reach = (cell: number, direction: number, cost: number, before?: Visit) => {
    const at = grid.pointOf(cell);
    const hasPassed = core === undefined || before?.hasPassed === true || contains(core, at);
    const state = cell * 8 + direction * 2 + Number(hasPassed);
    const isEnd = contains(to, at);
    const isEarly = !hasPassed && later.some((box) => contains(box, at));
    const total = cost + (isEnd ? portCost(to, at, direction, look) : 0) + (isEarly ? COSTS.card : 0);
    if (contains(from, at) || (isEnd && !hasPassed) || total >= (best[state] ?? 0)) return;
    best[state] = total;
    const left = hasPassed ? distanceTo(to, at) : distanceTo(core, at) + Math.max(0, onward);
    sequence += 1;
    queue.push({ dueUs: total + left / PITCH, sequence, cell, direction, hasPassed, cost: total, before });
  };
  for (const { cell, direction, cost } of startsOf(grid, from, look)) reach(cell, direction, cost);
  for (let visit = queue.pop(); visit !== undefined; visit = queue.pop()) {
    const at = grid.pointOf(visit.cell);
    if (contains(to, at)) return pathOf(grid, visit, from, to);
    const bend = bendCost(from, to, at, look);
    for (const [direction, step] of STEPS.entries()) {
      const next = point(at.x + step.x * PITCH, at.y + step.y * PITCH);
      const cell = grid.cellAt(next);
      if (cell === undefined || direction === (visit.direction + 2) % 4) continue;
      const entry = contains(to, next) ? 1 : (grid.costs[direction % 2]?.[cell] ?? 0);
      reach(cell, direction, visit.cost + entry + (direction === visit.direction ? 0 : bend), visit);
    }
  }
  return undefined;
}
