/** A value in the record store that several tabs may change: each follows the others, and no change is dropped. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { NO_RECORD, records, type Revision, type StoredRecord } from '../../storage/record-store.ts';
import { readLegacyValue, removeLegacyValue } from './legacy-storage.ts';

interface Format<T> {
  readonly key: string;
  /** Turns anything that is stored, or null, into a valid value. */
  readonly read: (stored: unknown) => T;
  /** Combines what an earlier release left in localStorage with the value, which is null if there is none yet. */
  readonly migrate?: (legacy: unknown, current: T | null) => T;
}

/** Must be idempotent: after a conflict, it is applied again to the other tab's value. */
type Change<T> = (value: T) => T;

export interface SavedValue<T> {
  readonly get: () => T;
  readonly change: (change: Change<T>) => void;
  readonly load: () => Promise<void>;
  readonly use: () => T;
  /** Starts loading. Until it returns true, the value is the empty one. */
  readonly useIsLoaded: () => boolean;
}

export function savedValue<T>({ key, read, migrate }: Format<T>): SavedValue<T> {
  const store = createStore(() => ({ value: read(null), isLoaded: false }));
  let base: Revision | null = null;
  let unsaved: readonly Change<T>[] = [];
  let loading: Promise<void> | undefined;
  let isMigrating = false;

  const save = async () => {
    const included = unsaved;
    const { status, record } = await records.save(key, store.getState().value, base);
    if (status === 'conflict') return continueFrom(record);
    if (status !== 'saved') return;
    unsaved = unsaved.filter((change) => !included.includes(change));
    if (isMigrating) removeLegacyValue(key);
    isMigrating = false;
  };
  const continueFrom = ({ value, revision }: StoredRecord) => {
    base = revision;
    store.setState({ value: unsaved.reduce((sum, change) => change(sum), read(value)), isLoaded: true });
    if (unsaved.length > 0) void save();
  };
  const readFirst = async () => {
    records.subscribe((written) => {
      if (written === key) void records.read(key).then(continueFrom);
    });
    const reading = records.read(key);
    if ((await records.unlessStalled(reading)) === undefined) {
      continueFrom(records.readPending(key).get(key) ?? NO_RECORD);
      void reading.then(migrateFrom);
    } else migrateFrom(await reading);
  };
  const migrateFrom = (record: StoredRecord) => {
    const legacy = readLegacyValue(key);
    if (migrate && legacy !== null) {
      isMigrating = true;
      unsaved = [(value) => migrate(legacy, base === null ? null : value), ...unsaved];
    }
    continueFrom(record);
  };
  const load = () => (loading ??= readFirst());

  return {
    load,
    get: () => store.getState().value,
    change: (change) => {
      unsaved = [...unsaved, (value) => change(value)];
      store.setState(({ value }) => ({ value: change(value) }));
      void (store.getState().isLoaded ? save() : load());
    },
    use: function useValue() {
      return useStore(store, ({ value }) => value);
    },
    useIsLoaded: function useIsLoaded() {
      useEffect(() => void load(), []);
      return useStore(store, ({ isLoaded }) => isLoaded);
    },
  };
}
