/** Cuts idle connections where a dotted trail runs along them, because they would show between its dots. */
import type { Wire } from '../../diagram/frame.ts';
import { encloses, inflate, type Point, type Rect, rectAround } from '../../diagram/geometry.ts';
import { type Path, segmentsOf, simplified } from '../../diagram/wiring.ts';

const isOn = (segment: Rect, at: Point): boolean => encloses(inflate(segment, 0.5), rectAround(at, 0, 0));

const distanceOf = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** With a point wherever one of `corners` lies on it. */
const splitAt = (path: Path, corners: Path): Path =>
  segmentsOf(path).flatMap((segment, i) => {
    const from = path[i] as Point;
    const inside = corners.filter((corner) => isOn(segment, corner));
    return [from, ...inside.sort((a, b) => distanceOf(from, a) - distanceOf(from, b)), path[i + 1] as Point];
  });

function uncovered(path: Path, covers: readonly Path[]): readonly Path[] {
  const segments = covers.flatMap(segmentsOf);
  const pieces: Point[][] = [[]];
  for (const next of splitAt(path, covers.flat())) {
    const last = pieces.at(-1)?.at(-1);
    if (last && distanceOf(last, next) < 0.5) continue;
    if (last && segments.some((one) => isOn(one, last) && isOn(one, next))) pieces.push([]);
    pieces.at(-1)?.push(next);
  }
  return pieces.map(simplified).filter(({ length }) => length > 1);
}

export function besideDotted(idle: readonly Wire[], trails: readonly Wire[]): readonly Wire[] {
  const covers = trails.filter(({ isDotted }) => isDotted).map(({ points }) => points);
  if (covers.length === 0) return idle;
  return idle.flatMap((wire) =>
    uncovered(wire.points, covers).map((points, i) => ({
      ...wire,
      id: i === 0 ? wire.id : `${wire.id} ${i}`,
      points,
    })),
  );
}
