/** Finds the place of a wire's label: on the wire or beside it, and on top of nothing that has to be read. */
import {
  encloses,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rectAround,
  type Size,
} from '../diagram/geometry.ts';
import { routeThrough } from '../diagram/route.ts';
import { cheapest, countHits, type Path, segmentsOf } from '../diagram/wiring.ts';
import type { Obstacles } from './router.ts';

const STEP = 7;
/** From the wire to a label beside it. The second clears the mark of a lost message. */
const DISTANCES = [8, 14];
const BLOCKED = 10_000;

export interface LabelPlace {
  readonly at: Rect;
  /** It covers no text, label or other wire. */
  readonly isFree: boolean;
}

/** `share` says where on the path the label would be best, and `clear` which of its points must stay visible. */
export function placeLabel(
  size: Size,
  path: Path,
  share: number,
  clear: readonly Point[],
  obstacles: Obstacles,
  area: Rect,
): LabelPlace {
  const route = routeThrough(path, 0);
  const own = segmentsOf(path);
  const blocking = [
    ...obstacles.marks,
    ...obstacles.wires.flatMap(segmentsOf).map((piece) => inflate(piece, 3)),
  ];
  const kept = clear.map((one) => rectAround(one, 13, 13));
  const count = Math.ceil(route.length / STEP);
  const candidates = Array.from({ length: count + 1 }, (_, i) => i / count).flatMap((along) => {
    const { x, y } = route.at(along);
    const beside = DISTANCES.flatMap((distance) => {
      const dx = size.width / 2 + distance;
      const dy = size.height / 2 + distance;
      return [point(x + dx, y), point(x - dx, y), point(x, y - dy), point(x, y + dy)];
    });
    const centres = [point(x, y), ...beside];
    return centres.map((centre, side) => {
      const at = rectAround(centre, size.width, size.height);
      const isStraddling = (box: Rect) => overlaps(at, box) && !encloses(box, at);
      const cost =
        BLOCKED * (countHits([inflate(at, 1)], blocking) + Number(!encloses(area, at))) +
        500 * countHits([at], kept) +
        60 * countHits([at], obstacles.cards) +
        25 * obstacles.outlines.filter(isStraddling).length +
        (side === 0 ? 0 : 12 + side + 40 * countHits([at], own)) +
        0.08 * Math.abs(along - share) * route.length;
      return { at, cost };
    });
  });
  const { at, cost } = cheapest(candidates, (candidate) => candidate.cost);
  return { at, isFree: cost < BLOCKED };
}
