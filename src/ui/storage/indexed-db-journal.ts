/** The session journal, stored in IndexedDB. */
import { type IDBPDatabase, openDB } from 'idb';
import type {
  JournalChange,
  Journal,
  PendingWrite,
  SavedSession,
  StoredSessions,
  StorageNotice,
} from './journal.ts';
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
import { LocalStorageBackup } from './local-storage-backup.ts';
import { PERSIST_FROM_ACTIONS, requestPersistentStorage } from './persistent-storage.ts';
import { type StepLogEntry, checksummedEntry } from './step-log.ts';
import { SessionLock } from './session-lock.ts';
import { startStallTimer } from './stall-timer.ts';

const DATABASE = 'kube-orrery';
const STORE = 'session';
const STEPS = 'steps';
const RETRIES_MAX = 4;
const RETRY_DELAY_IN_MS = 200;

/**
 * Stores one checksummed entry per step, a small record for the position, and one record per inactive session.
 * A busy machine responds late, so a long wait is reported but never given up. Only an error counts as a failure.
 */
export class IndexedDbJournal implements Journal {
  readonly visit = `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;
  readonly #tell: (news: StorageNotice) => void;
  readonly #lock: SessionLock;
  #database: Promise<IDBPDatabase> | null = null;
  #entries: readonly StepLogEntry[] = [];
  /** How many entries lie in the database: more than were read if its end was torn. */
  #stored = 0;
  /** With `#entries`, a copy of what the database should hold, to write it again if it is cleared. */
  #aside: ReadonlyMap<string, SavedSession> = new Map();
  #position: Pick<JournalChange, 'place' | 'taken'> | null = null;
  readonly #backup = new LocalStorageBackup();
  #hasAskedToPersist = false;
  #queue: Promise<unknown> = Promise.resolve();
  #hasFailed = false;
  #isStalled = false;
  #stopStallTimer: (() => void) | undefined;
  /** Counts how often the storage was opened. */
  #round = 0;
  #isClosed = true;

