import { expect, test } from 'vitest';
import { parseDatabaseContents } from './storage-format.ts';

/** What the release at commit 17f9e6c left in its database, format 2: one record and one entry a step, each with its check. */
const RECORD = {
  version: 2,
  seed: 1,
  preset: 'standard',
  playheadUs: 14_000_000,
  playedTo: { main: 15_000_000, 'branch-2': 14_250_000 },
  bookmarks: [{ branch: 'main', atUs: 12_500_000, name: 'before the cut' }],
};
const ENTRIES = [
  {
    step: {
      kind: 'act',
      atUs: 12_345_678,
      playedToUs: 12_345_678,
      action: { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' },
    },
    check: '80968ac83b889f1a',
  },
  {
    step: {
      kind: 'act',
      atUs: 13_000_000,
      playedToUs: 15_000_000,
      action: { kind: 'fault', fault: { kind: 'isolate', part: 'etcd-2' } },
    },
    check: 'ac83d76d7ab88003',
  },
  { step: { kind: 'rename-branch', branch: 'branch-2', name: 'cut off' }, check: '55cf24d2324c37cf' },
  { step: { kind: 'undo' }, check: 'af96bcb64588092f' },
  { step: { kind: 'redo' }, check: '3262c1fcb253eb5e' },
];
const STEPS = ENTRIES.map(({ step }) => step);

/** And format 1: the whole session in one record. */
const OLD_RECORD = {
  record: {
    version: 1,
    seed: 7,
    preset: 'nodes-10',
    journal: [
      { atUs: 12_000_000, action: { kind: 'kubectl', session: 't1', line: 'kubectl get pods' } },
      { atUs: 13_000_000, action: { kind: 'heal-all' } },
    ],
  },
  playheadUs: 16_000_000,
  playedToUs: 19_000_000,
};

const current = (record: unknown) => new Map([['current', record]]);

test('a session of format 2 opens whole', () => {
  const { version: _version, ...place } = RECORD;
  expect(parseDatabaseContents({ records: current(RECORD), entries: ENTRIES }, true)).toMatchObject({
    current: { steps: STEPS, place },
    whole: ENTRIES,
    news: null,
  });
});

test('a session of format 1 opens as acts on the first branch', () => {
  const { current: found, whole } = parseDatabaseContents(
    { records: current(OLD_RECORD), entries: ENTRIES },
    true,
  );
  expect(found).toEqual({
    steps: OLD_RECORD.record.journal.map(({ atUs, action }) => ({
      kind: 'act',
      atUs,
      playedToUs: atUs,
      action,
    })),
    place: {
      seed: 7,
      preset: 'nodes-10',
      playheadUs: 16_000_000,
      playedTo: { main: 19_000_000 },
      bookmarks: [],
    },
  });
  expect(whole).toEqual([]);
});

test('of a torn session all is there that stands before the tear', () => {
  const torn = [...ENTRIES.slice(0, 2), { step: { kind: 'undo' } }, ...ENTRIES.slice(3)];
  const { current: found, news } = parseDatabaseContents({ records: current(RECORD), entries: torn }, true);
  expect(found?.steps).toEqual(STEPS.slice(0, 2));
  expect(news).toEqual({ kind: 'torn', restored: 2, total: ENTRIES.length });
});

test('an empty database is a loss only if something was kept', () => {
  const empty = { records: new Map(), entries: [] };
  expect(parseDatabaseContents(empty, true).news).toEqual({ kind: 'lost' });
  expect(parseDatabaseContents(empty, false).news).toBeNull();
});

test('what is no session is passed over', () => {
  const records = new Map<string, unknown>([
    ['current', { record: { version: 1 } }],
    ['aside nodes-50 1', 'x'],
    ['aside nodes-10 1', { steps: STEPS, place: RECORD }],
  ]);
  const { current: found, aside } = parseDatabaseContents({ records, entries: [] }, true);
  expect(found).toBeNull();
  expect([...aside.keys()]).toEqual(['nodes-10 1']);
});
