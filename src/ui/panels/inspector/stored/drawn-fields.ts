/** Which fields of an object a picture draws. Evidence names the version only, so a field is found by its value. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import { textOf, textsByCard } from '../../../canvas/evidence/shapes.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import { byRank, type Field, fieldsOf } from '../versions/fields.ts';

/** For each field's path, the items and wires that draw it. */
export type DrawnFields = ReadonlyMap<string, readonly string[]>;

const wordsOf = (text: string): readonly string[] => text.split(/[\s,=()]+|:\s|:$/).filter(Boolean);

/** A card may have only the generated end of a name, or leave out its middle. */
function isNameOf({ metadata: { name = '' } }: KubeObject, word: string): boolean {
  const [start = '', end] = word.split('…');
  if (end !== undefined) return word.length > 2 && name.startsWith(start) && name.endsWith(end);
  return name === word || (word.length >= 5 && name.endsWith(`-${word}`));
}

/** `keys` are the words on the object's cards and in their labels. A number could be any field, so its key must be among them. */
function fieldWith(object: KubeObject, word: string, keys: ReadonlySet<string>): Field | undefined {
  if (word === object.kind) return undefined;
  if (isNameOf(object, word)) return fieldsOf(object).get('metadata.name');
  const equal = [...fieldsOf(object).values()].filter(({ value }) => String(value) === word).sort(byRank);
  const named = equal.find(({ key }) => keys.has(key));
  if (named !== undefined) return named;
  if (object.metadata.name?.startsWith(`${word}-`)) return fieldsOf(object).get('metadata.name');
  return equal.find(({ value }) => typeof value === 'string');
}

/** The field by which an object names its owner or another object. */
function referenceTo(object: KubeObject, other: Evidence): Field | undefined {
  if (other.kind !== 'object' && other.kind !== 'absent') return undefined;
  const name = other.key.split('/').at(-1);
  return [...fieldsOf(object).values()].find(
    ({ path, key, value }) => value === name && /[nN]ame$/.test(key) && path !== 'metadata.name',
  );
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
  const add = (field: Field | undefined, ...ids: readonly string[]) =>
    field && drawn.set(field.path, [...(drawn.get(field.path) ?? []), ...ids]);
  const parentOf = (item: Item) => all.find(({ id }) => id === item.parent);
  const textsOfCards = textsByCard(all);
  const cards = all.filter(({ evidence }) => isOwn(evidence));
  const written = cards.flatMap(({ id, target }) => [
    ...(textsOfCards.get(id) ?? []).map(textOf),
    target?.label ?? '',
  ]);
  const keys = new Set(written.flatMap(wordsOf));

  for (const card of cards) {
    const texts = textsOfCards.get(card.id) ?? [];
    for (const item of texts) {
      for (const word of new Set([textOf(item), ...wordsOf(textOf(item))]))
        add(fieldWith(object, word, keys), markOf(item, parentOf(item), card));
    }
    // A Pod's place shows its node.
    for (let outer = parentOf(card); outer !== undefined; outer = parentOf(outer))
      if (outer.evidence !== undefined && !isOwn(outer.evidence)) add(referenceTo(object, outer.evidence));
  }
  for (const { id, evidence } of wires) {
    const ends = evidence?.kind === 'all' && evidence.of.some(isOwn) ? evidence.of : [];
    for (const other of ends.filter((end) => !isOwn(end))) add(referenceTo(object, other), id);
  }
  return drawn;
}
