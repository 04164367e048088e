/** Makes this tab the only one that saves a run, and saves every change until another tab takes over. */
import { PERSIST_FROM_ACTIONS, requestPersistentStorage } from '../../storage/persistent-storage.ts';
import { NO_RECORD, records, type StoredRecord } from '../../storage/record-store.ts';
import { removeLegacyValue } from './legacy-storage.ts';
import { lockRun } from './run-lock.ts';
import { actionCountOf, recordKeyOf, type SavedRun, savedRunIn, savedRunOf } from './saved-runs.ts';
import { type LabsState, labsStore, NO_RUN } from './store.ts';

/** For the time spent, the simulated time and the text in vi, which change all the time. */
const SAVE_TIME_EVERY_IN_MS = 3_000;

export interface RunOwner {
  readonly key: string;
  /** What was saved before this tab got the run. */
  readonly saved: SavedRun | undefined;
  /** Set if storage was stalled. It resolves with the stored run, unless `saved` is that run. */
  readonly late: Promise<SavedRun | undefined> | undefined;
  /** Call it once the store shows the run. */
  readonly startSaving: () => void;
  /** Saves a last time, and lets other tabs have the run. Call it before the store shows something else. */
  readonly release: () => void;
}

const workIn = ({ tasks, current, deadlineInMs }: LabsState): readonly unknown[] => [
  current,
  deadlineInMs,
  ...tasks.flatMap(({ attempt, grade, isFlagged }) => [
    attempt.actions,
    attempt.hints,
    attempt.isSubmitted,
    grade,
    isFlagged,
  ]),
];

/** Returns a function that saves a last time if asked to, and stops. */
function keepSaving(key: string, { revision }: StoredRecord, onConflict: () => void) {
  const recordKey = recordKeyOf(key);
  let savedTasks: LabsState['tasks'] | undefined;
  let hasAskedToPersist = false;
  const save = async () => {
    const state = labsStore.getState();
    savedTasks = state.tasks;
    const { status } = await records.save(recordKey, savedRunOf(key, state), revision);
    if (status === 'conflict') onConflict();
    if (status === 'saved') removeLegacyValue(recordKey);
  };
  const saveTime = () => void (labsStore.getState().tasks === savedTasks || save());
  const unsubscribe = labsStore.subscribe((state, before) => {
    const work = workIn(before);
    if (workIn(state).some((value, i) => value !== work[i])) void save();
    if (hasAskedToPersist || actionCountOf(state) < PERSIST_FROM_ACTIONS) return;
    hasAskedToPersist = true;
    void requestPersistentStorage();
  });
  // The message may be a late one from the former owner. Only a conflict proves a take-over.
  const stopListening = records.subscribe((written) => void (written === recordKey && save()));
  const timer = setInterval(saveTime, SAVE_TIME_EVERY_IN_MS);
  const listeners = new AbortController();
  // A tablet may discard a hidden tab without `pagehide`.
  for (const type of ['pagehide', 'visibilitychange'])
    addEventListener(type, saveTime, { signal: listeners.signal });
  void save();
  return (savesTime: boolean) => {
    if (savesTime) saveTime();
    unsubscribe();
    stopListening();
    clearInterval(timer);
    listeners.abort();
  };
}

/** Null if the run is open in another tab, unless `takesOver` is set. */
export async function ownRun(key: string, takesOver: boolean): Promise<RunOwner | null> {
  let stopSaving: ((savesTime: boolean) => void) | undefined;
  const stop = (savesTime: boolean) => {
    stopSaving?.(savesTime);
    stopSaving = undefined;
    unlock?.();
  };
  const onTakenOver = () => {
    if (stopSaving === undefined) return;
    stop(false);
    labsStore.setState(({ run }) => ({ ...NO_RUN, run, page: 'taken-over' }));
  };
  const unlock = await lockRun(key, takesOver, onTakenOver);
  if (unlock === null) return null;
  // A new revision in the transaction that reads the run: from here on, the former owner's writes conflict.
  const recordKey = recordKeyOf(key);
  let found = NO_RECORD;
  const claiming = records.update(recordKey, (current) => (found = current).value);
  const claim = await records.unlessStalled(claiming);
  if (claim === undefined) found = records.readPending(recordKey).get(recordKey) ?? NO_RECORD;
  const record = claim?.status === 'saved' ? claim.record : found;
  const saved = savedRunIn(recordKey, record);
  const readLate = () => {
    const stored = savedRunIn(recordKey, found);
    return stored?.savedAtInMs === saved?.savedAtInMs ? undefined : stored;
  };
  return {
    key,
    saved,
    late: claim === undefined ? claiming.then(readLate) : undefined,
    startSaving: () => {
      stopSaving = keepSaving(key, record, onTakenOver);
    },
    release: () => stop(true),
  };
}
