/** JSON values by key in IndexedDB, for work outside the session's journal. A stale tab cannot overwrite one. */
import { type IDBPDatabase, openDB } from 'idb';
import { createStore } from 'zustand/vanilla';
import { groupBy } from '../../base/collections/group-by.ts';
import { startStallTimer } from './stall-timer.ts';

/** Not the journal's database: earlier releases could not open that one at a higher version. */
const DATABASE = 'kube-orrery-records';
const STORE = 'records';
const PENDING_WRITE = `${DATABASE}.pending.`;
const RETRY_IN_MS = 3_000;

/** Identifies a write: the page that made it, and its number among that page's writes. */
export interface Revision {
  readonly writer: string;
  readonly count: number;
}

export interface StoredRecord {
  /** Null if the record was deleted or never written. */
  readonly value: unknown;
  /** Null if the record was never written. */
  readonly revision: Revision | null;
}

export type StorageFailure = 'full' | 'refused' | 'stalled';

/** After a conflict, `record` is what the other tab wrote. After a failure, it is what could not be written. */
export interface WriteResult {
  readonly status: 'saved' | 'conflict' | StorageFailure;
  readonly record: StoredRecord;
}

/** A copy in localStorage of a write that IndexedDB has not confirmed. It survives an immediate reload. */
interface PendingWrite extends StoredRecord {
  readonly key: string;
  readonly revision: Revision;
  /** By writer, the latest write that this one builds on, directly or through other pending writes. */
  readonly seen: Readonly<Record<string, number>>;
}

export const NO_RECORD: StoredRecord = { value: null, revision: null };

/** Whether a write continues the record. A missing record was evicted or cleared, so any write restores it. */
function continues({ revision: current }: StoredRecord, { revision, seen }: PendingWrite): boolean {
  if (current === null) return true;
  if (current.writer === revision.writer) return current.count < revision.count;
  return current.count <= (seen[current.writer] ?? 0);
}

function withPendingWrites(stored: StoredRecord | undefined, writes: readonly PendingWrite[]): StoredRecord {
  const record = stored ?? NO_RECORD;
  const next = writes.find((write) => continues(record, write));
  if (next === undefined) return record;
  const rest = writes.filter((write) => write !== next);
  return withPendingWrites({ value: next.value, revision: next.revision }, rest);
}

function withAllPendingWrites(records: Map<string, StoredRecord>, writes: readonly PendingWrite[]) {
  for (const [key, ofKey] of groupBy(writes, (write) => write.key))
    records.set(key, withPendingWrites(records.get(key), ofKey));
  return records;
}

const nameOf = ({ revision, key }: PendingWrite): string => `${PENDING_WRITE}${revision.writer}.${key}`;

/** localStorage may be blocked or full. IndexedDB is written regardless. */
function tried<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

function pendingWriteAt(name: string): PendingWrite | undefined {
  return tried(() => {
    const write = JSON.parse(localStorage.getItem(name) ?? '') as PendingWrite;
    return nameOf(write) === name && 'seen' in write ? write : undefined;
  });
}

/** Those of the oldest page first. */
function storedPendingWrites(): readonly PendingWrite[] {
  const names = tried(() => Object.keys(localStorage).filter((name) => name.startsWith(PENDING_WRITE))) ?? [];
  return names.sort().flatMap((name) => pendingWriteAt(name) ?? []);
}

/** Keeps a later write of the same page, which has the same name. */
function clearPendingWrite(write: PendingWrite): void {
  const count = pendingWriteAt(nameOf(write))?.revision.count ?? Infinity;
  if (count <= write.revision.count) tried(() => localStorage.removeItem(nameOf(write)));
}

const failureOf = (error: unknown): StorageFailure =>
  error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'refused';

/** No method rejects, and calls take effect in order. To delete a record, write null. */
export class RecordStore {
  /** The keys whose latest write has failed, and the keys and prefixes that wait for a stalled database. */
  readonly failures = createStore<ReadonlyMap<string, StorageFailure>>(() => new Map());
  /** By key, this page's latest write while it is pending. localStorage may have no room for it. */
  readonly #unconfirmed = new Map<string, PendingWrite>();
  readonly #writer = `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
  #count = 0;
  #database: Promise<IDBPDatabase> | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  /** The key or prefix of each call in the queue. */
  readonly #waiting: string[] = [];
  #isStalled = false;
  readonly #onStall = new Set<() => void>();

