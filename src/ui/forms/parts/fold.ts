/** Bounds a list, and counts what the picture leaves out. */
import { counted, type Cited, type Evidence } from '../../../protocol/evidence.ts';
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

/** What a list leaves out. A bare number is for the entries of a card, which has the evidence. */
type Rest = number | readonly Cited[];

const countOf = (rest: Rest): { readonly n: number; readonly evidence?: Evidence } =>
  typeof rest === 'number' ? { n: rest } : { n: rest.length, evidence: counted(rest) };

/** Counts what a list leaves out. */
export function moreLine(
  rest: Rest,
  { label }: Scale,
  t: Translate,
  key: TextCode = 'form.pods.more',
): Child {
  const { n, evidence } = countOf(rest);
  return n > 0 && { ...word(t(key, { n }), label, 'var(--t2)'), evidence };
}

function restLine(boxes: readonly Child[], scale: Scale, t: Translate): Child {
  const cited = boxes.flatMap((box) => (box && box.evidence ? { evidence: box.evidence } : []));
  return moreLine(cited.length === boxes.length ? cited : boxes.length, scale, t);
}

/** The first `max` boxes, and a note that counts the others. */
export const bounded = (boxes: readonly Child[], max: number, scale: Scale, t: Translate): Child[] => [
  ...boxes.slice(0, max),
  restLine(boxes.slice(max), scale, t),
];

type Kind =
  'containers' | 'files' | 'images' | 'mounts' | 'nodes' | 'settings' | 'tags' | 'values' | 'volumes';

export function moreBox(kind: Kind, rest: Rest, { label, gap }: Scale, t: Translate): Child {
  const { n, evidence } = countOf(rest);
  return (
    n > 0 &&
    centred(
      { id: `more:${kind}`, evidence, padding: [1, gap], paint: surface(GROUND, { stroke: LINE }) },
      bold(t(`form.more.${kind}`, { n }), Math.max(13, label - 2), 'var(--t2)'),
    )
  );
}
