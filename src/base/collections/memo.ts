/** Where a memo keeps the value for the words that led here. */
export class MemoNode<V> {
  value: V | undefined = undefined;
  /** From most places only one word leads on: the first needs no table. */
  private firstWord: unknown = undefined;
  private first: MemoNode<V> | undefined = undefined;
  private others: Map<unknown, MemoNode<V>> | undefined = undefined;

  /** The place one word further; objects count by identity. */
  at(word: unknown): MemoNode<V> {
    if (this.first === undefined) {
      this.firstWord = word;
      return (this.first = new MemoNode());
    }
    if (word === this.firstWord) return this.first;
    this.others ??= new Map();
    let place = this.others.get(word);
    if (place === undefined) this.others.set(word, (place = new MemoNode()));
    return place;
  }
}

/**
 * The memory of a pure function of several words: `memo.start().at(a).at(b)`. A key that is put together of them would be copied and hashed at every call,
 * which costs more than most of what is remembered. When it is full it forgets everything.
 */
export class Memo<V> {
  private root = new MemoNode<V>();
  private size = 0;
  private readonly sizeMax: number;

  constructor(sizeMax: number) {
    this.sizeMax = sizeMax;
  }

  start(): MemoNode<V> {
    if (this.size >= this.sizeMax) {
      this.root = new MemoNode();
      this.size = 0;
    }
    return this.root;
  }

  /** Remembers a value, and gives it back. */
  keep(place: MemoNode<V>, value: V): V {
    place.value = value;
    this.size += 1;
    return value;
  }
}

/** A pure function of an object with a memory of each result, for as long as that object lives. */
export function memoizeByIdentity<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>();
  return (key) => {
    let value = known.get(key);
    if (value === undefined) known.set(key, (value = compute(key)));
    return value;
  };
}

/** The same with a memory of the last few results, for objects that the trace keeps alive. */
export function memoizeRecent<K, V>(count: number, compute: (key: K) => V): (key: K) => V {
  const keys: K[] = [];
  const values: V[] = [];
  let next = 0;
  return (key) => {
    const place = keys.indexOf(key);
    if (place >= 0) return values[place] as V;
    const value = compute(key);
    keys[next] = key;
    values[next] = value;
    next = (next + 1) % count;
    return value;
  };
}
