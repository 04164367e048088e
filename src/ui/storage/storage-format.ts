/** The format of saved sessions in IndexedDB, including that of earlier releases. */
import { type SessionRecord, type SessionStep, stepsOf } from '../../protocol/action.ts';
import { markEarlierRelease } from '../../protocol/earlier-release.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { SessionPosition, SavedSession, StorageNotice } from './journal.ts';
import { type StepLogEntry, intactEntries } from './step-log.ts';
import { replayPresetOf } from './worlds.ts';

/** What the database holds: by key, and the entries of the current session's steps in their order. */
export interface DatabaseContents {
  readonly records: ReadonlyMap<string, unknown>;
  readonly entries: readonly unknown[];
}

/** What was made of it. */
export interface ParsedContents {
  readonly current: SavedSession | null;
  readonly aside: ReadonlyMap<string, SavedSession>;
  readonly taken: readonly string[];
  /** The entries that may stay as they are. */
  readonly whole: readonly StepLogEntry[];
  readonly news: StorageNotice | null;
}

export const CURRENT_SESSION_KEY = 'current';
const ASIDE = 'aside ';

export const inactiveSessionKey = (name: string): string => `${ASIDE}${name}`;

/** Reads what any release has written. `wasKept` says that there should be something. */
export function parseDatabaseContents(
  { records, entries }: DatabaseContents,
  wasKept: boolean,
): ParsedContents {
  const found = records.get(CURRENT_SESSION_KEY);
  const aside = new Map<string, SavedSession>();
  for (const [key, value] of records)
    if (key.startsWith(ASIDE) && isSession(value)) aside.set(key.slice(ASIDE.length), value);
  const old = fromVersion1(found);
  if (old !== null) return { current: old, aside, taken: [], whole: [], news: null };
  if (!isSessionPosition(found))
    return { current: null, aside, taken: [], whole: [], news: wasKept ? { kind: 'lost' } : null };
  const { version: _version, taken = [], stepCount = 0, ...position } = found;
  const whole = intactEntries(entries);
  const steps = whole.map((entry) => entry.step);
  const total = Math.max(entries.length, stepCount);
  if (whole.length === total) return { current: { steps, place: position }, aside, taken, whole, news: null };
  // The fingerprint is that of all the steps. The release goes with it, so the migrations have to run now.
  const { made, ...rest } = position;
  const place = { ...rest, preset: replayPresetOf(rest.preset, made) };
  const news = { kind: 'torn', restored: whole.length, total } as const;
  const marked = markEarlierRelease(steps, made?.release, RELEASE);
  return { current: { steps: marked, place }, aside, taken, whole, news };
}

/** `stepCount` reveals steps that are missing at the end, which the checksums cannot. */
export function positionRecord(
  place: SessionPosition,
  taken: readonly string[],
  stepCount: number,
): PlaceRecord {
  return { version: 2, ...place, taken, stepCount };
}

type PlaceRecord = SessionPosition & {
  readonly version: 2;
  readonly taken?: readonly string[];
  readonly stepCount?: number;
};

/** What version 1 wrote: the one current branch, in one piece. */
function fromVersion1(value: unknown): SavedSession | null {
  if (typeof value !== 'object' || value === null || !('record' in value)) return null;
  const { record, playheadUs, playedToUs } = value as {
    readonly record: SessionRecord;
    readonly playheadUs?: number;
    readonly playedToUs?: number;
  };
  if (record?.version !== 1 || !Array.isArray(record.journal)) return null;
  const { seed, preset } = record;
  const us = playheadUs ?? 0;
  const place = { seed, preset, playheadUs: us, playedTo: { main: playedToUs ?? us }, bookmarks: [] };
  return { steps: stepsOf(record), place };
}

function isSessionPosition(value: unknown): value is PlaceRecord {
  return typeof value === 'object' && value !== null && 'version' in value && value.version === 2;
}

function isSession(
  value: unknown,
): value is { readonly steps: readonly SessionStep[]; readonly place: SessionPosition } {
  return typeof value === 'object' && value !== null && 'steps' in value && 'place' in value;
}
