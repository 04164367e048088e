const PREFIX = 'kube-orrery.';
/** Pending writes are not worth restoring: the journal writes their steps itself. */
const PENDING_WRITES = 'kube-orrery.note.';

/** A copy in memory of what the page keeps in localStorage: preferences, playlists, lessons and progress. */
export class LocalStorageBackup {
  #items: readonly (readonly [key: string, value: string])[] = [];

  update(): void {
    try {
      this.#items = Object.keys(localStorage)
        .filter((key) => key.startsWith(PREFIX) && !key.startsWith(PENDING_WRITES))
        .map((key) => [key, localStorage.getItem(key) ?? '']);
    } catch {
      // localStorage is blocked, so there is nothing to lose.
    }
  }

  /** Writes back the items that are missing. */
  restore(): void {
    try {
      for (const [key, value] of this.#items)
        if (localStorage.getItem(key) === null) localStorage.setItem(key, value);
    } catch {
      // The session is in IndexedDB, and is saved regardless.
    }
  }
}
