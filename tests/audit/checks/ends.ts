/** An arrow starts and ends at those who took part in what it cites, and points the way that it went. */
import { localName } from '../../../src/protocol/cluster-id.ts';
import { isInferred } from '../../../src/protocol/evidence.ts';
import { leavesOf } from './history.ts';
import type { Item, Point, Problem, Rect, Wire } from './input.ts';
import { type Names, namesOfBox, partiesOf } from './parties.ts';
import { type Check, isCard, type Picture } from './picture.ts';

const FOLDED_RECORDS = 'record:folded';
const TOUCHING_IN_PX = 3;
/** An arrow often stops short of its box. */
const GAP_MAX_IN_PX = 14;

/** Negative inside. */
function distanceTo({ x, y }: Point, rect: Rect): number {
  const dx = Math.max(rect.x - x, x - rect.x - rect.width);
  const dy = Math.max(rect.y - y, y - rect.y - rect.height);
  return dx > 0 && dy > 0 ? Math.hypot(dx, dy) : Math.max(dx, dy);
}

const isOnWire = (at: Point, { points }: Wire): boolean =>
  points.slice(1).some((b, i) => {
    const a = points[i] ?? b;
    const around = {
      x: Math.min(a.x, b.x),
      y: Math.min(a.y, b.y),
      width: Math.abs(a.x - b.x),
      height: Math.abs(a.y - b.y),
    };
    return distanceTo(at, around) <= TOUCHING_IN_PX;
  });

/** The innermost boxes whose edge the point is at, or else the one that it is in. */
function boxesAt(at: Point, picture: Picture): readonly Item[] {
  // A row of folded records has no outline. An arrow at its edge means its sheets, not the card below it.
  const row = picture.frame.items.find(
    ({ id, rect }) => id === FOLDED_RECORDS && Math.abs(distanceTo(at, rect)) <= TOUCHING_IN_PX,
  );
  if (row)
    return picture.frame.items.filter((item) => isCard(item) && picture.ancestorsOf(item).includes(row));
  const boxes = picture.frame.items.filter(
    (item) =>
      (item.paint ?? item.target) &&
      item.paint?.kind !== 'text' &&
      distanceTo(at, item.rect) <= GAP_MAX_IN_PX,
  );
  const named = boxes.filter((item) => namesOfBox(item, picture).length > 0);
  const touched = boxes.filter(({ rect }) => Math.abs(distanceTo(at, rect)) <= TOUCHING_IN_PX);
  // What touches a box without a name, such as a gate, belongs to the box around that.
  const candidates = named.filter(
    ({ rect }) => distanceTo(at, rect) <= (touched.length > 0 ? TOUCHING_IN_PX : GAP_MAX_IN_PX),
  );
  const outer = new Set(candidates.flatMap((item) => picture.ancestorsOf(item)));
  return candidates.filter((item) => !outer.has(item));
}

export interface End {
  readonly names: Names;
  readonly isCard: boolean;
}

/** Undefined at a box without a name, and where the wire only continues another. */
export function endOf(wire: Wire, index: 0 | -1, picture: Picture): End | undefined {
  const at = wire.points.at(index);
  if (at === undefined) return undefined;
  const boxes = boxesAt(at, picture);
  const isAtEdge = boxes.some(({ rect }) => Math.abs(distanceTo(at, rect)) <= TOUCHING_IN_PX);
  const isJoined = !isAtEdge && picture.frame.wires.some((other) => other !== wire && isOnWire(at, other));
  if (isJoined || boxes.length === 0) return undefined;
  return { names: boxes.flatMap((item) => namesOfBox(item, picture)), isCard: boxes.every(isCard) };
}

const nameOf = (end: End | undefined): string => end?.names[0] ?? 'a box without a name';

const placesOf = (end: End | undefined, parties: readonly Names[]): readonly number[] =>
  [...parties.keys()].filter(
    (i) => end === undefined || parties[i]?.some((name) => end.names.includes(name)),
  );

function messageProblem(wire: Wire, picture: Picture): string | undefined {
  const { history } = picture;
  const events = history.eventsIn(wire.evidence);
  const chains = events.map((event) => partiesOf(event, history));
  // A phase or a printed line has no two ends.
  if (chains.length === 0 || chains.some(({ length }) => length === 0)) return undefined;
  const start = endOf(wire, 0, picture);
  const end = endOf(wire, -1, picture);
  // Objects and states that it cites beside its messages may be at either end.
  const others = leavesOf(wire.evidence).flatMap((leaf) =>
    'key' in leaf ? leaf.key : 'part' in leaf ? leaf.part : [],
  );
  const isAlsoCited = (one: End | undefined) => others.some((name) => one?.names.includes(localName(name)));
  const leaves = (parties: readonly Names[]) => placesOf(start, parties).some((i) => i < parties.length - 1);
  const arrives = (parties: readonly Names[]) => placesOf(end, parties).some((i) => i > 0);
  const runs = (parties: readonly Names[]) =>
    placesOf(start, parties).some((i) => placesOf(end, parties).some((k) => i <= k));
  const isTrue =
    chains.some((parties) =>
      wire.isHeadless
        ? placesOf(start, parties).length > 0 && placesOf(end, parties).length > 0
        : runs(parties) && (start && end ? true : leaves(parties) && arrives(parties)),
    ) ||
    chains.some(
      (a, i) =>
        (isAlsoCited(start) || leaves(a)) &&
        chains.some((b, k) => (k !== i || others.length > 0) && (isAlsoCited(end) || arrives(b))),
    );
  const [first] = events;
  const cited =
    first?.kind === 'hop' ? `${first.from} → ${first.to} (${first.verb} ${first.subject})` : first?.kind;
  return isTrue ? undefined : `it runs from ${nameOf(start)} to ${nameOf(end)}, but cites ${cited}`;
}

/** A link between cards cites their objects. */
function linkProblem(wire: Wire, picture: Picture): string | undefined {
  const leaves = leavesOf(wire.evidence);
  if (!leaves.every((leaf) => 'key' in leaf)) return undefined;
  const keys = leaves.map(({ key }) => localName(key));
  const cards = [endOf(wire, 0, picture), endOf(wire, -1, picture)].filter((end) => end?.isCard);
  const isCited = (end: End | undefined) => keys.some((key) => end?.names.includes(key));
  const isTrue = keys.length > 1 ? cards.every(isCited) : cards.length < 2 || cards.some(isCited);
  return isTrue ? undefined : `it joins ${cards.map(nameOf).join(' and ')}, but cites ${keys.join(', ')}`;
}

export const checkEnds: Check = (picture) =>
  picture.frame.wires.flatMap((wire): readonly Problem[] => {
    if (wire.evidence === undefined || isInferred(wire.evidence)) return [];
    const problem = messageProblem(wire, picture) ?? linkProblem(wire, picture);
    return problem === undefined ? [] : [[wire.id, problem]];
  });
