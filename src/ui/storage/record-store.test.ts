import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { deleteDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RecordStore } from './record-store.ts';
import { emptyLocalStorage } from './testing/local-storage.ts';

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', emptyLocalStorage());
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const valueAt = async (key: string) => (await new RecordStore().read(key)).value;

const fillDatabase = () =>
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });

test('a page writes several times from one base, and leaves nothing in localStorage', async () => {
  const tab = new RecordStore();
  const results = await Promise.all(['a', 'b', 'c'].map((value) => tab.write('key', value, null)));
  expect(results.map(({ status }) => status)).toEqual(['saved', 'saved', 'saved']);
  expect(Object.keys(localStorage)).toEqual([]);
  expect(await valueAt('key')).toBe('c');
});

test('a stale tab gets a conflict with the newer record, and can write from that', async () => {
  const [first, second] = [new RecordStore(), new RecordStore()];
  await first.write('key', 'old', null);
  await second.write('key', 'new', (await second.read('key')).revision);
  const { status, record } = await first.write('key', 'stale', null);
  expect([status, record.value, await valueAt('key')]).toEqual(['conflict', 'new', 'new']);
  expect((await first.write('key', 'merged', record.revision)).status).toBe('saved');
});

test('updates of two tabs are applied one after the other, and end the former writer', async () => {
  const [first, second] = [new RecordStore(), new RecordStore()];
  await first.write('key', 1, null);
  await Promise.all(
    [second, new RecordStore()].map((tab) => tab.update('key', ({ value }) => Number(value) + 1)),
  );
  expect((await first.write('key', 0, null)).status).toBe('conflict');
  expect(await valueAt('key')).toBe(3);
});

test('a write that never reaches the database is found by the next page, which continues it', async () => {
  await new RecordStore().write('key', 'old', null);
  const closing = new RecordStore();
  const { revision } = await closing.read('key');
  const full = fillDatabase();
  expect((await closing.write('key', 'last words', revision)).status).toBe('full');
  full.mockRestore();
  const next = new RecordStore();
  const found = await next.read('key');
  expect(found.value).toBe('last words');
  expect((await new RecordStore().write('key', 'stale', revision)).status).toBe('conflict');
  expect((await next.write('key', 'new', found.revision)).status).toBe('saved');
  expect(Object.keys(localStorage)).toEqual([]);
});

test('two tabs that take turns while the database is full keep the latest write', async () => {
  await new RecordStore().write('key', 0, null);
  const [first, second] = [new RecordStore(), new RecordStore()];
  fillDatabase();
  for (const tab of [first, second, first, second]) {
    const { value, revision } = await tab.read('key');
    await tab.write('key', Number(value) + 1, revision);
  }
  expect(await valueAt('key')).toBe(4);
});

test('a pending write that a killed browser brings back does not undo a deletion', async () => {
  const tab = new RecordStore();
  const written = tab.write('key', 'draft', null);
  const onDisk = Object.entries(localStorage) as [string, string][];
  await written;
  await tab.write('key', null, null);
  for (const [name, text] of onDisk) localStorage.setItem(name, text);
  expect([onDisk.length, await valueAt('key')]).toEqual([1, null]);
});

test('refused storage is reported, and the page still reads its own write', async () => {
  vi.stubGlobal('indexedDB', undefined);
  vi.stubGlobal('localStorage', undefined);
  const tab = new RecordStore();
  expect((await tab.write('key', 1, null)).status).toBe('refused');
  expect([(await tab.read('key')).value, await valueAt('key')]).toEqual([1, null]);
});

test('`save` tries the latest write again, and lists the failure until it succeeds', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const { record } = await new RecordStore().write('key', 0, null);
  const tab = new RecordStore();
  const full = fillDatabase();
  const first = tab.save('key', 1, record.revision);
  const second = tab.save('key', 2, (await tab.read('key')).revision);
  await tab.read('key');
  expect([...tab.failures.getState()]).toEqual([['key', 'full']]);
  full.mockRestore();
  await vi.runAllTimersAsync();
  expect([(await first).status, (await second).status]).toEqual(['full', 'saved']);
  expect([tab.failures.getState().size, await valueAt('key')]).toEqual([0, 2]);
});

test('a write restores a record after the site data was cleared', async () => {
  const tab = new RecordStore();
  const { record } = await tab.write('key', 1, null);
  await deleteDB('kube-orrery-records');
  expect((await tab.write('key', 2, record.revision)).status).toBe('saved');
  expect(await valueAt('key')).toBe(2);
});

test('lists by prefix, and reports only the writes of other tabs', async () => {
  const [tab, other] = [new RecordStore(), new RecordStore()];
  const heard: string[] = [];
  const unsubscribe = tab.subscribe((key) => heard.push(key));
  await tab.write('run.1', 1, null);
  await tab.write('draft', 2, null);
  await other.write('run.2', 3, null);
  await vi.waitFor(() => expect(heard).toEqual(['run.2']));
  unsubscribe();
  expect([...(await tab.readAll('run.')).keys()]).toEqual(['run.1', 'run.2']);
});
