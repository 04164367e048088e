import BTreeModule from 'sorted-btree';

// The package is CommonJS with a default export inside; Node's ESM loader and the bundler unwrap it differently.
const BTree = ((BTreeModule as unknown as { default?: typeof BTreeModule }).default ??
  BTreeModule) as typeof BTreeModule;

function compareCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a === b ? 0 : 1;
}

type Tree<V> = InstanceType<typeof BTree<string, V>>;

/** From this size on a search through the tree takes longer than a look into a table. */
const INDEXED_FROM = 4;
/** So many changes for each entry may wait for the tree; more would hold on to too much of the past. */
const WAITING_PER_ENTRY = 4;

/** So many of the newest versions answer from the table: members of etcd share a store, and some are a few writes behind. */
const SHARING_MAX = 8;

/** In place of a value: the key was taken out. */
const GONE = Symbol('gone');

/** The entries of the newest version of a map. */
interface Table<V> {
  readonly entries: Map<string, V>;
  /** The versions that use it, in a ring. */
  readonly versions: SortedMap<V>[];
  /** Where the newest stands in the ring. */
  newest: number;
}

/**
 * A persistent map with string keys in code-unit order (for ASCII keys the byte order of etcd). A change gives a new map that shares
 * almost all with the old one, so keeping old versions costs little. Backed by sorted-btree (copy on write).
 *
 * Comparing long keys is what a tree costs, and most versions are never asked for their order. So the newest versions share a hash table, and each notes
 * only what it changes. A version gets its tree when it is walked, or asked what the table no longer knows; one that is asked often makes a table of its own.
 */
export class SortedMap<V> implements Iterable<readonly [string, V]> {
  readonly size: number;
  /** Undefined as long as this version is `before` with one change. */
  private tree: Tree<V> | undefined;
  private before: SortedMap<V> | undefined = undefined;
  private key = '';
  private value: V | typeof GONE = GONE;
  /** Changes since the last version that had a tree. */
  private waiting = 0;
  private table: Table<V> | undefined = undefined;
  /** Searches through the tree since there was a table. */
  private searches = 0;

  private constructor(size: number, tree: Tree<V> | undefined) {
    this.size = size;
    this.tree = tree;
  }

  static empty<V>(): SortedMap<V> {
    return SortedMap.from([]);
  }

  static from<V>(entries: Iterable<readonly [string, V]>): SortedMap<V> {
    const tree = new BTree<string, V>(undefined, compareCodeUnits);
    for (const [key, value] of entries) tree.set(key, value);
    return new SortedMap(tree.size, tree);
  }

  get(key: string): V | undefined {
    if (this.size === 0) return undefined;
    const table = this.tableFor(key);
    return table === undefined ? this.sorted().get(key) : table.entries.get(key);
  }

  has(key: string): boolean {
    if (this.size === 0) return false;
    const table = this.tableFor(key);
    return table === undefined ? this.sorted().has(key) : table.entries.has(key);
  }

  /** This map with `key` set to `value`. */
  with(key: string, value: V): SortedMap<V> {
    return this.changed(key, value);
  }

  /** This map without `key`; the same map when the key is not there. */
  without(key: string): SortedMap<V> {
    return this.has(key) ? this.changed(key, GONE) : this;
  }

  private changed(key: string, value: V | typeof GONE): SortedMap<V> {
    const isNewest = this.table?.versions[this.table.newest] === this;
    const table = isNewest ? this.table : this.tableIfDue();
    if (table === undefined) {
      const tree = this.sorted().clone();
      write(tree, key, value);
      const next = new SortedMap(tree.size, tree);
      next.searches = this.searches;
      return next;
    }
    if (this.waiting > WAITING_PER_ENTRY * (this.size + INDEXED_FROM)) this.sorted();
    const { entries, versions } = table;
    if (value === GONE) entries.delete(key);
    else entries.set(key, value);
    const next = new SortedMap<V>(entries.size, undefined);
    next.before = this;
    next.key = key;
    next.value = value;
    next.waiting = this.waiting + 1;
    next.table = table;
    table.newest = (table.newest + 1) % SHARING_MAX;
    // Else every checkpoint would hold on to the table of whatever was once computed from it.
    const oldest = versions[table.newest];
    if (oldest?.table === table) oldest.table = undefined;
    versions[table.newest] = next;
    return next;
  }

  /** A table that says of this key what this version says: none of the later ones has changed it. */
  private tableFor(key: string): Table<V> | undefined {
    const { table } = this;
    if (table === undefined) return this.tableIfDue();
    for (let at = table.newest; ; at = (at + SHARING_MAX - 1) % SHARING_MAX) {
      const version = table.versions[at] as SortedMap<V>;
      if (version === this) return table;
      if (version.key === key) return this.tableIfDue();
    }
  }

  /** Counts a search; makes a table when the searches have cost as much as that. */
  private tableIfDue(): Table<V> | undefined {
    this.searches += 1;
    if (this.searches < this.size || this.size < INDEXED_FROM) return undefined;
    this.searches = 0;
    this.table = { entries: new Map(this.sorted().entries()), versions: [this], newest: 0 };
    return this.table;
  }

  private sorted(): Tree<V> {
    if (this.tree !== undefined) return this.tree;
    // Of several changes of a key the last counts, and that is met first.
    const changes = new Map([[this.key, this.value]]);
    let from = this.before as SortedMap<V>;
    for (; from.tree === undefined; from = from.before as SortedMap<V>)
      if (!changes.has(from.key)) changes.set(from.key, from.value);
    const tree = from.tree.clone();
    for (const [key, value] of changes) write(tree, key, value);
    this.tree = tree;
    this.before = undefined;
    this.waiting = 0;
    return tree;
  }

  /** Entries with from ≤ key < end, in order; `end` undefined = to the last. At most `limit` of them. */
  range(from: string, end?: string, limit = Number.POSITIVE_INFINITY): [string, V][] {
    const found: [string, V][] = [];
    if (this.size === 0) return found;
    for (const [key, value] of this.sorted().entries(from)) {
      if ((end !== undefined && key >= end) || found.length >= limit) break;
      found.push([key, value]);
    }
    return found;
  }

  keys(): IterableIterator<string> {
    return this.sorted().keys();
  }

  values(): IterableIterator<V> {
    return this.sorted().values();
  }

  toJSON(): readonly (readonly [string, V])[] {
    return [...this];
  }

  [Symbol.iterator](): IterableIterator<[string, V]> {
    return this.sorted().entries();
  }
}

function write<V>(tree: Tree<V>, key: string, value: V | typeof GONE): void {
  if (value === GONE) tree.delete(key);
  else tree.set(key, value);
}

/** The first key that lies behind every key starting with `prefix`: the range end that etcd clients use for a prefix read. */
export function prefixEnd(prefix: string): string {
  const last = prefix.charCodeAt(prefix.length - 1);
  return prefix.slice(0, -1) + String.fromCharCode(last + 1);
}
