/** What a queue entry is ordered by: due time first, then the order in which it was added (ties are first in, first out). */
export interface Due {
  readonly dueUs: number;
  readonly sequence: number;
}

const FIRST_CAPACITY = 256;

/**
 * A binary heap of queue entries. What it orders by lies beside the entries in flat arrays: comparing neither follows a reference nor makes a number
 * object.
 */
class DueHeap<T extends Due> {
  /** Never gets shorter: an array that is emptied gives its room back, and the near heap is empty again and again. */
  private readonly entries: (T | undefined)[] = [];
  private dues = new Float64Array(FIRST_CAPACITY);
  private sequences = new Float64Array(FIRST_CAPACITY);

  /** Due time of the earliest entry, or infinity. */
  firstDueUs = Number.POSITIVE_INFINITY;

  size = 0;

  /** Whether its earliest entry comes before that of another heap. An empty heap comes before none. */
  isBefore(other: DueHeap<T>): boolean {
    const own = this.firstDueUs;
    const theirs = other.firstDueUs;
    return own === theirs
      ? this.size > 0 && (this.sequences[0] as number) < (other.sequences[0] as number)
      : own < theirs;
  }

  push(entry: T, dueUs: number, sequence: number): void {
    let i = this.size;
    if (i === this.dues.length) this.widen();
    const { entries, dues, sequences } = this;
    if (i === entries.length) entries.push(undefined);
    this.size = i + 1;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const due = dues[parent] as number;
      if (due < dueUs || (due === dueUs && (sequences[parent] as number) < sequence)) break;
      entries[i] = entries[parent];
      dues[i] = due;
      sequences[i] = sequences[parent] as number;
      i = parent;
    }
    entries[i] = entry;
    dues[i] = dueUs;
    sequences[i] = sequence;
    if (i === 0) this.firstDueUs = dueUs;
  }

  /** Removes and returns the earliest entry, or undefined when the heap is empty. */
  pop(): T | undefined {
    if (this.size === 0) return undefined;
    const size = (this.size -= 1);
    const top = this.entries[0];
    const last = this.entries[size];
    this.entries[size] = undefined;
    if (size > 0) this.sink(last as T, this.dues[size] as number, this.sequences[size] as number, size);
    this.firstDueUs = size > 0 ? (this.dues[0] as number) : Number.POSITIVE_INFINITY;
    return top;
  }

  /** Lets an entry sink from the top to its place. */
  private sink(entry: T, dueUs: number, sequence: number, size: number): void {
    const { entries, dues, sequences } = this;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      let due = dues[child] as number;
      const right = child + 1;
      if (right < size) {
        const other = dues[right] as number;
        if (other < due || (other === due && (sequences[right] as number) < (sequences[child] as number))) {
          child = right;
          due = other;
        }
      }
      if (dueUs < due || (dueUs === due && sequence < (sequences[child] as number))) break;
      entries[i] = entries[child];
      dues[i] = due;
      sequences[i] = sequences[child] as number;
      i = child;
    }
    entries[i] = entry;
    dues[i] = dueUs;
    sequences[i] = sequence;
  }

  /** The entries in the heap's own order. */
  all(): readonly T[] {
    return this.entries.slice(0, this.size) as T[];
  }

  /** Replaces each entry, keeping its place in the order. */
  replaceAll(change: (entry: T) => T): void {
    for (let i = 0; i < this.size; i += 1) this.entries[i] = change(this.entries[i] as T);
  }

  private widen(): void {
    const dues = new Float64Array(this.dues.length * 2);
    const sequences = new Float64Array(this.dues.length * 2);
    dues.set(this.dues);
    sequences.set(this.sequences);
    this.dues = dues;
    this.sequences = sequences;
  }
}

/** What is due within so long is near. Where an entry lies changes nothing but the work. */
const NEAR_IN_US = 20_000;

/**
 * Entries by due time. Most are due within microseconds, while thousands of timers wait for seconds or hours: in one heap every message would climb past
 * all of them and sink back. So the near ones have a small heap of their own.
 */
export class DueQueue<T extends Due> {
  private near = new DueHeap<T>();
  private far = new DueHeap<T>();
  /** When the entry was due that was taken last. */
  nowUs = 0;
  private readonly isReplaceable: (entry: T) => boolean;

  /** Replaceable entries always go to the near heap, so that `replace` need not visit every timer. */
  constructor(isReplaceable: (entry: T) => boolean = () => false) {
    this.isReplaceable = isReplaceable;
  }

  get size(): number {
    return this.near.size + this.far.size;
  }

  /** Due time of the earliest entry, or infinity. */
  firstDueUs(): number {
    return Math.min(this.near.firstDueUs, this.far.firstDueUs);
  }

  push(entry: T, dueUs = entry.dueUs, sequence = entry.sequence): void {
    const isNear = dueUs < this.nowUs + NEAR_IN_US || this.isReplaceable(entry);
    (isNear ? this.near : this.far).push(entry, dueUs, sequence);
  }

  /** Replaces each replaceable entry, keeping its place in the order. */
  replace(change: (entry: T) => T): void {
    this.near.replaceAll((entry) => (this.isReplaceable(entry) ? change(entry) : entry));
  }

  /** Removes and returns the earliest entry, or undefined when there is none. */
  pop(): T | undefined {
    const heap = this.near.isBefore(this.far) ? this.near : this.far;
    if (heap.size > 0) this.nowUs = heap.firstDueUs;
    return heap.pop();
  }

  /** All entries, in no order: what `load` takes. */
  save(): readonly T[] {
    return this.far.all().concat(this.near.all());
  }

  /** Holds these entries from now on, and no others. */
  load(saved: readonly T[]): void {
    this.near = new DueHeap();
    this.far = new DueHeap();
    for (const entry of saved)
      (this.isReplaceable(entry) ? this.near : this.far).push(entry, entry.dueUs, entry.sequence);
  }
}
