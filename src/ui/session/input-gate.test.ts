import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { branchRegistryOf } from '../storage/branch-registry.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { ExternalCalls } from './kubectl-bridge/external-calls.ts';
import { kubectlCommandsOf, openPage } from './testing/open-page.ts';
import { SlowBrowser } from './testing/slow-browser.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SECOND_IN_US = 1_000_000;
const REPLAY_IN_MS = 3_000;
const pass = (inMs: number) => vi.advanceTimersByTimeAsync(inMs);
const finishReplay = () => pass(REPLAY_IN_MS + 500);

function momentOf(line: string): SharedMoment {
  const atUs = 13 * SECOND_IN_US;
  const step = {
    kind: 'act',
    atUs,
    playedToUs: atUs,
    action: { kind: 'kubectl', session: 't1', line },
  } as const;
  const place = { seed: 1, preset: 'standard', playheadUs: atUs, playedTo: {}, bookmarks: [] };
  return { saved: { steps: [step], place }, view: {} };
}

/** A page on which `first` has run. */
async function pageWithWork(browser = new SlowBrowser()) {
  const page = openPage(browser, 10, null, REPLAY_IN_MS);
  await pass(200);
  void page.act('first');
  await pass(200);
  return {
    ...page,
    running: () => kubectlCommandsOf(branchRegistryOf(page.engine.steps()).actions),
    waiting: () => page.session.state.waitingInput.map(({ kind }) => kind),
  };
}

test('input waits through two failures, and then runs in order, a second apart', async () => {
  const { session, engine, act, waiting } = await pageWithWork();
  engine.crash();
  void act('second');
  void session.act({ kind: 'heal-all' });
  session.undo();
  await pass(1_000);
  engine.crash();
  session.mark('here');
  await pass(1_000);
  expect(session.state.isRestoring).toBe(true);
  expect(waiting()).toEqual(['kubectl', 'heal-all', 'undo', 'bookmark']);
  await finishReplay();
  expect(session.state).toMatchObject({
    isRestoring: false,
    waitingInput: [],
    bookmarks: [{ name: 'here' }],
  });
  expect(engine.steps()).toMatchObject([
    { action: { line: 'first' } },
    { action: { line: 'second' }, atUs: BOOT_UNTIL_US },
    { action: { kind: 'heal-all' }, atUs: BOOT_UNTIL_US + SECOND_IN_US },
    { kind: 'undo' },
  ]);
});

test('discarded input does not run, and its caller is released', async () => {
  const { session, engine, act, done, running } = await pageWithWork();
  engine.crash();
  void act('second');
  session.discardInput();
  await finishReplay();
  expect([running(), done]).toEqual([['first'], ['first', 'second']]);
});

test('a link cancels a replay, but queues behind input that waits for it', async () => {
  const browser = new SlowBrowser();
  const { session, act, running } = await pageWithWork(browser);
  void session.openShared(momentOf('a'));
  await pass(100);
  void session.openShared(momentOf('b'));
  await pass(100);
  expect(session.state.waitingInput).toEqual([]);
  void act('for b');
  void session.openShared(momentOf('c'));
  await pass(4 * REPLAY_IN_MS);
  expect(running()).toEqual(['c']);
  expect(browser.steps.map(kubectlCommandsOf)).toEqual([['c'], ['first'], ['a'], ['b', 'for b']]);
});

test('two files that are opened at once become a branch each, which undo leaves again', async () => {
  const { session, running } = await pageWithWork();
  void session.openAsBranch(momentOf('a'), 'A');
  void session.openAsBranch(momentOf('b'), 'B');
  await pass(3 * REPLAY_IN_MS);
  expect([session.state.branch, running()]).toEqual(['branch-3', ['b']]);
  session.undo();
  session.undo();
  await pass(200);
  expect([session.state.branch, running()]).toEqual(['branch-2', ['a']]);
});

test('a waiting delete still means the same branch after the tab has joined the saved session', async () => {
  const browser = new SlowBrowser();
  const first = await pageWithWork(browser);
  const second = await pageWithWork(browser);
  void second.session.fork('mine');
  await pass(200);
  second.engine.crash();
  second.session.deleteBranch('main');
  first.reload();
  await pass(3 * REPLAY_IN_MS);
  expect(second.session.state.branches.map(({ id }) => id)).toEqual(['main', 'branch-3']);
});

test('an action before a redone one starts a branch instead of erasing it', async () => {
  const { session, engine, act } = await pageWithWork();
  void session.waitForFrontier(20 * SECOND_IN_US);
  await pass(200);
  session.playhead.seek(20 * SECOND_IN_US);
  void act('second');
  for (const kind of ['undo', 'undo', 'redo', 'redo'] as const) session[kind]();
  await pass(1_000);
  session.playhead.place(BOOT_UNTIL_US, BOOT_UNTIL_US);
  void act('third');
  await pass(200);
  expect(branchRegistryOf(engine.steps()).branches).toEqual(['main', 'branch-2']);
});

test("a real client's request during a reload waits, and gets an id that the saved session has not used", async () => {
  const browser = new SlowBrowser();
  const request = { method: 'GET', uri: '/api/v1/pods', headers: [], body: '' } as const;
  const before = await pageWithWork(browser);
  void before.session.act({ kind: 'http', request: { id: 1, ...request } });
  await pass(200);
  before.reload();
  const { session, engine } = openPage(browser, 10, null, REPLAY_IN_MS);
  const ignore = () => undefined;
  new ExternalCalls({ session, say: ignore, told: ignore, waits: ignore, isHidden: () => false }).take(
    7,
    request,
  );
  await pass(200);
  expect(session.state.waitingInput).toMatchObject([{ kind: 'http' }]);
  await finishReplay();
  expect(engine.steps().at(-1)).toMatchObject({ action: { request: { id: 2 } } });
});
