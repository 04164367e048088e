/** Finds what is wrong with a frame, without a browser. */
import { type Frame, hasArrowhead, type Item, type Wire } from './frame.ts';
import { encloses, inflate, overlaps, type Point, type Rect, rect, type Size } from './geometry.ts';
import { routeThrough } from './route.ts';
import { countHits, segmentsOf } from './wiring.ts';

const SMALLEST_TEXT_IN_PX = 13;
const TOLERANCE = 0.5;

const contains = (outer: Rect, inner: Rect): boolean => encloses(outer, inflate(inner, -TOLERANCE));

const touches = (a: Item, b: Item): boolean => overlaps(inflate(a.rect, -TOLERANCE), b.rect);

/** A message that is in flight at a hold has only a part of its wire. */
function drawnPointsOf({ points, drawn = 1 }: Wire): readonly Point[] {
  if (drawn === 1) return points;
  const route = routeThrough(points, 0);
  return Array.from({ length: 41 }, (_, i) => route.at((drawn * i) / 40));
}

export function frameProblems({ size, items, labels, wires }: Frame, area: Size): readonly string[] {
  const problems: string[] = [];
  const all = [...items, ...labels];
  const rects = new Map([
    ['', rect(0, 0, size.width, size.height)],
    ...all.map(({ id, rect: at }) => [id, at] as const),
  ]);
  if (rects.size <= all.length) problems.push('two items have the same id');
  if (size.width > area.width + TOLERANCE || size.height > area.height + TOLERANCE)
    problems.push(`needs ${Math.ceil(size.width)}x${Math.ceil(size.height)}`);
  for (const { id, parent, rect: at, paint } of all) {
    if (!contains(rects.get(parent) ?? at, at)) problems.push(`${id} is cut`);
    if (paint?.kind === 'text' && paint.size < SMALLEST_TEXT_IN_PX) problems.push(`${id} is too small`);
  }
  const solid = [
    ...items.filter(({ paint }) => paint?.kind === 'text'),
    ...labels.filter(({ parent }) => parent === ''),
  ];
  for (const [i, item] of solid.entries())
    for (const other of solid.slice(i + 1))
      if (touches(item, other)) problems.push(`${other.id} covers ${item.id}`);
  for (const wire of wires.filter(hasArrowhead)) {
    const segments = segmentsOf(drawnPointsOf(wire));
    // A wire's own label has its id, and labels without text are stations on the way.
    const crossed = solid.filter(
      ({ id, rect: at }) =>
        !wire.id.startsWith(id) &&
        countHits(segments, [at]) > 0 &&
        all.some((one) => one.paint?.kind === 'text' && one.id.startsWith(id)),
    );
    problems.push(...crossed.map(({ id }) => `${wire.id} crosses ${id}`));
  }
  return problems;
}
