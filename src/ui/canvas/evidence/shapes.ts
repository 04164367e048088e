/** Finds what can be clicked for its evidence in a frame. */
import type { Evidence } from '../../../protocol/evidence.ts';
import type { Frame, Item, Wire } from '../../diagram/frame.ts';
import { centreOf, clamp, encloses, inflate, type Rect, rectAround } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { countHits, type Path, segmentsOf, simplified } from '../../diagram/wiring.ts';
import type { ShapeLabel } from '../../session/state.ts';

/** A card, a count, or an arrow with all of its legs and labels. */
export interface CitedShape {
  /** The same in every layout of a picture. */
  readonly id: string;
  readonly evidence: Evidence;
  readonly label: ShapeLabel;
  /** What takes the focus: the card, the arrow's label, or else the middle of the arrow. */
  readonly box: Rect;
  /** It is a card with a border of its own. */
  readonly isFramed?: boolean;
  readonly paths: readonly Path[];
  readonly labelBoxes: readonly Rect[];
  /** Targets inside it, which keep their own clicks. */
  readonly holes: readonly Rect[];
}

type Cited<T> = T & { readonly evidence: Evidence };

interface Arrow {
  readonly id: string;
  readonly evidence: Evidence;
  readonly paths: Path[];
  readonly labels: Item[];
}

/** A taller item is a card, even if an arrow cites the same. */
const LABEL_HEIGHT_MAX = 44;
const HANDLE_SIZE = 24;
/** Further from its arrow, an item with the same evidence is a card, such as a controller's verdict. */
const LABEL_DISTANCE_MAX = 20;
const NAME_LETTERS_MAX = 28;

const isCited = <T extends Item | Wire>(shape: T): shape is Cited<T> => shape.evidence !== undefined;

const isButton = ({ target }: Item): boolean =>
  target !== undefined && target.kind !== 'group' && target.kind !== 'image';

/** The texts inside each item with evidence, without those of such items inside it. */
export function textsByCard(items: readonly Item[]): ReadonlyMap<string, readonly Item[]> {
  const cardOf = new Map<string, string | undefined>();
  const texts = new Map<string, Item[]>();
  for (const item of items) {
    const card = item.evidence === undefined ? cardOf.get(item.parent) : item.id;
    cardOf.set(item.id, card);
    if (card === undefined || item.paint?.kind !== 'text') continue;
    const known = texts.get(card);
    if (known === undefined) texts.set(card, [item]);
    else known.push(item);
  }
  return texts;
}

export const textOf = ({ paint }: Item): string => (paint?.kind === 'text' ? paint.text : '');

function labelOf(texts: readonly Item[], isArrow: boolean): ShapeLabel {
  const all = [...new Set(texts.map(textOf))];
  const words = all.filter(
    (_, i) => i <= Number(isArrow) || all.slice(0, i + 1).join(' ').length <= NAME_LETTERS_MAX,
  );
  const number = (isArrow && words.find((word) => /^\d{1,2}$/.test(word))) || '';
  return {
    number,
    text: words.filter((word) => word !== number).join(' '),
  };
}

const MESSAGES = 'events:';

export const arrowIdOf = (events: readonly number[]): string => MESSAGES + events.join();

/** Whether a shape's id is that of an arrow of recorded messages. */
export const isArrowId = (id: string): boolean => id.startsWith(MESSAGES);

/** The legs of one message are one arrow. Other evidence, such as a kernel's state, may be shared by unrelated ones. */
function arrowsOf(wires: readonly Wire[]): readonly Arrow[] {
  const arrows = new Map<string, Arrow>();
  for (const { id: wireId, evidence, points, target } of wires.filter(isCited)) {
    const path = simplified(points);
    if (path.length < 2 || target?.kind === 'link') continue;
    const id = evidence.kind === 'observed' ? arrowIdOf(evidence.events) : wireId;
    const arrow = arrows.get(id) ?? { id, evidence, paths: [], labels: [] };
    arrow.paths.push(path);
    arrows.set(id, arrow);
  }
  return [...arrows.values()];
}

function distanceOf({ paths }: Arrow, box: Rect): number {
  const { x, y } = centreOf(box);
  const distances = paths
    .flatMap((path) => segmentsOf(path))
    .map((one) =>
      Math.hypot(x - clamp(x, one.x, one.x + one.width), y - clamp(y, one.y, one.y + one.height)),
    );
  return Math.min(...distances);
}

const isNear = ({ paths }: Arrow, box: Rect): boolean =>
  countHits(paths.flatMap(segmentsOf), [inflate(box, LABEL_DISTANCE_MAX)]) > 0;

function arrowOfLabel(arrows: readonly Arrow[], { evidence, rect, paint }: Cited<Item>): Arrow | undefined {
  if (evidence.kind === 'object' || paint?.kind === 'paper' || rect.height > LABEL_HEIGHT_MAX)
    return undefined;
  const text = JSON.stringify(evidence);
  return arrows
    .filter((arrow) => arrow.evidence.kind === evidence.kind && JSON.stringify(arrow.evidence) === text)
    .filter((arrow) => isNear(arrow, rect))
    .sort((a, b) => distanceOf(a, rect) - distanceOf(b, rect))[0];
}

function holesIn(card: Item, buttons: readonly Item[]): readonly Rect[] {
  const holes: Rect[] = [];
  for (const { rect } of buttons)
    if (encloses(card.rect, rect) && !holes.some((hole) => encloses(hole, rect))) holes.push(rect);
  return holes;
}

/**
 * In the order in which they lie on each other. With `hasTargets`, the frame's targets are buttons already, which
 * open their own evidence.
 */
export function citedShapesOf(
  { items = [], wires = [], labels = [] }: Partial<Frame>,
  hasTargets: boolean,
): readonly CitedShape[] {
  const all = [...items, ...labels];
  const texts = textsByCard(all);
  const buttons = hasTargets ? all.filter(isButton) : [];
  const arrows = arrowsOf(wires);
  const cards: CitedShape[] = [];
  for (const item of all.filter(isCited)) {
    if ((hasTargets && isButton(item)) || item.rect.width <= 0 || item.rect.height <= 0) continue;
    const arrow = arrowOfLabel(arrows, item);
    arrow?.labels.push(item);
    if (arrow !== undefined) continue;
    const { id, evidence, rect: box } = item;
    const label = labelOf(texts.get(id) ?? [], false);
    const isFramed = item.paint !== undefined && item.paint.kind !== 'text';
    cards.push({
      id,
      evidence,
      label,
      box,
      isFramed,
      paths: [],
      labelBoxes: [],
      holes: holesIn(item, buttons),
    });
  }
  const shapes = arrows.map(({ id, evidence, paths, labels: own }): CitedShape => {
    // An arrow's number and its verb may be separate labels.
    const wordsOf = (item: Item) => texts.get(item.id)?.length ?? 0;
    const [first] = own.sort((a, b) => wordsOf(b) - wordsOf(a));
    const middle = routeThrough(paths[0] ?? []).at(0.5);
    return {
      id,
      evidence,
      label: labelOf(
        own.flatMap((item) => texts.get(item.id) ?? []),
        true,
      ),
      box: first?.rect ?? rectAround(middle, HANDLE_SIZE, HANDLE_SIZE),
      paths,
      labelBoxes: own.map(({ rect }) => rect),
      holes: [],
    };
  });
  return [...cards, ...shapes];
}
