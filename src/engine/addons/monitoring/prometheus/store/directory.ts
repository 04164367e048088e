/**
 * Which series there are, by number, by their labels, and by each label. Versions share one growing table, as those of `collections/append-list.ts` do: each
 * knows how many series are its own, and one that is no longer the longest copies before it adds.
 */
import { named } from '../../../../../base/graph/named-values.ts';
import { keyOf, type Labels } from '../labels.ts';

/** Numbers of series with a label, ascending. */
type Postings = Map<string, Map<string, number[]>>;

interface Table {
  readonly labels: Labels[];
  readonly numbers: Map<string, number>;
  readonly postings: Postings;
}

function addTo(table: Table, key: string, labels: Labels): void {
  const number = table.labels.length;
  table.labels.push(labels);
  table.numbers.set(key, number);
  for (let i = 0; i < labels.length; i += 2) {
    const name = labels[i] as string;
    const value = labels[i + 1] as string;
    let values = table.postings.get(name);
    if (values === undefined) table.postings.set(name, (values = new Map()));
    const numbers = values.get(value);
    if (numbers === undefined) values.set(value, [number]);
    else numbers.push(number);
  }
}

function tableOf(labels: readonly Labels[]): Table {
  const table: Table = { labels: [], numbers: new Map(), postings: new Map() };
  for (const one of labels) addTo(table, keyOf(one), one);
  return table;
}

export class SeriesDirectory {
  static readonly EMPTY = new SeriesDirectory(tableOf([]), 0);
  private readonly table: Table;
  readonly size: number;

  private constructor(table: Table, size: number) {
    this.table = table;
    this.size = size;
  }

  static of(labels: readonly Labels[]): SeriesDirectory {
    return new SeriesDirectory(tableOf(labels), labels.length);
  }

  /** What the hash of the state takes in: the table has the series of futures, too. */
  [Symbol.iterator](): Iterator<Labels> {
    return this.table.labels.slice(0, this.size).values();
  }

  labelsOf(number: number): Labels {
    return this.table.labels[number] as Labels;
  }

  /** `key`: that of the labels, where it is known. */
  numberOf(labels: Labels, key = keyOf(labels)): number | undefined {
    const number = this.table.numbers.get(key);
    return number !== undefined && number < this.size ? number : undefined;
  }

  /** This directory with one more series, whose number is the old size. */
  with(labels: Labels): SeriesDirectory {
    const isLongest = this.table.labels.length === this.size && this.size > 0;
    const table = isLongest ? this.table : tableOf(this.table.labels.slice(0, this.size));
    addTo(table, keyOf(labels), labels);
    return new SeriesDirectory(table, this.size + 1);
  }

  names(): readonly string[] {
    return [...this.table.postings.keys()].filter((name) => this.values(name).length > 0).sort();
  }

  /** All values of a label. */
  values(name: string): readonly string[] {
    const values = this.table.postings.get(name) ?? new Map<string, number[]>();
    return [...values].filter(([, numbers]) => (numbers[0] as number) < this.size).map(([value]) => value);
  }

  /** Series that have this label. Numbers that are not below `size` belong to other versions. */
  withLabel(name: string, value: string): readonly number[] {
    return this.table.postings.get(name)?.get(value) ?? [];
  }
}

named('SeriesDirectory', SeriesDirectory.prototype);
