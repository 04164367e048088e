/** Which fields of an object a picture draws. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import { textOf, textsByCard } from '../../../canvas/evidence/shapes.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import { bottomOf, centreOf } from '../../../diagram/geometry.ts';
import type { Field } from '../versions/fields.ts';
import { declaredFields, fieldsNamed, fieldsShownAs, referencesTo } from './field-lookup.ts';

/** For each field's path, the items and wires that draw it. */
export type DrawnFields = ReadonlyMap<string, readonly string[]>;

/** The nearest text to the left that is not a value. */
function nameBefore({ rect }: Item, texts: readonly Item[]): Item | undefined {
  const { y } = centreOf(rect);
  return texts.findLast(
    ({ paint, rect: other }) =>
      paint?.kind === 'text' && !paint.isBold && other.x < rect.x && other.y < y && y < bottomOf(other),
  );
}

/** A shape says which field it draws. A card with texts of its own is read as a person would: by the name beside a value. */
function fieldsIn(object: KubeObject, item: Item, texts: readonly Item[]): readonly Field[] {
  const text = textOf(item);
  if (item.field !== undefined) return declaredFields(object, item.field, text);
  const [, key, value] = /^([\w./-]+)(?:=|: )(.+)$/.exec(text) ?? [];
  if (key !== undefined && value !== undefined) return fieldsNamed(object, key, value);
  if (item.paint?.kind !== 'text' || !item.paint.isBold) return [];
  const before = nameBefore(item, texts);
  const named = before ? fieldsNamed(object, textOf(before).replace(/:$/, ''), text) : [];
  const hasKey = before?.paint?.kind === 'text' && before.paint.isMono === true;
  return named.length > 0 || hasKey ? named : fieldsShownAs(object, text);
}

/** A value on a stamp is marked around the stamp. */
function markOf(text: Item, parent: Item | undefined, card: Item): string {
  const isStamp =
    parent !== card && parent?.paint?.kind === 'rect' && parent.rect.height < 2 * text.rect.height;
  return isStamp ? parent.id : text.id;
}

export function drawnFieldsOf(
  { items = [], wires = [], labels = [] }: Partial<Frame>,
  object: KubeObject,
): DrawnFields {
  const all = [...items, ...labels];
  const isOwn = (evidence: Evidence | undefined): boolean =>
    evidence?.kind === 'object' && evidence.uid === object.metadata.uid;
  const drawn = new Map<string, readonly string[]>();
  const add = (fields: readonly Field[], ...ids: readonly string[]) => {
    for (const { path } of fields) drawn.set(path, [...(drawn.get(path) ?? []), ...ids]);
  };
  const parentOf = (item: Item) => all.find(({ id }) => id === item.parent);
  const textsOfCards = textsByCard(all);

  for (const card of all.filter(({ evidence }) => isOwn(evidence))) {
    const texts = textsOfCards.get(card.id) ?? [];
    for (const item of texts) add(fieldsIn(object, item, texts), markOf(item, parentOf(item), card));
    // A Pod's place shows its node.
    for (let outer = parentOf(card); outer !== undefined; outer = parentOf(outer))
      if (outer.evidence !== undefined && !isOwn(outer.evidence)) add(referencesTo(object, outer.evidence));
  }
  for (const { id, evidence } of wires) {
    const ends = evidence?.kind === 'all' && evidence.of.some(isOwn) ? evidence.of : [];
    for (const other of ends.filter((end) => !isOwn(end))) add(referencesTo(object, other), id);
  }
  return drawn;
}
