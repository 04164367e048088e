/** Draws a picture's messages and noted links between the boxes that they name. */
import { isInferred } from '../../protocol/evidence.ts';
import type { Box } from '../diagram/box.ts';
import { centreOf, encloses, inflate, lerp, type Point, type Rect, rectAround } from '../diagram/geometry.ts';
import { routeThrough } from '../diagram/route.ts';
import { cheapest, countHits, type Path, simplified } from '../diagram/wiring.ts';
import { centred, failureMark, INK, noteBox, type Scale, tint, TONES } from '../shapes/basics.ts';
import type { Sketch } from '../shapes/sketch.ts';
import { spanOf } from '../shapes/timing.ts';
import { trailLabel, verbLabel } from '../shapes/trail-label.ts';
import { placeLabel } from './labels.ts';
import type { End, Message, NotedLink } from './picture.ts';
import { type Obstacles, routeBetween } from './router.ts';

const COLOURS = { arrives: INK, confirmed: TONES.good, late: TONES.warning, lost: TONES.bad } as const;
const SAMPLES = 240;
/** The share of its last leg that a lost message travels: the first that leaves room for its cross. */
const LOST_AT = [0.65, 0.5, 0.8, 0.35, 0.2, 0.9];

interface Routed {
  readonly path: Path;
  readonly obstacles: Obstacles;
  /** The share of the path at which it is halfway through the box that it passes. */
  readonly passed: number | undefined;
}

/** From the whole label to its number alone. */
function labelsOf(
  { verb, outcome, evidence }: Message,
  index: number | undefined,
  scale: Scale,
): readonly Box[] {
  const colour = COLOURS[outcome];
  if (index === undefined) return [scale.label, 13].map((label) => verbLabel(verb, colour, label, evidence));
  const small = { ...scale, subject: 13, label: 13 };
  return [
    trailLabel(index, verb, colour, { ...scale, subject: scale.label }, evidence),
    trailLabel(index, verb, colour, small, evidence),
    trailLabel(index, '', colour, small, evidence),
  ];
}

const isCounted = ({ turn, evidence }: Message): boolean => turn !== undefined && !isInferred(evidence);

function shareIn(path: Path, box: Rect): number {
  const route = routeThrough(path, 0);
  const shares = Array.from({ length: SAMPLES }, (_, i) => i / SAMPLES);
  const inside = shares.filter((share) => encloses(box, rectAround(route.at(share), 0, 0)));
  return inside[Math.floor(inside.length / 2)] ?? 0.5;
}

function pathUpTo(path: Path, share: number): Path {
  let left = routeThrough(path, 0).length * share;
  const corners = path.filter((one, i) => {
    const before = path[i - 1] ?? one;
    left -= Math.hypot(one.x - before.x, one.y - before.y);
    return left > 0;
  });
  return simplified([...corners, routeThrough(path, 0).at(share)]);
}

/** From where the path leaves one of the two boxes to where it enters the other. Undefined if it does not join them. */
function legOf(path: Path, ends: readonly Rect[]): Path | undefined {
  const route = routeThrough(path, 0);
  const points = Array.from({ length: SAMPLES + 1 }, (_, i) => route.at(i / SAMPLES));
  const sides = points.map((one) =>
    ends.findIndex((end) => encloses(inflate(end, 1), rectAround(one, 0, 0))),
  );
  const first = sides.find((side) => side >= 0);
  const to = sides.findIndex((side) => side >= 0 && side !== first);
  if (first === undefined || to < 0) return undefined;
  const from = sides.slice(0, to).lastIndexOf(first);
  return pathUpTo(pathUpTo(path, to / SAMPLES).toReversed(), 1 - from / to).toReversed();
}

/** Each wire and its label avoid those before them. */
export class WireDrawer {
  readonly #sketch: Sketch;
  readonly #boxes: readonly Rect[];
  readonly #marks: Rect[];
  readonly #paths: Path[] = [];
  readonly #unlabelled: Path[] = [];
  /** The turns that have got a number. */
  readonly #numbered: (number | undefined)[] = [];

  /** `ground` is the ID of a surface that every wire may cross. */
  constructor(sketch: Sketch, ground: string) {
    this.#sketch = sketch;
    const painted = sketch.items.filter(({ id, paint }) => paint !== undefined && id !== ground);
    const isMark = (kind: string | undefined) => kind === 'text' || kind === 'icon';
    this.#marks = painted.filter(({ paint }) => isMark(paint?.kind)).map(({ rect }) => rect);
    this.#boxes = painted.filter(({ paint }) => !isMark(paint?.kind)).map(({ rect }) => rect);
  }

  rectOf(end: End | undefined): Rect | undefined {
    return end?.map((id) => this.#sketch.items.find((item) => item.id === id)?.rect).find(Boolean);
  }

  /** Messages may cross this wire, but their labels keep off it. */
  keepLabelsOff(path: Path): void {
    this.#unlabelled.push(path);
  }

  #obstaclesFor(ends: readonly Rect[]): Obstacles {
    const isOwn = (box: Rect) => ends.some((end) => encloses(inflate(box, 0.5), end));
    return {
      marks: this.#marks,
      cards: this.#boxes.filter((box) => !isOwn(box)),
      outlines: this.#boxes.filter(isOwn),
      wires: this.#paths,
    };
  }

