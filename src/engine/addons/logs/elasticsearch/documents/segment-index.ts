/**
 * What makes a segment quick to search: an inverted index of its texts, which MiniSearch keeps, and columns of its other fields. Made when a field is first asked for, and
 * remembered by the identity of the documents: states that share a segment share this, too, and none of it is in a state.
 */
import MiniSearch from 'minisearch';
import { tokensOf } from './analysis.ts';
import { type Leaf, valuesAt } from './fields.ts';
import { type Field, valueFor } from './mapping.ts';
import type { Doc, Segment } from './segment.ts';

type Value = string | number;

export interface Column {
  /** Of each document; most have one. */
  readonly values: readonly (readonly Value[])[];
  /** In which documents a value stands. */
  readonly places: ReadonlyMap<Value, readonly number[]>;
  /** Of figures and dates; infinite where there are none. */
  readonly least: number;
  readonly most: number;
}

interface Words {
  readonly id: number;
  readonly text: string;
}

type TextIndex = MiniSearch<Words>;

interface SegmentIndex {
  readonly columns: Map<string, Column>;
  readonly texts: Map<string, TextIndex>;
}

const indexes = new WeakMap<readonly Doc[], SegmentIndex>();

function indexOf({ docs }: Segment): SegmentIndex {
  let known = indexes.get(docs);
  if (known === undefined) {
    known = { columns: new Map(), texts: new Map() };
    indexes.set(docs, known);
  }
  return known;
}

function makeColumn({ docs }: Segment, name: string, field: Field): Column {
  const places = new Map<Value, number[]>();
  let least = Number.POSITIVE_INFINITY;
  let most = Number.NEGATIVE_INFINITY;
  const values = docs.map(({ source }, place) => {
    const leaves: readonly Leaf[] = source === null ? [] : valuesAt(source, field.from ?? name);
    const own = leaves.flatMap((leaf) => valueFor(field, leaf) ?? []);
    for (const value of own) {
      if (typeof value === 'number') {
        least = Math.min(least, value);
        most = Math.max(most, value);
      }
      const known = places.get(value);
      if (known === undefined) places.set(value, [place]);
      else if (known.at(-1) !== place) known.push(place);
    }
    return own;
  });
  return { values, places, least, most };
}

/** The values of a field as they are compared, sorted and counted. */
export function columnOf(segment: Segment, name: string, field: Field): Column {
  const { columns } = indexOf(segment);
  // A field may be told more exactly by a later mapping only under another name.
  let column = columns.get(name);
  if (column === undefined) {
    column = makeColumn(segment, name, field);
    columns.set(name, column);
  }
  return column;
}

const same = (term: string) => term;

/** The words of a text field. */
export function textIndexOf(segment: Segment, name: string, field: Field): TextIndex {
  const { texts } = indexOf(segment);
  let index = texts.get(name);
  if (index === undefined) {
    const { values } = columnOf(segment, name, field);
    index = new MiniSearch<Words>({
      fields: ['text'],
      tokenize: (text) => [...tokensOf(text)],
      processTerm: same,
      searchOptions: { tokenize: (text) => text.split(' '), processTerm: same },
    });
    index.addAll(values.flatMap((own, id) => (own.length === 0 ? [] : [{ id, text: own.join('\n') }])));
    texts.set(name, index);
  }
  return index;
}
