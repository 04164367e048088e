/** Bounds a list, and counts what the picture leaves out. */
import { type Cited, counted } from '../../../protocol/evidence.ts';
import type { Child } from '../../diagram/box.ts';
import type { TextCode, Translate } from '../../kit/i18n.ts';
import { bold, centred, GROUND, LINE, type Scale, surface, word } from '../../shapes/basics.ts';

/** The items that get a place, in their order. Those with the highest priority get one first. */
export function keepTop<Item>(
  items: readonly Item[],
  max: number,
  priorityOf: (item: Item) => number,
): Item[] {
  const kept = new Set(items.toSorted((a, b) => priorityOf(b) - priorityOf(a)).slice(0, max));
  return items.filter((item) => kept.has(item));
}

/** At most `max` items, in their order. Those that pass an earlier test get a place first. */
export const keep = <Item>(
  items: readonly Item[],
  max: number,
  ...tests: readonly ((item: Item) => boolean)[]
): readonly Item[] => keepTop(items, max, (item) => -[...tests, () => true].findIndex((test) => test(item)));

/** Counts what a list leaves out. */
export const moreLine = (
  n: number,
  { label }: Scale,
  t: Translate,
  key: TextCode = 'form.pods.more',
): Child => n > 0 && word(t(key, { n }), label, 'var(--t2)');

/** Counts what a list leaves out, and cites each of them. */
export function countedLine(things: readonly Cited[], scale: Scale, t: Translate): Child {
  const line = moreLine(things.length, scale, t);
  return line && { ...line, evidence: counted(things) };
}

function restLine(boxes: readonly Child[], scale: Scale, t: Translate): Child {
  const cited = boxes.flatMap((box) => (box && box.evidence ? { evidence: box.evidence } : []));
  return cited.length === boxes.length ? countedLine(cited, scale, t) : moreLine(boxes.length, scale, t);
}

/** The first `max` boxes, and a note that counts the others. */
export const bounded = (boxes: readonly Child[], max: number, scale: Scale, t: Translate): Child[] => [
  ...boxes.slice(0, max),
  restLine(boxes.slice(max), scale, t),
];

type Kind =
  | 'containers'
  | 'files'
  | 'images'
  | 'mounts'
  | 'nodes'
  | 'settings'
  | 'tags'
  | 'values'
  | 'volumes';

export const moreBox = (kind: Kind, n: number, { label, gap }: Scale, t: Translate): Child =>
  n > 0 &&
  centred(
    { id: `more:${kind}`, padding: [1, gap], paint: surface(GROUND, { stroke: LINE }) },
    bold(t(`form.more.${kind}`, { n }), Math.max(13, label - 2), 'var(--t2)'),
  );
