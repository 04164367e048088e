import { expect, test } from 'vitest';
import type { PendingWrite, SavedSession, StoredSessions } from './journal.ts';
import { checksummedEntry } from './step-log.ts';
import { parseDatabaseContents, positionRecord } from './storage-format.ts';
import { mergeWithStorage } from './storage-merge.ts';

const OLD = '0.2.0+98018d6b';
const NEWER = '0.2.0+9ec666e7';
const LEGACY = 'kubeadm+legacy';
const STEP = { kind: 'begin', atUs: 1 } as const;

const sessionOf = (release: string, preset = 'kubeadm', length = 1): SavedSession => ({
  steps: Array.from({ length }, () => STEP),
  place: { seed: 1, preset, playheadUs: 1, playedTo: {}, bookmarks: [], made: { release, run: '' } },
});

const writeOf = (session: SavedSession, behind: number): PendingWrite => ({
  ...session,
  behind,
  visit: 'a',
  hasMet: true,
  aside: [],
  taken: [],
});

/** The preset and the step count of each session, the current one first. */
function open(stored: Partial<StoredSessions>): readonly string[] {
  const { current, aside } = mergeWithStorage(
    { current: null, aside: new Map(), taken: [], notes: [], ...stored },
    { saved: sessionOf('0.3.0', 'standard', 0), known: 0, hasMet: false, aside: new Map(), momentName: '' },
    () => true,
  );
  return [current, ...aside.values()].map(({ steps, place }) => `${place.preset}: ${steps.length}`);
}

test.each([
  ['0.1.0', 'kubeadm', 1, LEGACY],
  [OLD, 'kubeadm-2+dns', 1, 'kubeadm-2+dns+legacy'],
  [OLD, LEGACY, 1, LEGACY],
  [OLD, 'kubeadm', 0, 'kubeadm'],
  [OLD, 'ha', 1, 'ha'],
  [NEWER, 'kubeadm', 1, 'kubeadm'],
])('a session of %s on %s with %i steps opens on %s', (release, preset, length, expected) => {
  expect(open({ current: sessionOf(release, preset, length) })).toEqual([`${expected}: ${length}`]);
});

test.each([
  [OLD, 'kubeadm', 1, [`${LEGACY}: 2`]],
  [NEWER, 'kubeadm', 1, [`${LEGACY}: 2`]],
  ['0.3.0', LEGACY, 1, [`${LEGACY}: 2`]],
  ['0.3.0', 'kubeadm', 0, [`${LEGACY}: 1`, 'kubeadm: 1']],
])('a pending write of %s on %s after %i steps is kept', (release, preset, behind, expected) => {
  expect(open({ current: sessionOf(OLD), notes: [writeOf(sessionOf(release, preset), behind)] })).toEqual(
    expected,
  );
});

test('a session that exists only as a pending write is migrated', () => {
  expect(open({ notes: [writeOf(sessionOf(OLD), 0)] })).toEqual([`${LEGACY}: 1`]);
});

test('a session that was migrated earlier is not replaced', () => {
  const aside = new Map([[`${LEGACY} 1`, sessionOf('0.3.0', LEGACY, 2)]]);
  expect(open({ current: sessionOf(OLD), aside })).toEqual(['kubeadm: 1', `${LEGACY}: 2`]);
});

test('a session whose last steps are damaged is migrated', () => {
  const records = new Map([['current', positionRecord(sessionOf(OLD).place, [], 2)]]);
  const { current } = parseDatabaseContents({ records, entries: [checksummedEntry(STEP, null)] }, true);
  expect(open({ current })).toEqual([`${LEGACY}: 1`]);
});
