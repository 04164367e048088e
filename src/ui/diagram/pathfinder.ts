/** Routes right-angled paths around obstacles, with A* on a grid. Later paths keep clear of earlier ones. */
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  type Point,
  point,
  type Rect,
  rightOf,
  type Size,
} from './geometry.ts';
import { type Path, segmentsOf, simplified } from './wiring.ts';

const PITCH = 5;
/** Costs, in steps on a free cell. */
const COSTS = {
  bend: 9,
  obstacle: 120,
  near: 3,
  region: 7,
  crossing: 3,
  alongside: 7,
  offCentre: 0.8,
} as const;
/** A path leaves and arrives in a straight line, which has room for an arrowhead. */
const STUB_IN_CELLS = 3;
const DIRECTIONS = [point(1, 0), point(0, 1), point(-1, 0), point(0, -1)] as const;

interface Port {
  /** On the rectangle's edge. */
  readonly at: Point;
  /** The state at the outer end of its stub. */
  readonly state: number;
  readonly cost: number;
}

/** A state is a cell and the direction in which it was entered. */
export class Pathfinder {
  readonly #columns: number;
  readonly #rows: number;
  readonly #fixed: Uint16Array;
  /** The cost of earlier paths, for horizontal and for vertical steps. */
  readonly #taken: readonly [Uint16Array, Uint16Array];

