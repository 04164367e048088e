/**
 * Snapshots in IndexedDB. They have a database of their own, so that earlier releases can still open that of
 * the saved sessions, and do not read megabytes that they cannot use.
 */
import { type IDBPDatabase, openDB } from 'idb';
import type { Snapshot, SnapshotStore } from './snapshot-cache.ts';

const DATABASE = 'kube-orrery-snapshots';
const STORE = 'snapshots';
const BY_TIME = 'savedAtMs';
const SESSIONS_MAX = 4;
/** A start waits no longer than this for a database that stalls. */
const READ_MAX_IN_MS = 5_000;

/** Opens the database for each use, so that it survives the user's clearing the site's data. */
async function withDatabase<T>(use: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const database = await openDB(DATABASE, 1, {
    upgrade: (created) => void created.createObjectStore(STORE).createIndex(BY_TIME, BY_TIME),
  });
  try {
    return await use(database);
  } finally {
    database.close();
  }
}

export const indexedDbSnapshots: SnapshotStore = {
  read: (session) =>
    Promise.race([
      withDatabase((database) => database.get(STORE, session) as Promise<Snapshot | undefined>),
      new Promise<undefined>((resolve) => setTimeout(resolve, READ_MAX_IN_MS)),
    ]),
  write: (session, snapshot) =>
    withDatabase(async (database) => {
      await database.put(STORE, { ...snapshot, [BY_TIME]: Date.now() }, session);
      const oldestFirst = await database.getAllKeysFromIndex(STORE, BY_TIME);
      await Promise.all(oldestFirst.slice(0, -SESSIONS_MAX).map((key) => database.delete(STORE, key)));
    }),
};
