/** Names the ends of a path. A frame has only its points, so they are looked up among the shapes. */
import { hasArrowhead, type Wire } from '../../src/ui/diagram/frame.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  encloses,
  inflate,
  type Point,
  type Rect,
  rightOf,
} from '../../src/ui/diagram/geometry.ts';
import { flattened, type Shape } from './shape-tree.ts';

const TOUCHING_IN_PX = 1.5;
/** An arrow often stops short of the shape that it points at. */
const GAP_MAX_IN_PX = 20;

export interface Surroundings {
  readonly shapes: readonly Shape[];
  readonly wires: readonly Wire[];
}

/** Negative inside the rectangle. */
function distanceToEdge({ x, y }: Point, rect: Rect): number {
  const dx = Math.max(rect.x - x, x - rightOf(rect));
  const dy = Math.max(rect.y - y, y - bottomOf(rect));
  return dx > 0 && dy > 0 ? Math.hypot(dx, dy) : Math.max(dx, dy);
}

function isOnSegment(at: Point, a: Point, b: Point): boolean {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const share = Math.max(0, Math.min(1, ((at.x - a.x) * dx + (at.y - a.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(a.x + share * dx - at.x, a.y + share * dy - at.y) <= TOUCHING_IN_PX;
}

const touch = (a: Point, b: Point | undefined): boolean => b !== undefined && isOnSegment(a, b, b);

const isClosed = (points: readonly Point[]): boolean =>
  points.length > 4 && touch(points[0] as Point, points.at(-1));

/** Such as a lifeline or a bus: a plain line that goes on beyond the point. */
function passes(wire: Wire, at: Point): boolean {
  const { points, span } = wire;
  return (
    !hasArrowhead(wire) &&
    span === undefined &&
    !isClosed(points) &&
    !touch(at, points[0]) &&
    !touch(at, points.at(-1)) &&
    points.some((one, i) => isOnSegment(at, points[i - 1] ?? one, one))
  );
}

const wordsOf = (shape: Shape): string | undefined =>
  flattened([shape]).flatMap(({ item: { paint } }) => (paint?.kind === 'text' ? paint.text : []))[0];

/** A shape without an ID goes by its nearest named ancestor and its first text. */
function titleOf(shape: Shape): string {
  if (shape.name !== '') return shape.name;
  let owner = shape.parent;
  while (owner?.name === '') owner = owner.parent;
  const words = wordsOf(shape);
  if (words === undefined) return owner?.name ?? shape.item.paint?.kind ?? '';
  return `${owner?.name ?? ''}["${words}"]`;
}

/** A wire to the edge of a card may mean one of its rows or columns. It is then centred on that. */
function aimedAt(shape: Shape, at: Point): string {
  const { rect } = shape.item;
  const axis = at.x <= rect.x + TOUCHING_IN_PX || at.x >= rightOf(rect) - TOUCHING_IN_PX ? 'y' : 'x';
  const isCentred = ({ item }: Shape) => Math.abs(centreOf(item.rect)[axis] - at[axis]) <= TOUCHING_IN_PX / 3;
  const part = flattened([shape]).find((one) => isCentred(one) && (one.name !== '' || wordsOf(one)));
  if (part === undefined || part === shape) return titleOf(shape);
  return `${titleOf(shape)}[${part.name || `"${wordsOf(part)}"`}]`;
}

const areaOf = ({ item: { rect } }: Shape): number => rect.width * rect.height;

/** Of equal ones, the first, which is the outermost. */
const least = (shapes: readonly Shape[], measure: (shape: Shape) => number): Shape | undefined =>
  shapes.toSorted((a, b) => Math.round(measure(a)) - Math.round(measure(b)))[0];

function endAt(at: Point, { shapes, wires }: Surroundings): string {
  const distanceOf = ({ item }: Shape) => distanceToEdge(at, item.rect);
  const close = shapes.filter((shape) => distanceOf(shape) <= GAP_MAX_IN_PX);
  const touched = least(
    close.filter((shape) => Math.abs(distanceOf(shape)) <= TOUCHING_IN_PX),
    areaOf,
  );
  if (touched) return aimedAt(touched, at);
  const around = least(
    close.filter((shape) => distanceOf(shape) < 0),
    areaOf,
  );
  const beside = least(
    close.filter((shape) => distanceOf(shape) > 0),
    distanceOf,
  );
  // A small shape may sit on the end of a wire, and hide it.
  const isLeaf = around?.item.paint !== undefined && around.children.every(({ name }) => name === '');
  const joined = wires.find((wire) => passes(wire, at));
  if (joined) return `${around?.item.paint ? `${titleOf(around)} ` : ''}on ~${joined.id}`;
  if (isLeaf) return titleOf(around);
  if (beside) return aimedAt(beside, at);
  return around ? `inside ${titleOf(around)}` : 'nothing';
}

function headingOf(from: Point, to: Point): string {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  if (Math.abs(dx) >= Math.abs(dy)) return dx < 0 ? 'left' : 'right';
  return dy < 0 ? 'up' : 'down';
}

/** The largest shape inside a closed path. */
function enclosedBy(points: readonly Point[], { shapes }: Surroundings): string {
  const bounds = inflate(boundsOf(points.map((at) => ({ ...at, width: 0, height: 0 }))), TOUCHING_IN_PX);
  const inner = shapes.filter(({ item }) => encloses(bounds, item.rect));
  const largest = least(inner, (shape) => -areaOf(shape));
  return largest ? titleOf(largest) : 'nothing';
}

/** Both ends, with `link` between them. The heading is added where the names say too little. */
export function courseOf(points: readonly Point[], link: string, surroundings: Surroundings): string {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined) return 'nowhere';
  if (isClosed(points)) return `around ${enclosedBy(points, surroundings)}`;
  const endsAmong = (shapes: readonly Shape[]) =>
    [first, last].map((at) => endAt(at, { ...surroundings, shapes }));
  const areVague = (names: readonly string[]) =>
    names[0] === names[1] || names.some((name) => /^(?:inside |nothing$)/.test(name));
  const ends = endsAmong(surroundings.shapes);
  if (!areVague(ends)) return ends.join(link);
  // A lane or a gridline touches both ends of the wire that runs along it.
  const isLane = ({ item }: Shape) =>
    [first, last].every((at) => distanceToEdge(at, item.rect) <= TOUCHING_IN_PX);
  const beyond = endsAmong(surroundings.shapes.filter((shape) => !isLane(shape)));
  return areVague(beyond) ? `${ends.join(link)} (heading ${headingOf(first, last)})` : beyond.join(link);
}
