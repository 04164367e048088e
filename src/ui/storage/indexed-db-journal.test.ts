import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SessionStep } from '../../protocol/action.ts';
import { IndexedDbJournal } from './indexed-db-journal.ts';
import type { SessionPosition, StorageNotice } from './journal.ts';
import { persistence } from './persistent-storage.ts';
import { SessionSaver } from './session-saver.ts';
import { emptyLocalStorage } from './testing/local-storage.ts';

const PLACE: SessionPosition = { seed: 1, preset: 'standard', playheadUs: 1, playedTo: {}, bookmarks: [] };
const stepOf = (line: string): SessionStep => ({
  kind: 'act',
  atUs: 1,
  playedToUs: 1,
  action: { kind: 'kubectl', session: 't1', line },
});
const persist = vi.fn(() => Promise.resolve(true));

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', emptyLocalStorage());
  vi.stubGlobal('navigator', { storage: { persisted: () => Promise.resolve(false), persist } });
  persist.mockClear();
  persistence.setState(persistence.getInitialState());
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function openPage(...lines: readonly string[]) {
  const notices: StorageNotice[] = [];
  const saver = new SessionSaver({
    journal: new IndexedDbJournal((notice) => notices.push(notice)),
    position: () => PLACE,
    hasPosition: () => true,
    isOffered: () => true,
    momentName: () => 'moment',
    onOpened: () => undefined,
  });
  await saver.open();
  const act = async (line: string) => {
    await saver.take(stepOf(line), () => undefined);
    await saver.saveNow();
  };
  for (const line of lines) await act(line);
  return { saver, notices, act };
}

/** Reads the database as the next visit would, without the pending writes. */
async function stored() {
  const notices: StorageNotice[] = [];
  const journal = new IndexedDbJournal((notice) => notices.push(notice));
  const { current, aside } = await journal.open();
  journal.close();
  return { steps: current?.steps, aside: [...aside.keys()], notices };
}

async function clearStores(...names: readonly string[]): Promise<void> {
  const database = await openDB('kube-orrery');
  for (const name of names) await database.clear(name);
  database.close();
}

const refuseWrites = () =>
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });

test('a deleted database is written again at once, with inactive sessions and localStorage', async () => {
  localStorage.setItem('kube-orrery.playlists', 'mine');
  const { saver, notices, act } = await openPage('earlier');
  await saver.exchange('other', PLACE);
  await act('one');
  vi.stubGlobal('localStorage', emptyLocalStorage());
  await deleteDB('kube-orrery');
  await expect.poll(() => notices).toEqual([{ kind: 'rewritten' }]);
  expect(await stored()).toEqual({ steps: [stepOf('one')], aside: ['standard 1'], notices: [] });
  expect(localStorage.getItem('kube-orrery.playlists')).toBe('mine');
});

test.each([[['steps']], [['session']], [['steps', 'session']]])(
  'the next write restores stores that were emptied without an event: %j',
  async (names) => {
    const { notices, act } = await openPage('one', 'two');
    await clearStores(...names);
    await act('three');
    expect(notices).toEqual([{ kind: 'rewritten' }]);
    expect(await stored()).toMatchObject({ steps: ['one', 'two', 'three'].map(stepOf), notices: [] });
  },
);

test('connections that the browser aborts while it clears the data are tried again', async () => {
  const { notices } = await openPage('one');
  const abort = () => {
    throw new DOMException('The connection was closed.', 'AbortError');
  };
  vi.spyOn(indexedDB, 'open').mockImplementationOnce(abort).mockImplementationOnce(abort);
  await deleteDB('kube-orrery');
  await expect.poll(() => notices, { timeout: 10_000 }).toEqual([{ kind: 'rewritten' }]);
});

test('every outage is reported at once, and withdrawn when the missing steps are saved', async () => {
  const { notices, act } = await openPage('one');
  for (const line of ['two', 'three']) {
    const full = refuseWrites();
    await act(line);
    expect(notices.at(-1)).toEqual({ kind: 'stopped' });
    full.mockRestore();
    await act('more');
  }
  expect(notices.map(({ kind }) => kind)).toEqual(['stopped', 'resumed', 'stopped', 'resumed']);
  expect((await stored()).steps).toEqual(['one', 'two', 'more', 'three', 'more'].map(stepOf));
});

test('a database that is deleted and cannot be written again is reported at once', async () => {
  const { notices } = await openPage('one');
  refuseWrites();
  await deleteDB('kube-orrery');
  await expect.poll(() => notices).toEqual([{ kind: 'stopped' }]);
});

test('steps that were lost while no page was open are counted', async () => {
  const { saver } = await openPage('one', 'two');
  saver.close();
  await clearStores('steps');
  expect((await stored()).notices).toEqual([{ kind: 'torn', restored: 0, total: 2 }]);
});

test('a pending write is not replayed without the steps before it', async () => {
  const { saver, act } = await openPage('one');
  const full = refuseWrites();
  await act('two');
  saver.close();
  full.mockRestore();
  await deleteDB('kube-orrery');
  const next = await openPage();
  expect(next.saver.steps).toEqual([]);
  expect(next.notices).toEqual([{ kind: 'lost' }]);
});

test('replaced steps are replaced in storage too', async () => {
  const { saver, notices } = await openPage('one', 'bad', 'three');
  await saver.replaceSteps(saver.steps, saver.steps.with(1, stepOf('good')));
  await saver.replaceSteps(saver.steps, saver.steps.slice(0, -1));
  await saver.saveNow();
  expect(await stored()).toMatchObject({ steps: ['one', 'good'].map(stepOf), notices: [] });
  expect(notices).toEqual([]);
});

test('persistent storage is requested once, when the user has work to lose', async () => {
  const { act } = await openPage('1', '2', '3', '4');
  expect(persist).not.toHaveBeenCalled();
  await act('5');
  await act('6');
  expect(persist).toHaveBeenCalledOnce();
});