  constructor({ width, height }: Size, obstacles: readonly Rect[]) {
    [this.#columns, this.#rows] = [Math.ceil(width / PITCH), Math.ceil(height / PITCH)];
    const grid = () => new Uint16Array(this.#columns * this.#rows);
    [this.#fixed, this.#taken] = [grid(), [grid(), grid()]];
    for (const obstacle of obstacles) {
      this.#raise(this.#fixed, inflate(obstacle, 11), COSTS.near);
      this.#raise(this.#fixed, inflate(obstacle, 3), COSTS.obstacle);
    }
  }

  #raise(grid: Uint16Array, area: Rect, cost: number): void {
    const [left, right] = [
      Math.max(0, Math.ceil(area.x / PITCH)),
      Math.min(this.#columns - 1, rightOf(area) / PITCH),
    ];
    for (let y = Math.max(0, Math.ceil(area.y / PITCH)); y <= bottomOf(area) / PITCH; y += 1)
      for (let cell = y * this.#columns + left; cell <= y * this.#columns + right; cell += 1)
        grid[cell] = Math.max(grid[cell] ?? 0, cost);
  }

  #cellAt(x: number, y: number): number | undefined {
    return x < 1 || y < 1 || x >= this.#columns || y >= this.#rows ? undefined : y * this.#columns + x;
  }

  #pointOf(state: number): Point {
    const cell = state >> 2;
    return point((cell % this.#columns) * PITCH, Math.floor(cell / this.#columns) * PITCH);
  }

  #portsOf(box: Rect, isEnd: boolean): readonly Port[] {
    const centre = centreOf(box);
    return DIRECTIONS.flatMap(({ x: dx, y: dy }, side) => {
      const [middle, length] = dx === 0 ? [centre.x, box.width] : [centre.y, box.height];
      const reach = Math.max(0, Math.floor((length / 2 - 9) / PITCH));
      const edge = dx === 0 ? centre.y + (dy * box.height) / 2 : centre.x + (dx * box.width) / 2;
      const out = Math.round(edge / PITCH) + (dx + dy) * STUB_IN_CELLS;
      return Array.from({ length: 2 * reach + 1 }, (_, i) => i - reach).flatMap((offset) => {
        const along = Math.round(middle / PITCH) + offset;
        const cell = dx === 0 ? this.#cellAt(along, out) : this.#cellAt(out, along);
        if (cell === undefined) return [];
        const stubCost = STUB_IN_CELLS * ((this.#fixed[cell] ?? 0) + (this.#taken[side % 2]?.[cell] ?? 0));
        return {
          at: dx === 0 ? point(along * PITCH, edge) : point(edge, along * PITCH),
          state: cell * 4 + (isEnd ? (side + 2) % 4 : side),
          cost: stubCost + Math.round((Math.abs(offset) * COSTS.offCentre * 8) / Math.max(8, reach)),
        };
      });
    });
  }

  /** The states from a start to an end. */
  #search(starts: readonly Port[], ends: readonly Port[], goal: Rect, extra: Uint16Array): readonly number[] {
    const costs = new Uint32Array(extra.length * 4).fill(2 ** 31);
    const parents = new Int32Array(costs.length).fill(-1);
    const endCosts = new Map(ends.map(({ state, cost }) => [state, cost]));
    const buckets: number[][] = [];
    const reach = (state: number, cost: number, parent: number) => {
      if (cost >= (costs[state] ?? 0)) return;
      [costs[state], parents[state]] = [cost, parent];
      const { x, y } = this.#pointOf(state);
      const rest =
        Math.abs(x - clamp(x, goal.x, rightOf(goal))) + Math.abs(y - clamp(y, goal.y, bottomOf(goal)));
      (buckets[cost + Math.floor(rest / PITCH)] ??= []).push(state);
    };
    const expand = (state: number, cost: number) => {
      const { x, y } = this.#pointOf(state);
      for (const turn of [0, 1, 3]) {
        const side = (state + turn) % 4;
        const step = DIRECTIONS[side] as Point;
        const cell = this.#cellAt(x / PITCH + step.x, y / PITCH + step.y);
        if (cell === undefined) continue;
        const own = (this.#fixed[cell] ?? 0) + (extra[cell] ?? 0) + (this.#taken[side % 2]?.[cell] ?? 0);
        reach(cell * 4 + side, cost + 1 + own + (turn === 0 ? 0 : COSTS.bend), state);
      }
    };
    for (const { state, cost } of starts) reach(state, cost, -1);
    let best = { state: -1, cost: Number.POSITIVE_INFINITY };
    for (let bound = 0; bound < Math.min(best.cost, buckets.length); bound += 1)
      for (const state of buckets[bound] ?? []) {
        const cost = costs[state] ?? 0;
        const total = cost + (endCosts.get(state) ?? Number.POSITIVE_INFINITY);
        if (total < best.cost) best = { state, cost: total };
        expand(state, cost);
      }
    const states: number[] = [];
    for (let { state } = best; state >= 0; state = parents[state] ?? -1) states.unshift(state);
    return states;
  }

  /** It goes around the `regions` unless the detour is long. */
  find(from: Rect, to: Rect, regions: readonly Rect[] = []): Path {
    const extra = new Uint16Array(this.#fixed.length);
    for (const region of regions) this.#raise(extra, inflate(region, 2), COSTS.region);
    const [starts, ends] = [this.#portsOf(from, false), this.#portsOf(to, true)];
    const states = this.#search(starts, ends, inflate(to, (STUB_IN_CELLS + 1) * PITCH), extra);
    const start = starts.find(({ state }) => state === states[0]);
    const end = ends.find(({ state }) => state === states.at(-1));
    if (start === undefined || end === undefined) return [centreOf(from), centreOf(to)];
    return simplified([start.at, ...states.map((state) => this.#pointOf(state)), end.at]);
  }

  /** Later paths neither run along this one nor cross it without need. */
  take(path: Path): void {
    for (const segment of segmentsOf(path)) {
      const [along, across] = segment.width > segment.height ? this.#taken : this.#taken.toReversed();
      this.#raise(along as Uint16Array, inflate(segment, 11), COSTS.alongside);
      this.#raise(along as Uint16Array, inflate(segment, 5), 3 * COSTS.alongside);
      this.#raise(across as Uint16Array, inflate(segment, 5), COSTS.crossing);
    }
  }
}
