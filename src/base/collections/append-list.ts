import { named } from '../graph/named-values.ts';

/**
 * A persistent list that mostly grows at its end: appending costs O(1) and shares everything with the version before. Versions share one
 * array, each knows how much of it is its own; a version that is no longer the longest copies before it appends, so none ever sees another's tail.
 * `first` is the position of the oldest element that is kept, so that positions stay the same after the front was dropped.
 */
export class AppendList<T> implements Iterable<T> {
  private readonly items: T[];
  /** Position of `items[0]`, which may have been dropped. */
  private readonly base: number;
  readonly first: number;
  /** Position behind the last element. */
  readonly end: number;

  private constructor(items: T[], base: number, first: number, end: number) {
    this.items = items;
    this.base = base;
    this.first = first;
    this.end = end;
  }

  /** An empty list whose next element will stand at `first`. */
  static empty<T>(first = 0): AppendList<T> {
    return new AppendList<T>([], first, first, first);
  }

  get size(): number {
    return this.end - this.first;
  }

  at(position: number): T | undefined {
    return position >= this.first && position < this.end ? this.items[position - this.base] : undefined;
  }

  last(): T | undefined {
    return this.at(this.end - 1);
  }

  append(item: T): AppendList<T> {
    const { items, base, first, end } = this;
    if (items.length !== end - base)
      return new AppendList([...this.slice(first), item], first, first, end + 1);
    items.push(item);
    return new AppendList(items, base, first, end + 1);
  }

  /** Elements from `from` up to, not including, `end`. */
  slice(from: number, end: number = this.end): T[] {
    const start = Math.max(from, this.first);
    return this.items.slice(start - this.base, Math.max(start, Math.min(end, this.end)) - this.base);
  }

  /** This list without what stands at `end` or behind. */
  cutFrom(end: number): AppendList<T> {
    return end >= this.end
      ? this
      : new AppendList(this.items, this.base, this.first, Math.max(this.first, end));
  }

  /** This list without what stands before `from`. What is left is copied only when more was dropped than that. */
  dropBefore(from: number): AppendList<T> {
    if (from <= this.first) return this;
    const end = Math.max(from, this.end);
    return from - this.base <= end - from
      ? new AppendList(this.items, this.base, from, end)
      : new AppendList(this.slice(from), from, from, end);
  }

  /** Position of the first element for which `reached` holds; `end` if none. The list must be sorted by it. */
  search(reached: (item: T) => boolean): number {
    let low = this.first;
    let high = this.end;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (reached(this.items[middle - this.base] as T)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** The last elements, for all of which `holds` is true; for few, where `search` would look all over the list. */
  lastWhile(holds: (item: T) => boolean): readonly T[] {
    let from = this.end;
    while (from > this.first && holds(this.items[from - 1 - this.base] as T)) from -= 1;
    return this.slice(from);
  }

  toJSON(): readonly T[] {
    return this.slice(this.first);
  }

  *[Symbol.iterator](): Iterator<T> {
    for (let at = this.first; at < this.end; at += 1) yield this.items[at - this.base] as T;
  }
}

named('AppendList', AppendList.prototype);
