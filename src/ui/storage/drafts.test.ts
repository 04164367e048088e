import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Drafts } from './drafts.ts';
import { RecordStore } from './record-store.ts';
import { emptyLocalStorage } from './testing/local-storage.ts';

const stops: (() => void)[] = [];

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', emptyLocalStorage());
});

afterEach(() => {
  closeAllTabs();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function closeAllTabs(): void {
  for (const stop of stops.splice(0)) stop();
}

/** Pass a tab's `storage` to reload that tab. */
async function openTab(storage = emptyLocalStorage(), scope = 'playground') {
  const records = new RecordStore();
  const subscribe = records.subscribe.bind(records);
  records.subscribe = (listen) => {
    const stop = subscribe((key) => inTab(() => listen(key)));
    stops.push(stop);
    return stop;
  };
  const inTab = <T>(work: () => T): T => {
    vi.stubGlobal('sessionStorage', storage);
    return work();
  };
  const drafts = new Drafts(records, scope);
  await drafts.loaded;
  const read = () => inTab(() => drafts.read('file')?.text);
  /** The store works in order, so a read waits for earlier writes. A conflict takes a second write. */
  const settle = () => records.readAll('').then(() => records.readAll(''));
  const type = (text: string | undefined) => {
    read();
    drafts.write('file', text === undefined ? undefined : { base: '', text });
    return settle();
  };
  return { drafts, records, storage, read, type, settle };
}

async function storedTexts(): Promise<readonly string[]> {
  const found = await new RecordStore().readAll('draft.');
  return [...found.values()].flatMap(({ value }) => (value as { text: string } | null)?.text ?? []).sort();
}

test('a draft survives a killed browser, in its own scope only', async () => {
  await (await openTab()).type('mine');
  closeAllTabs();
  vi.stubGlobal('localStorage', emptyLocalStorage());
  expect((await openTab()).read()).toBe('mine');
  expect((await openTab(undefined, 'lab')).read()).toBeUndefined();
});

test('fast typing takes two writes, and a reload in the middle keeps the last key', async () => {
  const tab = await openTab();
  const save = vi.spyOn(tab.records, 'save');
  for (const text of ['a', 'ab', 'abc']) void tab.type(text);
  await vi.waitFor(async () => expect(await storedTexts()).toEqual(['abc']));
  expect(save).toHaveBeenCalledTimes(2);
  for (const text of ['abcd', 'abcde']) void tab.type(text);
  tab.drafts.flush();
  expect(Object.values(localStorage).join()).toContain('abcde');
  await tab.settle();
});

test('a deleted draft stays deleted, and its record is used again', async () => {
  const tab = await openTab();
  await tab.type('mine');
  await tab.type(undefined);
  closeAllTabs();
  const next = await openTab();
  expect(next.read()).toBeUndefined();
  expect((await next.type('new')).size).toBe(1);
});

test('two tabs keep their own text through a reload, and each is offered the other', async () => {
  const first = await openTab();
  await first.type('first');
  const second = await openTab();
  await second.type('second');
  await vi.waitFor(async () => expect(await storedTexts()).toEqual(['first', 'second']));
  closeAllTabs();
  const [again, other] = [await openTab(first.storage), await openTab(second.storage)];
  expect([again.read(), again.drafts.otherText('file'), other.read()]).toEqual(['first', 'second', 'second']);
  closeAllTabs();
  again.drafts.discardOther('file', 'second');
  await again.settle();
  expect(await storedTexts()).toEqual(['first']);
});

test('a tab that has not heard of the other one does not overwrite its text', async () => {
  const first = await openTab();
  await first.type('first');
  closeAllTabs();
  await (await openTab()).type('second');
  await first.type('first, continued');
  expect(await storedTexts()).toEqual(['first, continued', 'second']);
});

test('full storage is reported, and the text is saved once there is room', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const tab = await openTab();
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  await tab.type('mine');
  expect([tab.read(), ...tab.records.failures.getState().values()]).toEqual(['mine', 'full']);
  put.mockRestore();
  await vi.runOnlyPendingTimersAsync();
  await tab.settle();
  expect([tab.records.failures.getState().size, Object.keys(localStorage)]).toEqual([0, []]);
});

test("an earlier release's draft moves from sessionStorage to the database", async () => {
  const tab = await openTab();
  tab.storage.setItem('kube-orrery.draft file', JSON.stringify({ base: 'a\n', text: 'b' }));
  expect(tab.read()).toBe('b');
  await tab.settle();
  expect([tab.storage.getItem('kube-orrery.draft file'), await storedTexts()]).toEqual([null, ['b']]);
});
