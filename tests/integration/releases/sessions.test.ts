/** A Playground session of commit 43624241, with files, an editor, a fault, two branches and an undone action. */
import { expect, test } from 'vitest';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import { type Database, openSaved, openShared, settled, transcriptOf } from './open-session.ts';
import { releasedData, type StorageItems } from './released-data.ts';

recordCoarseViewStates();

const OLD = releasedData('43624241', 'session') as {
  readonly link: string;
  readonly code: string;
  readonly file: string;
  readonly database: Database;
  readonly localStorage: StorageItems;
  /** The tab was closed before the database had one more command. */
  readonly localStorageWithPendingWrite: StorageItems;
  /** What the terminal showed, by branch. */
  readonly transcripts: Record<string, readonly string[]>;
};

const END_US = 66_923_754;
const BOOKMARKS = ['商店已上线', 'Pending'];
const MOVES = { 'story kubectl': [40, -24] };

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
  const session = await openSaved(OLD.database, OLD.localStorage);
  const { state } = session;
  expect(transcriptOf(session)).toEqual(OLD.transcripts['branch-2']);
  expect(state).toMatchObject({ playheadUs: END_US, branch: 'branch-2', arrangement: { moves: MOVES } });
  expect(state.branches.map(({ name, journal }) => [name, journal.length])).toEqual([
    ['main', 10],
    ['调度器故障', 14],
  ]);
  expect(state.bookmarks.map(({ name }) => name)).toEqual(BOOKMARKS);

  session.switchBranch('main');
  await expect.poll(() => transcriptOf(session, END_US)).toEqual(OLD.transcripts['main']);

  await session.changeWorld('nodes-1');
  await settled(session);
  expect(session.state.branches[0]?.journal).toMatchObject([
    { action: { line: 'kubectl create namespace homework' } },
  ]);
});

test('a pending write is added to the saved work', async () => {
  const { state } = await openSaved(OLD.database, OLD.localStorageWithPendingWrite);
  expect(state.branches.map(({ journal }) => journal.length)).toEqual([10, 15]);
  expect(state.branches[1]?.journal.at(-1)?.action).toMatchObject({
    line: 'kubectl create namespace unconfirmed',
  });
});
