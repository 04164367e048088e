import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { splitLabFile } from '../../../labs/format/lab-file.ts';
import { OWN_LAB } from '../assignments/testing/samples.ts';
import { FakeBrowser } from '../testing/fake-browser.ts';
import { fakeTimers, type LabsTab, openTab, pass, restoreGlobals } from '../testing/labs-tab.ts';
import releasedFile from '../testing/local-storage-43624241.json?raw';
import type { LabRun } from './run.ts';

/** Written by the built page of that release: an assignment, two random incidents and a draft. */
const RELEASED = JSON.parse(releasedFile) as Record<string, string>;

const { source } = splitLabFile('answer.lab', OWN_LAB);
const EXAM: LabRun = {
  title: 'Exam',
  mode: 'exam',
  limitInSeconds: 600,
  labs: [{ id: source.id, seed: 1, source }],
};

let browser: FakeBrowser;

beforeEach(() => {
  fakeTimers();
  browser = new FakeBrowser({ hasLocks: true, hasBroadcasts: true });
});
afterEach(restoreGlobals);

async function loadedTab(): Promise<LabsTab> {
  const tab = await openTab(browser);
  await Promise.all([tab.labs.labProgress.load(), tab.labs.savedDraft.load()]);
  await pass(0);
  return tab;
}

const attemptsIn = (tab: LabsTab) =>
  tab.state().tasks.map(({ attempt, grade }) => [attempt.actions.length, attempt.isSubmitted, grade?.score]);

const setText = (tab: LabsTab, text: object) =>
  tab.labs.changeDraft(({ texts }) => ({ texts: { ...texts, ...text } }));

describe('a run', () => {
  test('is offered to a second tab, and the first stops when that takes over', async () => {
    const [first, second] = [await openTab(browser), await openTab(browser)];
    await first.start(EXAM);
    await second.start(EXAM);
    expect([first.state().page, second.state().page]).toEqual(['run', 'open-elsewhere']);
    await second.start(EXAM, { takesOver: true });
    expect([first.state().page, second.state().page]).toEqual(['taken-over', 'run']);
    second.labs.leaveRun('index');
    await first.start(EXAM);
    expect(first.state().page).toBe('run');
  });

  test('is retaken only if it is finished, whatever a stale index offers', async () => {
    const tab = await openTab(browser);
    await tab.start(EXAM);
    await pass(100);
    void tab.state().session?.kubectl('echo 1');
    await pass(100);
    await tab.start(EXAM, { isRetake: true });
    expect(attemptsIn(tab)).toEqual([[1, false, undefined]]);
    tab.labs.finishRun();
    await tab.start(EXAM, { isRetake: true });
    expect(attemptsIn(tab)).toEqual([[0, false, undefined]]);
  });
});

describe('progress and the draft', () => {
  test('keep what two tabs change at the same time', async () => {
    const [first, second] = [await loadedTab(), await loadedTab()];
    setText(first, { title: 'From the first' });
    setText(second, { task: 'From the second' });
    first.labs.addLabProgress({ incidents: [1] });
    second.labs.addLabProgress({ incidents: [2] });
    await pass(100);
    for (const { labs } of [first, second, await loadedTab()]) {
      expect(labs.savedDraft.get().texts).toMatchObject({ title: 'From the first', task: 'From the second' });
      expect(labs.labProgress.get().incidents.toSorted((a, b) => a - b)).toEqual([1, 2]);
    }
  });

  test('warn while storage is full, and are saved once it is not', async () => {
    const tab = await loadedTab();
    browser.full = 'everything';
    setText(tab, { task: 'Typed meanwhile' });
    await pass(10_000);
    expect(tab.hasWarning()).toBe(true);
    browser.full = 'nothing';
    await pass(10_000);
    expect(tab.hasWarning()).toBe(false);
    expect((await loadedTab()).labs.savedDraft.get().texts.task).toBe('Typed meanwhile');
  });
});

describe('what release 43624241 left in localStorage', () => {
  async function openEverything() {
    const tab = await loadedTab();
    const runs = [];
    for (const { run } of await tab.labs.savedRuns()) {
      await tab.start(run);
      await pass(100);
      runs.push(`${run.labs[0]?.id} ${attemptsIn(tab).join()}`);
    }
    tab.close();
    const [draft, progress] = [tab.labs.savedDraft.get(), tab.labs.labProgress.get()];
    return { runs: runs.sort(), title: draft.texts.title, incidents: progress.incidents };
  }
  const EXPECTED = {
    runs: ['answer 1,true,100', 'random-incident 1,false,', 'random-incident 6,true,100'],
    title: '第三周',
    incidents: [1],
  };

  test('moves to IndexedDB, and is removed only when that has worked', async () => {
    Object.assign(localStorage, RELEASED);
    browser.full = 'everything';
    expect(await openEverything()).toEqual(EXPECTED);
    expect(Object.entries(localStorage)).toEqual(Object.entries(RELEASED));
    browser.full = 'nothing';
    expect(await openEverything()).toEqual(EXPECTED);
    expect(Object.keys(localStorage).filter((key) => key in RELEASED)).toEqual([]);
    browser.restart();
    expect(await openEverything()).toEqual(EXPECTED);
  });

  test('counts as finished at its last save, however often it is opened', async () => {
    Object.assign(localStorage, RELEASED);
    const tab = await loadedTab();
    const { run = EXAM, savedAtInMs } = (await tab.labs.savedRuns()).find((one) => one.run.handIn) ?? {};
    for (const _ of [1, 2]) {
      await tab.start(run);
      await pass(5_000);
      expect(tab.state().tasks).toMatchObject([{ attempt: { finishedInMs: savedAtInMs } }]);
    }
  });

  test('does not replace newer work when a tab of that release writes it again', async () => {
    Object.assign(localStorage, RELEASED);
    const tab = await loadedTab();
    const open = (await tab.labs.savedRuns()).find(tab.labs.isUnfinished)?.run ?? EXAM;
    await tab.start(open);
    tab.labs.finishRun();
    setText(tab, { title: 'Newer' });
    await pass(100);
    Object.assign(localStorage, RELEASED);
    const { labs } = await loadedTab();
    expect((await labs.savedRuns()).filter(labs.isUnfinished)).toEqual([]);
    expect(labs.savedDraft.get().texts.title).toBe('Newer');
  });
});
