/** What commit 43624241 wrote, and a browser that still holds it. Never regenerate the files. */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { IDBFactory } from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';

export type StorageItems = Readonly<Record<string, string>>;

export function releasedData(name: 'session' | 'labs' | 'playlist'): unknown {
  const url = new URL(`../../../src/host/testing/sessions/release-43624241/${name}.json`, import.meta.url);
  return JSON.parse(readFileSync(url, 'utf8'));
}

/** Gives the current test an empty IndexedDB, and a localStorage with these items. */
export function stubBrowser(stored: StorageItems): void {
  // Like the real one, its items are its enumerable properties.
  const items = Object.create({
    getItem: (key: string): string | null => items[key] ?? null,
    setItem: (key: string, value: string): boolean => Reflect.set(items, key, value),
    removeItem: (key: string): boolean => Reflect.deleteProperty(items, key),
  }) as Record<string, string>;
  vi.stubGlobal('localStorage', Object.assign(items, stored));
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('navigator', {});
  onTestFinished(() => void vi.unstubAllGlobals());
}