  /** The result of a call to this store, or undefined as soon as the database counts as stalled. */
  unlessStalled<T>(response: Promise<T>): Promise<T | undefined> {
    return new Promise((resolve) => {
      const giveUp = () => resolve(undefined);
      if (this.#isStalled) return giveUp();
      this.#onStall.add(giveUp);
      void response.then(resolve).finally(() => this.#onStall.delete(giveUp));
    });
  }

  /** What is known of the records without the database: their pending writes. */
  readPending(prefix: string): ReadonlyMap<string, StoredRecord> {
    return withAllPendingWrites(new Map(), this.#pendingWrites(prefix));
  }

  /** Where IndexedDB is refused, only pending writes are found. The next write reports the failure. */
  async read(key: string): Promise<StoredRecord> {
    return (await this.readAll(key)).get(key) ?? NO_RECORD;
  }

  /** The records whose keys start with `prefix`, including deleted ones. */
  async readAll(prefix: string): Promise<ReadonlyMap<string, StoredRecord>> {
    // Before the database: another tab may confirm and clear a pending write meanwhile.
    const writes = this.#pendingWrites(prefix);
    const records = await this.#withDatabase(prefix, async (database) => {
      const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
      const { store, done } = database.transaction(STORE);
      const [keys, values] = await Promise.all([store.getAllKeys(range), store.getAll(range), done]);
      return new Map(keys.map((key, i) => [key as string, values[i] as StoredRecord]));
    }).catch(() => new Map<string, StoredRecord>());
    return withAllPendingWrites(records, writes);
  }

  /**
   * Writes unless another tab has written since `base`, the revision that was read. This page's own writes
   * never conflict, so the caller can keep one `base` and need not wait for a write before the next.
   */
  write(key: string, value: unknown, base: Revision | null): Promise<WriteResult> {
    return this.#attempt(this.#begin(key, value, base));
  }

  /** Like `write`, but tries again after a failure. It resolves with a failure only if a later write replaces it. */
  async save(key: string, value: unknown, base: Revision | null): Promise<WriteResult> {
    const write = this.#begin(key, value, base);
    let result = await this.#attempt(write);
    while (this.#unconfirmed.get(key) === write) {
      await new Promise((resolve) => setTimeout(resolve, RETRY_IN_MS));
      if (this.#unconfirmed.get(key) === write) result = await this.#attempt(write);
    }
    return result;
  }

  /**
   * Replaces the current value in one transaction, whoever wrote it, so other tabs' next writes conflict.
   * `change` may run more than once. An update has no pending write: wait for its result.
   */
  update(key: string, change: (current: StoredRecord) => unknown): Promise<WriteResult> {
    const revision = this.#nextRevision();
    return this.#commit(key, revision, (current) => ({ value: change(current), revision }));
  }

  /** Reports the keys that other tabs write. Returns a function that unsubscribes. */
  subscribe(listen: (key: string) => void): () => void {
    const channel = tried(() => new BroadcastChannel(DATABASE));
    channel?.addEventListener('message', ({ data }: MessageEvent<{ key: string; writer: string }>) => {
      if (data.writer !== this.#writer) listen(data.key);
    });
    return () => channel?.close();
  }

  #pendingWrites(prefix = ''): readonly PendingWrite[] {
    return [...storedPendingWrites(), ...this.#unconfirmed.values()].filter(({ key }) =>
      key.startsWith(prefix),
    );
  }

  #begin(key: string, value: unknown, base: Revision | null): PendingWrite {
    // The base may be a pending write that is replaced before it reaches the database.
    const parent = this.#pendingWrites().find(
      (other) =>
        other.key === key && other.revision.writer === base?.writer && other.revision.count === base.count,
    );
    const seen = {
      ...this.#unconfirmed.get(key)?.seen,
      ...parent?.seen,
      ...(base && { [base.writer]: base.count }),
    };
    const write = { key, value, seen, revision: this.#nextRevision() };
    this.#unconfirmed.set(key, write);
    tried(() => localStorage.setItem(nameOf(write), JSON.stringify(write)));
    return write;
  }

  async #attempt(write: PendingWrite): Promise<WriteResult> {
    const { key, value, revision } = write;
    const record = { value, revision };
    const result = await this.#commit(key, revision, (current) => {
      if (continues(current, write)) return record;
      return current.revision?.writer === this.#writer ? current : null;
    });
    const { status } = result;
    if (status === 'full' || status === 'refused') {
      this.failures.setState((failures) => new Map(failures).set(key, status), true);
      return { status, record };
    }
    clearPendingWrite(write);
    if (this.#unconfirmed.get(key) === write) this.#unconfirmed.delete(key);
    if (this.failures.getState().has(key))
      this.failures.setState((failures) => new Map([...failures].filter(([other]) => other !== key)), true);
    return status === 'conflict' ? result : { status, record };
  }

  #nextRevision(): Revision {
    this.#count += 1;
    return { writer: this.#writer, count: this.#count };
  }

  /** `decide` returns the record to store, or null for a conflict. */
  async #commit(
    key: string,
    { count }: Revision,
    decide: (current: StoredRecord) => StoredRecord | null,
  ): Promise<WriteResult> {
    let record: StoredRecord | undefined;
    const earlierWrites = () =>
      this.#pendingWrites().filter(
        (write) =>
          write.key === key && (write.revision.writer !== this.#writer || write.revision.count < count),
      );
    try {
      return await this.#withDatabase(key, async (database): Promise<WriteResult> => {
        const { store, done } = database.transaction(STORE, 'readwrite');
        // An aborted transaction also rejects the request, and only one of the two is awaited.
        done.catch(() => undefined);
        const stored = (await store.get(key)) as StoredRecord | undefined;
        const writes = earlierWrites();
        const current = withPendingWrites(stored, writes);
        const decided = decide(current);
        if (decided === null) return { status: 'conflict', record: current };
        record = decided;
        await Promise.all([store.put(record, key), done]);
        writes.forEach(clearPendingWrite);
        this.#announce(key);
        return { status: 'saved', record };
      });
    } catch (error) {
      record ??= decide(withPendingWrites(undefined, earlierWrites())) ?? NO_RECORD;
      return { status: failureOf(error), record };
    }
  }

  #announce(key: string): void {
    const channel = tried(() => new BroadcastChannel(DATABASE));
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a BroadcastChannel takes no origin
    channel?.postMessage({ key, writer: this.#writer });
    channel?.close();
  }

  #setStalled(isStalled: boolean): void {
    if (!isStalled && !this.#isStalled) return;
    this.#isStalled = isStalled;
    if (isStalled) for (const giveUp of this.#onStall) giveUp();
    const waiting = isStalled ? this.#waiting.map((key) => [key, 'stalled'] as const) : [];
    const failed = [...this.failures.getState()].filter(([, failure]) => failure !== 'stalled');
    this.failures.setState(new Map([...waiting, ...failed]), true);
  }

  /** Any failure may be a connection that the browser has closed, so the work is tried again on a new one. */
  #withDatabase<T>(key: string, work: (database: IDBPDatabase) => Promise<T>): Promise<T> {
    this.#waiting.push(key);
    if (this.#isStalled) this.#setStalled(true);
    const attempt = async () => {
      const stopTimer = startStallTimer(() => this.#setStalled(true));
      try {
        this.#database ??= openDB(DATABASE, 1, {
          upgrade: (database) => void database.createObjectStore(STORE),
          blocking: (_from, _to, event) => (event.target as IDBDatabase).close(),
        });
        return await work(await this.#database);
      } catch (error) {
        void this.#database?.then((database) => database.close()).catch(() => undefined);
        this.#database = null;
        throw error;
      } finally {
        stopTimer();
        this.#setStalled(false);
      }
    };
    const result = this.#queue.then(attempt).catch(attempt);
    this.#queue = result.catch(() => undefined).then(() => this.#waiting.shift());
    return result;
  }
}

/** The page's store. It opens the database on first use. */
export const records = new RecordStore();