  /** Takes the first of the boxes that has a free place. A label never covers text, and never moves a place. */
  #label(
    id: string,
    boxes: readonly Box[],
    path: Path,
    share: number,
    clear: readonly Point[],
    obstacles: Obstacles,
  ): void {
    const avoided = { ...obstacles, wires: [...obstacles.wires, ...this.#unlabelled] };
    for (const box of boxes) {
      const { at, isFree } = placeLabel(box, path, share, clear, avoided, this.#sketch.area);
      if (!isFree) continue;
      this.#sketch.label(id, box, centreOf(at));
      this.#marks.push(at);
      return;
    }
  }

  #route(a: End, through: End | undefined, b: End, isHollow = false): Routed | undefined {
    const [from, via, to] = [a, through, b].map((end) => this.rectOf(end));
    if (from === undefined || to === undefined) return undefined;
    const obstacles = this.#obstaclesFor(via ? [from, to, via] : [from, to]);
    const path = routeBetween(from, to, via, obstacles, this.#sketch.area, isHollow);
    return path && { path, obstacles, passed: via && shareIn(path, via) };
  }

  /** The part of an earlier message's path that lies between two boxes. */
  #legBetween(a: End, b: End): Routed | undefined {
    const ends = [a, b].flatMap((end) => this.rectOf(end) ?? []);
    const path = ends.length === 2 && this.#paths.map((one) => legOf(one, ends)).find(Boolean);
    return path ? { path, obstacles: this.#obstaclesFor(ends), passed: undefined } : undefined;
  }

  /** A link that a message takes is a band along that message, which would otherwise seem to bypass it. */
  link({ a, via, b, note }: NotedLink, id: string): void {
    const taken = via === undefined ? this.#legBetween(a, b) : undefined;
    const routed = taken ?? this.#route(a, via, b);
    if (routed === undefined) return;
    const { path, obstacles, passed = 0.5 } = routed;
    const colour = TONES[note.tone];
    const look = taken
      ? { colour: tint(colour, 0.25), width: 14 }
      : { colour, width: 3, isDotted: note.tone !== 'good' };
    this.#sketch.wire(id, path, look);
    // Wires are painted in their order.
    if (taken) this.#sketch.wires.unshift(...this.#sketch.wires.splice(-1));
    if (note.text !== '')
      this.#label(
        id,
        [this.#sketch.scale.label, 13].map((size) => noteBox(note, size)),
        path,
        passed,
        [],
        obstacles,
      );
    this.#paths.push(path);
  }

  /** A cross where it ends, and a faint line on to where it was going. Returns the share that it travels. */
  #markLoss(id: string, { path, passed = 0 }: Routed, cue: number): number {
    const sketch = this.#sketch;
    const mark = failureMark(sketch.scale.label + 4);
    const route = routeThrough(path, 0);
    const rectAt = (share: number) => rectAround(route.at(share), mark.width, mark.height);
    const shares = LOST_AT.map((share) => lerp(passed, 1, share));
    const hitsAt = (share: number) =>
      countHits([rectAt(share)], this.#marks) + Number(!encloses(sketch.area, rectAt(share)));
    const share = cheapest(shares, hitsAt);
    sketch.wire(`${id} rest`, path, { colour: TONES.bad, width: 2, isDotted: true });
    if (hitsAt(share) === 0) sketch.label(`${id} lost`, centred({ cue }, mark), route.at(share));
    this.#marks.push(rectAt(share));
    return share;
  }

  /** Numbers skip what is inferred or not drawn. A step's only observed message has none. */
  #indexOf(message: Message, all: readonly Message[]): number | undefined {
    const isAlone = all.every((other) => !isCounted(other) || other.turn === message.turn);
    if (!isCounted(message) || isAlone) return undefined;
    if (!this.#numbered.includes(message.turn)) this.#numbered.push(message.turn);
    return this.#numbered.indexOf(message.turn);
  }

  /** `all` has the picture's messages, which are drawn in the order of their turns. */
  message(message: Message, id: string, all: readonly Message[]): void {
    const { from, via, to, verb, outcome, turn, evidence } = message;
    const routed = this.#route(from, via, to, isInferred(evidence));
    if (routed === undefined) return;
    const { path, obstacles, passed } = routed;
    const route = routeThrough(path, 0);
    const turns = Math.max(...all.map((other) => other.turn ?? 0)) + 1;
    const span = turn === undefined ? spanOf(0, 1) : spanOf(turn, turns);
    const reached = outcome === 'lost' ? this.#markLoss(id, routed, span[1]) : 1;
    const drawn = pathUpTo(path, reached);
    const junction = passed === undefined ? [] : [route.at(passed)];
    this.#sketch.wire(id, drawn, {
      colour: COLOURS[outcome],
      width: turn === undefined ? 2 : 3,
      span,
      evidence,
      isHeadless: outcome === 'lost',
      ...(junction[0] && { junction: junction[0] }),
    });
    const index = this.#indexOf(message, all);
    const labels = labelsOf(message, index, this.#sketch.scale).map((box) => ({ ...box, cue: span[0] }));
    // A message that fails has its label near the failure, and any other near its sender.
    const share = outcome === 'lost' ? 0.8 : (passed ?? 1) / 2;
    if (verb !== '')
      this.#label(id, labels, drawn, share, [route.at(0), route.at(1), ...junction], obstacles);
    this.#paths.push(path);
  }
}
