/** The session journal, stored in IndexedDB. */
import { type IDBPDatabase, openDB } from 'idb';
import type { JournalChange, Journal, PendingWrite, StoredSessions, StorageNotice } from './journal.ts';
import {
  inactiveSessionKey,
  CURRENT_SESSION_KEY,
  positionRecord,
  parseDatabaseContents,
} from './storage-format.ts';
import {
  clearPendingWrites,
  hasCanary,
  orphanedPendingWrites,
  setCanary,
  savePendingWrite,
} from './pending-writes.ts';
import { type StepLogEntry, checksummedEntry } from './step-log.ts';
import { SessionLock } from './session-lock.ts';

const DATABASE = 'kube-orrery';
const STORE = 'session';
const STEPS = 'steps';

/**
 * Sessions in IndexedDB: one entry a step, chained by checks, and a small record of the place; sessions set aside in one record each. Nothing
 * here waits for a time: a busy machine answers late, and is waited for. Only an error is a refusal.
 */
export class IndexedDbJournal implements Journal {
  readonly visit = `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
  readonly #tell: (news: StorageNotice) => void;
  readonly #lock: SessionLock;
  #database: Promise<IDBPDatabase> | null = null;
  #entries: readonly StepLogEntry[] = [];
  /** How many entries lie in the database: more than were read if its end was torn. */
  #stored = 0;
  #queue: Promise<unknown> = Promise.resolve();
  #hasFailed = false;
  /** Counts how often the storage was opened. */
  #round = 0;
  #isClosed = true;

  constructor(tell: (news: StorageNotice) => void) {
    this.#tell = tell;
    this.#lock = new SessionLock(this.visit, () => tell('elsewhere'));
  }

  readonly expects = hasCanary;

  readonly open = async (): Promise<StoredSessions> => {
    this.#round += 1;
    this.#isClosed = false;
    const round = this.#round;
    try {
      await this.#lock.take();
      return await this.#read();
    } catch (error) {
      // A page that goes away has given up its own question.
      if (round === this.#round && !this.#isClosed) this.#tell('refused');
      throw error;
    }
  };

  readonly write = (change: JournalChange): Promise<void> => {
    const done = this.#queue.then(() => this.#carryOut(change));
    this.#queue = done.catch(() => undefined);
    return done;
  };

  readonly note = (note: PendingWrite | null): void => savePendingWrite(this.visit, note);
  readonly forget = clearPendingWrites;

  readonly close = (): void => {
    const database = this.#database;
    this.#isClosed = true;
    this.#database = null;
    // What was begun is finished first.
    void database?.then((open) => open.close()).catch(() => undefined);
    this.#lock.free();
  };

  async #read(): Promise<StoredSessions> {
    const database = await this.#opened();
    const reading = database.transaction([STORE, STEPS], 'readonly');
    const [keys, values, entries] = await Promise.all([
      reading.objectStore(STORE).getAllKeys(),
      reading.objectStore(STORE).getAll() as Promise<unknown[]>,
      reading.objectStore(STEPS).getAll() as Promise<unknown[]>,
    ]);
    const records = new Map(keys.map((key, i) => [String(key), values[i]]));
    const { current, aside, taken, whole, news } = parseDatabaseContents({ records, entries }, hasCanary());
    if (news !== null) this.#tell(news);
    if (news === 'lost') setCanary(false);
    this.#entries = whole;
    this.#stored = entries.length;
    if (current !== null && whole.length < current.steps.length)
      await this.write({ behind: 0, steps: current.steps, place: current.place, taken });
    return { current, aside, taken, notes: await orphanedPendingWrites(this.visit) };
  }

  #opened(): Promise<IDBPDatabase> {
    if (this.#isClosed) return Promise.reject(new Error('the page has let go of the storage'));
    this.#database ??= openDB(DATABASE, 2, {
      upgrade: (database, from) => {
        if (from < 1) database.createObjectStore(STORE);
        if (from < 2) database.createObjectStore(STEPS);
      },
      // A newer page wants to change the database: this one lets go of it.
      blocking: (_from, _to, event) => (event.target as IDBDatabase).close(),
    });
    return this.#database;
  }

  /** A connection may have been closed by the browser: then a new one is tried once. */
  async #carryOut(change: JournalChange): Promise<void> {
    if (change.behind > this.#entries.length) throw new Error('steps are missing before these');
    try {
      await this.#put(change).catch(() => {
        this.#database = null;
        return this.#put(change);
      });
    } catch (error) {
      if (!this.#hasFailed && !this.#isClosed) {
        this.#hasFailed = true;
        this.#tell('stopped');
      }
      throw error;
    }
  }

  async #put({ behind, steps, place, taken, aside = [] }: JournalChange): Promise<void> {
    const entries = this.#entries.slice(0, behind);
    const change = (await this.#opened()).transaction([STORE, STEPS], 'readwrite');
    const log = change.objectStore(STEPS);
    const asked: Promise<unknown>[] = [change.done];
    if (behind < this.#stored) asked.push(log.delete(IDBKeyRange.lowerBound(behind)));
    for (const step of steps) {
      const entry = checksummedEntry(step, entries.at(-1) ?? null);
      asked.push(log.put(entry, entries.length));
      entries.push(entry);
    }
    const records = change.objectStore(STORE);
    for (const [name, session] of aside)
      asked.push(
        session === null
          ? records.delete(inactiveSessionKey(name))
          : records.put(session, inactiveSessionKey(name)),
      );
    asked.push(records.put(positionRecord(place, taken), CURRENT_SESSION_KEY));
    await Promise.all(asked);
    this.#entries = entries;
    this.#stored = entries.length;
    if (entries.length > 0 || aside.length > 0) setCanary(true);
  }
}
