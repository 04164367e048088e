/** What earlier releases wrote, and a browser that still holds it. Never regenerate the files. */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { onTestFinished, vi } from 'vitest';
import { emptyLocalStorage } from '../../../src/ui/storage/testing/local-storage.ts';

export type StorageItems = Readonly<Record<string, string>>;

export type Release = '43624241' | '02c540e0' | 'b75ab29a' | 'f1f124c66' | '4c68ec8f2';

export const releasedPath = (commit: Release, name: string): string =>
  join(import.meta.dirname, `../../../src/host/testing/sessions/release-${commit}`, name);

export const releasedData = (commit: Release, name: string): unknown =>
  JSON.parse(readFileSync(releasedPath(commit, `${name}.json`), 'utf8'));

/** Gives the current test an empty IndexedDB, and a localStorage with these items. */
export function stubBrowser(stored: StorageItems): void {
  vi.stubGlobal('localStorage', Object.assign(emptyLocalStorage(), stored));
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('navigator', {});
  onTestFinished(() => void vi.unstubAllGlobals());
}

/** Creates a database with these object stores. The keys of an array are its indexes. */
export async function fillDatabase(
  name: string,
  version: number,
  stores: Readonly<Record<string, object>>,
): Promise<void> {
  const database = await openDB(name, version, {
    upgrade: (created) => Object.keys(stores).forEach((store) => created.createObjectStore(store)),
  });
  for (const [store, values] of Object.entries(stores))
    for (const [key, value] of Object.entries(values))
      await database.put(store, value, Array.isArray(values) ? Number(key) : key);
  database.close();
}
