import { SortedMap } from '../../../../base/collections/sorted-map.ts';

/**
 * A persistent map while a transaction works on it: what changed is kept beside it until the end, so that ten thousand changes make one new version of the
 * map and not as many.
 */
export class Changes<V> {
  private from: SortedMap<V>;
  private readonly changed = new Map<string, V | undefined>();

  constructor(from: SortedMap<V>) {
    this.from = from;
  }

  get(key: string): V | undefined {
    return this.changed.has(key) ? this.changed.get(key) : this.from.get(key);
  }

  set(key: string, value: V): void {
    this.changed.set(key, value);
  }

  delete(key: string): void {
    this.changed.set(key, undefined);
  }

  clear(): void {
    this.from = SortedMap.empty();
    this.changed.clear();
  }

  /** Every value there is by now. */
  *values(): Iterable<V> {
    for (const [key, value] of this.from) if (!this.changed.has(key)) yield value;
    for (const value of this.changed.values()) if (value !== undefined) yield value;
  }

  /** `keep` may give another value that is the same. */
  done(keep: (value: V) => V = (value) => value): SortedMap<V> {
    for (const [key, value] of this.changed) if (value !== undefined) this.changed.set(key, keep(value));
    if (this.from.size === 0) {
      const kept = Array.from(this.changed).filter((entry): entry is [string, V] => entry[1] !== undefined);
      return SortedMap.from(kept);
    }
    let map = this.from;
    for (const [key, value] of this.changed)
      map = value === undefined ? map.without(key) : map.with(key, value);
    return map;
  }
}
