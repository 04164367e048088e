/** A tab in Labs mode without React. Each has its own copy of the modules, and so its own stores. */
import * as idb from 'idb';
import { vi } from 'vitest';
import { openWatchedSession } from '../../session/watched-session.ts';
import { memoryJournal } from '../../storage/journal.ts';
import type { LabRun } from '../state/run.ts';
import type { FakeBrowser } from './fake-browser.ts';
import { labEngine } from './lab-engine.ts';

const never = () => new Promise<never>(() => undefined);
const nextTask = () => new Promise((resolve) => setImmediate(resolve));

/** Enough turns of the event loop for several transactions of fake-indexeddb. */
const TURNS = 60;

/** Advances the fake timers, and lets the database finish what they started. */
export async function pass(durationInMs: number): Promise<void> {
  for (const stepInMs of [0, durationInMs / 2, durationInMs / 2, 1]) {
    await vi.advanceTimersByTimeAsync(stepInMs);
    for (let turn = 0; turn < TURNS; turn += 1) await nextTask();
  }
}

/** Large modules that hold no state of a tab. Loading them only once saves most of the time. */
const SHARED = {
  '../../../labs/attempt.ts': await import('../../../labs/attempt.ts'),
  '../../../labs/catalog.ts': await import('../../../labs/catalog.ts'),
  '../../../labs/format/read-lab.ts': await import('../../../labs/format/read-lab.ts'),
  '../../learn/index/progress-file.ts': await import('../../learn/index/progress-file.ts'),
  '../player/lab-session.ts': await import('../player/lab-session.ts'),
  '../progress/progress-file.ts': await import('../progress/progress-file.ts'),
  '../state/texts.ts': await import('../state/texts.ts'),
};

async function freshModules(openDB: typeof idb.openDB) {
  vi.resetModules();
  for (const [path, module] of Object.entries({ ...SHARED, idb: { ...idb, openDB } }))
    vi.doMock(path, () => module);
  return {
    ...(await import('../../storage/record-store.ts')),
    ...(await import('../maker/draft-store.ts')),
    ...(await import('../player/play-task.ts')),
    ...(await import('../player/submit.ts')),
    ...(await import('../progress/store.ts')),
    ...(await import('../state/actions.ts')),
    ...(await import('../state/saved-runs.ts')),
    ...(await import('../state/store.ts')),
  };
}

/** Call it before each test that opens tabs. */
export function fakeTimers(): void {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
  vi.setSystemTime(0);
}

/** Call it after each test that opens tabs. */
export function restoreGlobals(): void {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const path of [...Object.keys(SHARED), 'idb']) vi.doUnmock(path);
  vi.resetModules();
}

export type LabsTab = Awaited<ReturnType<typeof openTab>>;

export async function openTab(browser: FakeBrowser) {
  const connections: idb.IDBPDatabase[] = [];
  let isStalled = false;
  const labs = await freshModules((async (...all: Parameters<typeof idb.openDB>) => {
    const database = await (isStalled ? never() : idb.openDB(...all));
    connections.push(database);
    return database;
  }) as typeof idb.openDB);
  const { labsStore, records } = labs;
  const window = new EventTarget();
  const { session: page, stopWatching } = openWatchedSession(labEngine(), {
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
  });
  stopWatching();
  let engine = labEngine();
  let shown: number | null = null;
  let closeCluster: (() => void) | undefined;
  // As in `useTaskSession`. React runs the effect after the store has changed.
  const render = () => {
    const state = labsStore.getState();
    const generation = state.page === 'run' ? state.generation : null;
    if (generation === shown) return;
    shown = generation;
    closeCluster?.();
    engine = labEngine();
    closeCluster = generation === null ? undefined : labs.playTask(page, () => engine, generation);
  };
  const stopRendering = labsStore.subscribe(() => queueMicrotask(render));

  const tab = {
    labs,
    state: labsStore.getState,
    hasWarning: () => records.failures.getState().size > 0,
    crashWorker: () => engine.crash(),
    submit: () => void labs.submitTask(labEngine),
    start: async (run: LabRun, options: Parameters<typeof labs.startRun>[2] = {}) => {
      browser.activeTab = tab;
      browser.isLockContended = false;
      vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
      const started = labs.startRun(page, run, options).then(() => true);
      // Imports take real time, which must not change how much fake time passes.
      while (!(await Promise.race([started, nextTask()])))
        if (browser.isLockContended) await vi.advanceTimersByTimeAsync(100);
    },
    /** From now on, no write of this tab reaches IndexedDB. */
    stallDatabase: () => {
      isStalled = true;
      for (const connection of connections) connection.close();
    },
    close: ({ isKilled = false } = {}) => {
      tab.stallDatabase();
      if (!isKilled) window.dispatchEvent(new Event('pagehide'));
      vi.spyOn(records, 'save').mockImplementation(never);
      stopRendering();
      closeCluster?.();
      browser.releaseLocksOf(tab);
    },
  };
  return tab;
}