  constructor(tell: (news: StorageNotice) => void) {
    this.#tell = tell;
    this.#lock = new SessionLock(this.visit, () => {
      this.#stopWaiting();
      tell({ kind: 'elsewhere' });
    });
  }

  readonly expects = hasCanary;

  readonly open = async (): Promise<StoredSessions> => {
    this.#round += 1;
    this.#isClosed = false;
    const round = this.#round;
    try {
      await this.#reportingStall(this.#lock.take());
      return await this.#reportingStall(this.#read());
    } catch (error) {
      // A page that goes away has given up its own question.
      if (round === this.#round && !this.#isClosed) this.#tell({ kind: 'refused' });
      throw error;
    }
  };

  readonly write = (change: JournalChange): Promise<void> => this.#inOrder(() => this.#carryOut(change));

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

  async #reportingStall<T>(response: Promise<T>): Promise<T> {
    this.#stopStallTimer?.();
    this.#stopStallTimer = startStallTimer(() => {
      // The warning about a failed write says more.
      this.#isStalled = !this.#hasFailed && !this.#isClosed;
      if (this.#isStalled) this.#tell({ kind: 'stalled' });
    });
    try {
      return await response;
    } finally {
      this.#stopWaiting();
    }
  }

  #stopWaiting(): void {
    this.#stopStallTimer?.();
    if (this.#isStalled) this.#tell({ kind: 'resumed' });
    this.#isStalled = false;
  }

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
    const notes = await orphanedPendingWrites(this.visit);
    // A page that comes back still has the session in memory, and so does a pending write from its first step.
    const hasCopy = this.#position !== null || notes.some((note) => note.hasMet && note.behind === 0);
    if (news !== null && !(news.kind === 'lost' && hasCopy)) this.#tell(news);
    if (news?.kind === 'lost') setCanary(false);
    this.#aside = aside;
    this.#position = current === null ? null : { place: current.place, taken };
    this.#entries = whole;
    this.#stored = entries.length;
    if (current !== null && whole.length < current.steps.length)
      await this.write({ behind: 0, steps: current.steps, place: current.place, taken });
    return { current, aside, taken, notes };
  }

  #opened(): Promise<IDBPDatabase> {
    if (this.#isClosed) return Promise.reject(new Error('the page has let go of the storage'));
    this.#database ??= openDB(DATABASE, 2, {
      upgrade: (database, from) => {
        if (from < 1) database.createObjectStore(STORE);
        if (from < 2) database.createObjectStore(STEPS);
      },
      // Another page deletes or upgrades the database, and must not wait for this connection.
      blocking: (_from, _to, event) => {
        (event.target as IDBDatabase).close();
        this.#onDisconnected();
      },
      // The browser closes the connection when the user clears the site's data.
      terminated: () => this.#onDisconnected(),
    });
    return this.#database;
  }

  /** Writes the position again at once, which restores whatever is missing or reports the failure. */
  #onDisconnected(): void {
    this.#database = null;
    this.#inOrder(async () => {
      // After a failed write, only the saver has all the steps, and the warning is on screen.
      if (this.#position !== null && !this.#isClosed && !this.#hasFailed)
        await this.#carryOut({ ...this.#position, behind: this.#entries.length, steps: [] });
    }).catch(() => undefined);
  }

  #inOrder(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  async #carryOut(change: JournalChange): Promise<void> {
    if (change.behind > this.#entries.length) throw new Error('steps are missing before these');
    // The browser clears localStorage separately, and sends no event.
    if (this.#entries.length > 0 && !hasCanary()) this.#backup.restore();
    let wasCleared: boolean;
    try {
      wasCleared = await this.#reportingStall(this.#putWithRetries(change));
    } catch (error) {
      if (!this.#hasFailed && !this.#isClosed) {
        this.#hasFailed = true;
        this.#tell({ kind: 'stopped' });
      }
      throw error;
    }
    if (wasCleared) this.#backup.restore();
    this.#backup.update();
    if (wasCleared || this.#hasFailed) this.#tell({ kind: wasCleared ? 'rewritten' : 'resumed' });
    this.#hasFailed = false;
    this.#askToPersist(change);
  }

  /** Any failure may be a closed connection. While the browser clears the site's data, it aborts new ones too. */
  async #putWithRetries(change: JournalChange): Promise<boolean> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await this.#put(change);
      } catch (error) {
        void this.#database?.then((open) => open.close()).catch(() => undefined);
        this.#database = null;
        const isAborted = error instanceof DOMException && error.name === 'AbortError';
        if (attempt >= (isAborted ? RETRIES_MAX : 1)) throw error;
        await new Promise((resolve) => setTimeout(resolve, attempt * RETRY_DELAY_IN_MS));
      }
    }
  }

  /** Opening a link writes many steps at once, but they are not the user's work yet. */
  #askToPersist({ behind, steps }: JournalChange): void {
    const isDue = behind > 0 && steps.length > 0 && this.#entries.length >= PERSIST_FROM_ACTIONS;
    if (!isDue || this.#hasAskedToPersist) return;
    this.#hasAskedToPersist = true;
    void requestPersistentStorage();
  }

  /** Applies a change in one transaction. Returns true if the database had lost something, which is now back. */
  async #put({ behind, steps, place, taken, aside: asideChanges = [] }: JournalChange): Promise<boolean> {
    const entries = this.#entries.slice(0, behind);
    for (const step of steps) entries.push(checksummedEntry(step, entries.at(-1) ?? null));
    const aside = new Map(this.#aside);
    const transaction = (await this.#opened()).transaction([STORE, STEPS], 'readwrite');
    const log = transaction.objectStore(STEPS);
    const records = transaction.objectStore(STORE);
    const requests: Promise<unknown>[] = [transaction.done];
    const putEntries = (from: number, to: number) =>
      entries.slice(from, to).map((entry, i) => log.put(entry, from + i));
    // The check runs first, but the change does not wait for it: the page may be closing.
    const check = Promise.all([log.count(), records.getAllKeys()]).then(async ([count, keys]) => {
      const lostAside = [...aside].filter(
        ([name]) => this.#aside.has(name) && !keys.includes(inactiveSessionKey(name)),
      );
      const hasPosition = this.#position === null || keys.includes(CURRENT_SESSION_KEY);
      if (hasPosition && count >= this.#stored && lostAside.length === 0) return false;
      const restored = lostAside.map(([name, session]) => records.put(session, inactiveSessionKey(name)));
      await Promise.all([...putEntries(0, behind), ...restored]);
      return true;
    });
    requests.push(check);
    try {
      if (behind < this.#stored) requests.push(log.delete(IDBKeyRange.lowerBound(behind)));
      requests.push(...putEntries(behind, entries.length));
      for (const [name, session] of asideChanges) {
        if (session === null) aside.delete(name);
        else aside.set(name, session);
        const key = inactiveSessionKey(name);
        requests.push(session === null ? records.delete(key) : records.put(session, key));
      }
      requests.push(records.put(positionRecord(place, taken, entries.length), CURRENT_SESSION_KEY));
    } catch (error) {
      // A request that throws does not abort its transaction, and half a change must not be committed.
      void Promise.allSettled(requests);
      transaction.abort();
      throw error;
    }
    await Promise.all(requests);
    this.#entries = entries;
    this.#stored = entries.length;
    this.#aside = aside;
    this.#position = { place, taken };
    if (entries.length > 0 || aside.size > 0) setCanary(true);
    return check;
  }
}
