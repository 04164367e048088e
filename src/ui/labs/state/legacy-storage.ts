/** Earlier releases kept Labs in localStorage, under the record's key with this prefix. */
const PREFIX = 'kube-orrery.';

/** Null if there is none, or it is not JSON. */
export function readLegacyValue(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(PREFIX + key) ?? 'null');
  } catch {
    return null;
  }
}

export function legacyKeys(prefix: string): readonly string[] {
  try {
    const names = Object.keys(localStorage).filter((name) => name.startsWith(PREFIX + prefix));
    return names.map((name) => name.slice(PREFIX.length));
  } catch {
    return [];
  }
}

/** Call it only after IndexedDB has confirmed the new copy. */
export function removeLegacyValue(key: string): void {
  if (readLegacyValue(key) !== null) localStorage.removeItem(PREFIX + key);
}
