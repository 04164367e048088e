/** The stored form of a run: one record each. `run-owner.ts` writes them. */
import { useEffect, useState } from 'react';
import { type Attempt, attemptFrom } from '../../../labs/attempt.ts';
import { RELEASE } from '../../../protocol/release.ts';
import { LoadError } from '../../session/places/loader.ts';
import { records, type StoredRecord } from '../../storage/record-store.ts';
import { legacyKeys, readLegacyValue } from './legacy-storage.ts';
import type { LabRun } from './run.ts';
import type { LabsState, LabTask, TaskBranch } from './store.ts';

export const RUN_KEY_PREFIX = 'lab-run.';

export interface SavedTask
  extends Pick<LabTask, 'grade' | 'passingSinceUs' | 'isFlagged' | 'branches' | 'unwritten'> {
  readonly attempt: Omit<Attempt, 'source'>;
}

export interface SavedWork {
  readonly run: LabRun;
  readonly tasks: readonly SavedTask[];
  readonly current: number;
  readonly deadlineInMs: number | null;
}

export interface SavedRun extends SavedWork {
  readonly key: string;
  readonly savedAtInMs: number;
  /** Absent before 0.5.0. */
  readonly release?: string;
}

export const actionCountOf = ({ tasks }: Pick<SavedWork, 'tasks'>): number =>
  tasks.reduce((sum, { attempt }) => sum + attempt.actions.length, 0);

/** Runs were stored without their release up to 0.4.0. */
export function savedWorkFrom<T extends SavedWork>(release: string | undefined, work: T): T {
  const from = release ?? '0.4.0';
  const branchFrom = ({ actions, ...branch }: TaskBranch) =>
    actions ? attemptFrom(from, { ...branch, actions }) : branch;
  const tasks = work.tasks.map((task) => ({
    ...task,
    attempt: attemptFrom(from, task.attempt),
    ...(task.branches && { branches: task.branches.map(branchFrom) }),
  }));
  return { ...work, tasks };
}

export const recordKeyOf = (key: string): string => RUN_KEY_PREFIX + key;

export function savedRunOf(key: string, { run, tasks, current, deadlineInMs }: LabsState): SavedRun {
  if (run === null) throw new Error('no run is open');
  // The run already holds the lab's source.
  const saved = tasks.map(
    ({
      attempt: { source: _source, ...attempt },
      grade,
      passingSinceUs,
      isFlagged,
      branches,
      unwritten = [],
    }) => ({
      attempt,
      grade,
      passingSinceUs,
      ...(isFlagged && { isFlagged }),
      ...(branches && { branches }),
      ...(unwritten.length > 0 && { unwritten }),
    }),
  );
  return { key, run, tasks: saved, current, deadlineInMs, savedAtInMs: Date.now(), release: RELEASE };
}

/** Undefined if there is none, or it cannot be read. An earlier release's copy counts until there is a record. */
export function savedRunIn(recordKey: string, record: StoredRecord | undefined): SavedRun | undefined {
  const saved = (record?.value ?? readLegacyValue(recordKey)) as SavedRun;
  try {
    const isWhole =
      saved.tasks.length === saved.run.labs.length &&
      saved.tasks[saved.current] !== undefined &&
      saved.tasks.every(({ attempt }) => Array.isArray(attempt.actions) && Number.isFinite(attempt.endUs));
    return isWhole ? savedWorkFrom(saved.release, saved) : undefined;
  } catch {
    return undefined;
  }
}

/** Throws LoadError if only a stalled database could have the run. */
export async function readSavedRun(key: string): Promise<SavedRun | undefined> {
  const recordKey = recordKeyOf(key);
  const record = await records.unlessStalled(records.read(recordKey));
  const saved = savedRunIn(recordKey, record ?? records.readPending(recordKey).get(recordKey));
  if (record === undefined && saved === undefined) throw new LoadError({ code: 'lab.storage.unread' });
  return saved;
}

/** The most recent first. */
function runsIn(stored: ReadonlyMap<string, StoredRecord>): readonly SavedRun[] {
  return [...new Set([...stored.keys(), ...legacyKeys(RUN_KEY_PREFIX)])]
    .flatMap((recordKey) => savedRunIn(recordKey, stored.get(recordKey)) ?? [])
    .sort((a, b) => b.savedAtInMs - a.savedAtInMs);
}

export const savedRuns = async (): Promise<readonly SavedRun[]> =>
  runsIn(await records.readAll(RUN_KEY_PREFIX));

/** Undefined until they are read, or storage counts as stalled. Follows other tabs. */
export function useSavedRuns(): readonly SavedRun[] | undefined {
  const [runs, setRuns] = useState<readonly SavedRun[]>();
  useEffect(() => {
    const read = () => savedRuns().then(setRuns);
    void records
      .unlessStalled(read())
      .then(() => setRuns((known) => known ?? runsIn(records.readPending(RUN_KEY_PREFIX))));
    return records.subscribe((key) => key.startsWith(RUN_KEY_PREFIX) && void read());
  }, []);
  return runs;
}

export const isUnfinished = ({ tasks }: SavedRun): boolean =>
  tasks.some(({ attempt }) => !attempt.isSubmitted);
