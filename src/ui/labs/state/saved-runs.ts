/** Keeps the most recent runs in localStorage, one entry each, so that tabs do not overwrite each other. */
import type { Attempt } from '../../../labs/attempt.ts';
import type { LabRun } from './run.ts';
import type { LabTask } from './store.ts';

const PREFIX = 'kube-orrery.lab-run.';
const RUNS_MAX = 20;

export interface SavedTask extends Pick<LabTask, 'grade' | 'passingSinceUs'> {
  readonly attempt: Omit<Attempt, 'source'>;
}

export interface SavedRun {
  readonly key: string;
  readonly run: LabRun;
  readonly tasks: readonly SavedTask[];
  readonly current: number;
  readonly deadlineInMs: number | null;
  readonly savedAtInMs: number;
}

/** Undefined if there is none, or it cannot be read. */
export function readSavedRun(key: string): SavedRun | undefined {
  try {
    const saved = JSON.parse(localStorage.getItem(PREFIX + key) ?? '') as SavedRun;
    const isWhole =
      saved.tasks.length === saved.run.labs.length &&
      saved.tasks[saved.current] !== undefined &&
      saved.tasks.every(({ attempt }) => Array.isArray(attempt.actions) && Number.isFinite(attempt.endUs));
    return isWhole ? saved : undefined;
  } catch {
    return undefined;
  }
}

/** The most recent first. */
export function savedRuns(): readonly SavedRun[] {
  try {
    return Object.keys(localStorage)
      .filter((name) => name.startsWith(PREFIX))
      .flatMap((name) => readSavedRun(name.slice(PREFIX.length)) ?? [])
      .sort((a, b) => b.savedAtInMs - a.savedAtInMs);
  } catch {
    return [];
  }
}

/** Returns false if storage is blocked or full. */
export function writeSavedRun(saved: SavedRun): boolean {
  try {
    const isNew = localStorage.getItem(PREFIX + saved.key) === null;
    if (isNew) makeRoom();
    localStorage.setItem(PREFIX + saved.key, JSON.stringify(saved));
    return true;
  } catch {
    return false;
  }
}

/** Assignments go last: they may not have been handed in yet. */
function makeRoom(): void {
  const isAssignment = ({ run }: SavedRun) => Number(run.handIn !== undefined);
  const byValue = savedRuns().toSorted((a, b) => isAssignment(b) - isAssignment(a));
  for (const { key } of byValue.slice(RUNS_MAX - 1)) localStorage.removeItem(PREFIX + key);
}
