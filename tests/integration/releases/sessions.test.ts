/** A Playground session of commit 43624241, with files, an editor, a fault, two branches and an undone action. */
import { openDB } from 'idb';
import { expect, onTestFinished, test } from 'vitest';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import { compareRuns } from '../../../src/ui/session/open-moment.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { IndexedDbJournal } from '../../../src/ui/storage/indexed-db-journal.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { releasedData, type StorageItems, stubBrowser } from './released-data.ts';

const OLD = releasedData('session') as {
  readonly link: string;
  readonly code: string;
  readonly file: string;
  /** The two object stores of IndexedDB. */
  readonly database: { readonly session: Record<string, unknown>; readonly steps: readonly unknown[] };
  readonly localStorage: StorageItems;
  /** The tab was closed before the database had one more command. */
  readonly localStorageWithPendingWrite: StorageItems;
  /** What the terminal showed, by branch. */
  readonly transcripts: Record<string, readonly string[]>;
};

const END_US = 66_923_754;
const BOOKMARKS = ['商店已上线', 'Pending'];
const MOVES = { 'story kubectl': [40, -24] };

const transcriptOf = ({ trace }: Session, us = END_US) =>
  trace.logsOf('t1', us).map(({ stream, text }) => `${stream} ${text}`);

async function settled(session: Session): Promise<void> {
  await engineIdle(session);
  await expect.poll(() => session.state.engine, { timeout: 60_000 }).toBe('ready');
  await engineIdle(session);
}

async function openShared(moment: SharedMoment | null): Promise<Session> {
  if (moment === null) throw new Error('not a share link');
  const session = await openSession(memoryJournal(), moment);
  await compareRuns(session, moment);
  await settled(session);
  return session;
}

async function openSaved(stored: StorageItems): Promise<Session> {
  stubBrowser(stored);
  const database = await openDB('kube-orrery', 2, {
    upgrade: (created) => {
      created.createObjectStore('session');
      created.createObjectStore('steps');
    },
  });
  for (const [key, value] of Object.entries(OLD.database.session)) await database.put('session', value, key);
  for (const [i, entry] of OLD.database.steps.entries()) await database.put('steps', entry, i);
  database.close();
  const session = await openSession(new IndexedDbJournal((notice) => expect.unreachable(notice.kind)));
  onTestFinished(() => session.leave());
  await settled(session);
  return session;
}

test.each([
  ['a link', () => decodeMomentHash(OLD.link)],
  ['a moment file', () => decodeMomentFile(OLD.file)],
])('%s opens with its results, bookmarks and view', async (_form, decode) => {
  const session = await openShared(await decode());
  const { state } = session;
  expect(transcriptOf(session)).toEqual(OLD.transcripts['branch-2']);
  expect(state).toMatchObject({ playheadUs: END_US, locale: 'zh-CN', arrangement: { moves: MOVES } });
  expect(state.branches.map(({ name, journal }) => [name, journal.length])).toEqual([['调度器故障', 14]]);
  expect(state.bookmarks.map(({ name }) => name)).toEqual(BOOKMARKS);
});

test('a share code opens with its results', async () => {
  expect(transcriptOf(await openShared(decodeShareCode(OLD.code)))).toEqual(OLD.transcripts['branch-2']);
});

test('saved work opens with both branches, and with the session of another world', async () => {
  const session = await openSaved(OLD.localStorage);
  const { state } = session;
  expect(transcriptOf(session)).toEqual(OLD.transcripts['branch-2']);
  expect(state).toMatchObject({ playheadUs: END_US, branch: 'branch-2', arrangement: { moves: MOVES } });
  expect(state.branches.map(({ name, journal }) => [name, journal.length])).toEqual([
    ['main', 10],
    ['调度器故障', 14],
  ]);
  expect(state.bookmarks.map(({ name }) => name)).toEqual(BOOKMARKS);

  session.switchBranch('main');
  await expect.poll(() => transcriptOf(session)).toEqual(OLD.transcripts['main']);

  await session.changeWorld('nodes-1');
  await settled(session);
  expect(session.state.branches[0]?.journal).toMatchObject([
    { action: { line: 'kubectl create namespace homework' } },
  ]);
});

test('a pending write is added to the saved work', async () => {
  const { state } = await openSaved(OLD.localStorageWithPendingWrite);
  expect(state.branches.map(({ journal }) => journal.length)).toEqual([10, 15]);
  expect(state.branches[1]?.journal.at(-1)?.action).toMatchObject({
    line: 'kubectl create namespace unconfirmed',
  });
});
