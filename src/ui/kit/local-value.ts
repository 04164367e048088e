/** A JSON value in localStorage that components can subscribe to. It follows the writes of other tabs. */
import { useSyncExternalStore } from 'react';

export interface LocalValue<T> {
  readonly get: () => T;
  readonly set: (value: T) => void;
  readonly use: () => T;
  /** Whether the latest write failed. */
  readonly useIsUnsaved: () => boolean;
}

function storedAt(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** `read` must turn anything that is stored, or null, into a valid value. */
export function localValue<T>(key: string, read: (stored: unknown) => T): LocalValue<T> {
  let cached: T | undefined;
  let isUnsaved = false;
  const listeners = new Set<() => void>();
  const replace = (value: T | undefined) => {
    cached = value;
    for (const listen of listeners) listen();
  };
  const get = () => (cached ??= read(storedAt(key)));
  const subscribe = (listen: () => void) => {
    listeners.add(listen);
    return () => listeners.delete(listen);
  };
  if (typeof window !== 'undefined')
    window.addEventListener('storage', (event) => {
      if (event.key === key || event.key === null) replace(undefined);
    });
  return {
    get,
    set: (value) => {
      try {
        localStorage.setItem(key, JSON.stringify(value));
        isUnsaved = false;
      } catch {
        // Storage is blocked or full, so the value lasts only until the page closes.
        isUnsaved = true;
      }
      replace(value);
    },
    use: function useLocalValue() {
      return useSyncExternalStore(subscribe, get, get);
    },
    useIsUnsaved: function useIsUnsaved() {
      return useSyncExternalStore(
        subscribe,
        () => isUnsaved,
        () => false,
      );
    },
  };
}
