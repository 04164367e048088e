/** A picture that opens from the map. It is laid out on a grid, which is stretched to the canvas as the map is. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { arrange, type Box, carried, type Child, row } from '../../diagram/box.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import { lerpPoint, type Point, point, type Rect, rect, type Size } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, inkOf, LARGE, SMALL } from '../../shapes/basics.ts';
import type { Anchor } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { type Canvas, MARGIN } from '../canvas-size.ts';
import { PURPOSES } from './look.ts';
import { isStackedOn } from './plan.ts';

/** A rectangle on the grid. */
export type Cell = readonly [x: number, y: number, width: number, height: number];

/** A smaller canvas than `min` shows the picture reduced. */
const WIDE = {
  grid: { width: 1280, height: 540 },
  min: { width: 1240, height: 482 },
  max: { width: 1420, height: 620 },
  font: { large: 26, title: 22, value: 20, text: 17 },
};
const NARROW = {
  grid: { width: 360, height: 548 },
  min: { width: 372, height: 540 },
  max: { width: 480, height: 660 },
  font: { large: 16, title: 15, value: 14, text: 13 },
};

/** Beside the Evidence panel, the narrow form may be this wide. */
const NARROW_BESIDE_PANEL = 760;

type Side = 'above' | 'below' | 'left' | 'right' | 'on';

const CLEARANCE = 8;
const ANCHORS: Readonly<Record<Side, Anchor>> = {
  above: [0.5, 1],
  below: [0.5, 0],
  left: [1, 0.5],
  right: [0, 0.5],
  on: [0.5, 0.5],
};
const OPPOSITES = { above: 'below', below: 'above', left: 'right', right: 'left', on: 'below' } as const;

export interface Trail extends Partial<Omit<Wire, 'id' | 'points' | 'evidence'>> {
  /** Undefined for an idle connection or decoration. */
  readonly evidence: Evidence | undefined;
  /** For a label that stands for several arrows, or shares its number with others. */
  readonly labelEvidence?: Evidence | undefined;
  /** Its place among the parts of the motion. */
  readonly turn?: readonly [index: number, count: number];
  readonly number?: number;
  readonly verb?: string;
  /** It is on the other side of the line. */
  readonly detail?: Child;
  /** By default, above or to the right of the longest segment. */
  readonly side?: Side;
  readonly at?: Point;
  readonly cargo?: Box;
}

const lengthOf = ([a, b]: readonly [Point, Point]): number => Math.hypot(a.x - b.x, a.y - b.y);

function longestOf(points: readonly Point[]): readonly [Point, Point] {
  const segments = points.slice(1).map((to, i) => [points[i] ?? to, to] as const);
  return segments.reduce((best, one) => (lengthOf(one) > lengthOf(best) ? one : best));
}

export class Board {
  readonly isNarrow: boolean;
  readonly font: (typeof WIDE)['font'];
  readonly t: Translate;

  readonly #size: Size;
  readonly #grid: Size;
  readonly #items: Item[] = [];
  readonly #wires: Wire[] = [];
  readonly #labels: Item[] = [];
  readonly #cargo: Item[] = [];

  constructor(canvas: Canvas, t: Translate) {
    const { width, height } = canvas;
    this.isNarrow = isStackedOn(canvas);
    const { grid, min, max, font } = this.isNarrow ? NARROW : WIDE;
    const reduction = Math.max(1, min.width / width, min.height / height);
    this.#size = {
      width: Math.min(canvas.panel && this.isNarrow ? NARROW_BESIDE_PANEL : max.width, width * reduction),
      height: Math.min(max.height, height * reduction),
    };
    this.#grid = grid;
    this.font = font;
    this.t = t;
  }

  get frame(): Frame {
    return {
      size: this.#size,
      items: this.#items,
      wires: this.#wires,
      labels: this.#labels,
      cargo: this.#cargo,
    };
  }

  pick<const Wide, const Narrow>(wide: Wide, narrow: Narrow): Wide | Narrow {
    return this.isNarrow ? narrow : wide;
  }

  at(x: number, y: number): Point {
    const [size, grid] = [this.#size, this.#grid];
    return point(
      MARGIN + (x * (size.width - 2 * MARGIN)) / grid.width,
      MARGIN + (y * (size.height - 2 * MARGIN)) / grid.height,
    );
  }

  area(wide: Cell, narrow = wide): Rect {
    const [x, y, width, height] = this.pick(wide, narrow);
    const [from, to] = [this.at(x, y), this.at(x + width, y + height)];
    return rect(from.x, from.y, to.x - from.x, to.y - from.y);
  }

  put(box: Box, area: Rect): Rect {
    this.#items.push(...arrange(box, area));
    return area;
  }

  rectOf(id: string): Rect | undefined {
    return this.#items.find((item) => item.id === id)?.rect;
  }

  /** Above the lines. */
  label(id: string, box: Box, { x, y }: Point, side: Side = 'on'): void {
    const [left, top] = ANCHORS[side];
    const [shiftX, shiftY] = [(1 - 2 * left) * CLEARANCE, (1 - 2 * top) * CLEARANCE];
    const area = rect(x + shiftX - box.width * left, y + shiftY - box.height * top, box.width, box.height);
    this.#labels.push(...arrange(row({ id, ...(box.cue !== undefined && { cue: box.cue }) }, box), area));
  }

  /** An arrow. With a turn or a span, it is drawn during the motion. */
  trail(id: string, points: readonly Point[], trail: Trail): void {
    const { turn, number, verb, detail, side: _side, at: _at, cargo, labelEvidence, ...look } = trail;
    const { colour = PURPOSES.api.colour, span = turn && spanOf(...turn) } = look;
    const width = span ? this.pick(4, 3) : 2.5;
    this.#wires.push({ id, points, colour, width, ...look, ...(span && { span }) });
    if (cargo && span) this.#cargo.push(...carried({ ...cargo, id: `cargo ${id}` }, { points, span }));
    const name = verb !== undefined && this.verbBox(verb, colour, labelEvidence ?? look.evidence, number);
    this.#annotate(id, points, trail, [name, detail], span?.[0]);
  }

  verbBox(verb: string, colour: string, evidence: Evidence | undefined, number?: number): Box {
    return number === undefined
      ? { ...bold(verb, this.font.text, inkOf(colour)), evidence }
      : trailLabel(number - 1, verb, colour, this.pick(LARGE, SMALL), evidence);
  }

  #annotate(
    id: string,
    points: readonly Point[],
    trail: Trail,
    [name, detail]: readonly Child[],
    cue: number | undefined,
  ): void {
    const [from, to] = longestOf(points);
    const { at = lerpPoint(from, to, 0.5), side = from.y === to.y ? 'above' : 'right' } = trail;
    const cued = (box: Box): Box => (cue === undefined ? box : { ...box, cue });
    if (name) this.label(id, cued(name), at, side);
    if (detail) this.label(`${id} detail`, cued(detail), at, OPPOSITES[side]);
  }
}
