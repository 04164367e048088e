/** Outlines what a step is about. A question's subject is also tagged with the change that has not happened yet. */
import { matchesWildcard } from '../../../../base/wildcard.ts';
import { arrange, type Box, row } from '../../../diagram/box.ts';
import { type Frame, hasArrowhead, type Item, type Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  clamp,
  encloses,
  inflate,
  overlaps,
  point,
  type Rect,
  rect,
  rightOf,
  type Size,
} from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { cheapest, countHits, segmentsOf } from '../../../diagram/wiring.ts';
import type { Premise } from '../../../shapes/poses/cluster-pose.ts';
import { FORM_ID } from '../../../shapes/sketch.ts';
import { bold, code, SMALL, surface, tint } from '../../../shapes/basics.ts';

const COLOUR = 'var(--barrier)';
const SHARES = [1, 0.85, 0.7, 0.5, 0.3, 0.15, 0];
const SIZES = [20, 16, 13];

const tagBox = (id: string, { words, value }: Premise, size: number): Box =>
  row(
    {
      id,
      gap: size / 3,
      padding: [size / 8, size / 2],
      paint: surface(tint(COLOUR, 0.25), { stroke: COLOUR, strokeWidth: 2, radius: size }),
    },
    bold(words || '?', size),
    value !== '' && code(elide(value, 34), size),
  );

const isFolded = ({ target }: Item): boolean => target?.keys?.length === 0;

function rectOf({ items, labels, wires }: Frame, about: string): Rect | undefined {
  // A card that is folded to an icon has no keys, and counts only if nothing else matches.
  const item =
    [...items, ...labels]
      .toSorted((a, b) => Number(isFolded(a)) - Number(isFolded(b)))
      .find(({ id, target }) => [id, target?.id ?? ''].some((name) => matchesWildcard(name, about))) ??
    items.findLast(({ target }) => target?.keys?.some((key) => matchesWildcard(key, about)));
  const wire = wires.find(({ id }) => matchesWildcard(id, about));
  return item?.rect ?? (wire && inflate(boundsOf(segmentsOf(wire.points)), 8));
}

/** On the outline's top or bottom edge, then just outside or inside it, then beside it. */
function placesAround(outline: Rect, { width, height }: Size, room: Rect): readonly Rect[] {
  const [top, bottom, middle] = [outline.y, bottomOf(outline), centreOf(outline).y - height / 2];
  return [
    ...[
      top - height / 2,
      bottom - height / 2,
      top - height,
      bottom,
      top + 10,
      bottom - height - 10,
      middle,
    ].flatMap((y) => SHARES.map((share) => point(outline.x + (outline.width - width) * share, y))),
    point(rightOf(outline), middle),
    point(outline.x - width, middle),
  ].map(({ x, y }) =>
    rect(clamp(x, room.x, rightOf(room) - width), clamp(y, room.y, bottomOf(room) - height), width, height),
  );
}

/** A tag on another card would seem to be about that one. Crossing a border is only untidy. */
const clutterOf = (tag: Rect, outline: Rect, cards: readonly Rect[]): number =>
  cards
    .filter((card) => overlaps(card, tag))
    .reduce(
      (sum, card) => sum + (encloses(card, inflate(outline, -5)) ? Number(!encloses(card, tag)) : 3),
      0,
    );

function tagItems(
  { items, labels, wires, size }: Frame,
  id: string,
  premise: Premise,
  outline: Rect,
): readonly Item[] {
  const obstacles = [
    ...[...items.filter(({ paint }) => paint?.kind === 'text' || paint?.kind === 'icon'), ...labels].map(
      (item) => item.rect,
    ),
    ...wires.flatMap((wire) => (hasArrowhead(wire) ? segmentsOf(wire.points) : [])),
  ];
  const tags = SIZES.map((one) => tagBox(id, premise, one)).filter(
    ({ width }, i) => width < size.width / 2 || i === SIZES.length - 1,
  );
  const cards = items.flatMap((item) => (item.paint && 'fill' in item.paint ? item.rect : []));
  // The page's controls are to the left of a form.
  const left = items.find((item) => item.id === FORM_ID)?.rect.x ?? 3;
  const room = rect(left, 1, size.width - left - 3, size.height - 2);
  // Where the words would cover something, a question mark has to do.
  const options = [...tags, tagBox(id, { ...premise, words: '', value: '' }, SMALL.label)].flatMap((box, i) =>
    placesAround(outline, box, room).map((at) => ({ box, at, loss: i < tags.length ? 2 * i : 100 })),
  );
  const best = cheapest(
    options,
    ({ at, loss }) =>
      1000 * countHits([at], obstacles) + loss + (premise.words ? clutterOf(at, outline, cards) : 0),
  );
  return arrange(best.box, best.at);
}

function outlineWire(id: string, at: Rect): Wire {
  const [start, right, bottom] = [point(centreOf(at).x, at.y), rightOf(at), bottomOf(at)];
  const points = [
    start,
    point(right, at.y),
    point(right, bottom),
    point(at.x, bottom),
    point(at.x, at.y),
    start,
  ];
  return { id, points, colour: COLOUR, width: 3, isDashed: true };
}

/** One outline for each mark, around all the shapes that match it. */
export function markWires(
  items: readonly Item[],
  wires: readonly Wire[],
  marks: readonly (readonly string[])[],
): readonly Wire[] {
  const rectsOf = (pattern: string): readonly Rect[] => {
    const matches = ({ id, target }: Item | Wire) =>
      id !== FORM_ID &&
      [id, target?.id ?? '', ...(target?.keys ?? [])].some((name) => matchesWildcard(name, pattern));
    const own = items.filter(matches).map((item) => item.rect);
    const lines = wires.filter(matches).flatMap(({ points }) => segmentsOf(points));
    return own.length > 0 ? own : lines.map((line) => inflate(line, 4));
  };
  return marks.flatMap((patterns) => {
    const rects = patterns.map(rectsOf).find(({ length }) => length > 0);
    const id = `mark:${patterns.join('|')}`;
    return rects ? { ...outlineWire(id, inflate(boundsOf(rects), 4)), isDashed: false } : [];
  });
}

export function withPremises(frame: Frame, premises: readonly Premise[]): Frame {
  let marked = frame;
  for (const premise of premises) {
    const at = rectOf(frame, premise.about);
    if (at === undefined) continue;
    const [id, outline] = [`premise:${premise.about}`, inflate(at, 4)];
    marked = {
      ...marked,
      wires: [...marked.wires, outlineWire(id, outline)],
      labels: [...marked.labels, ...tagItems(marked, id, premise, outline)],
    };
  }
  return marked;
}
