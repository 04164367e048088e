import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type ActionStep, NO_ACTION, type SessionStep } from '../../protocol/action.ts';
import { translatorFor } from '../kit/i18n.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { Session } from './session.ts';
import { rankSuspects, withoutAction } from './suspects.ts';
import { failingEngine } from './testing/failing-engine.ts';
import { kubectlCommandsOf } from './testing/open-page.ts';
import { SlowBrowser } from './testing/slow-browser.ts';
import { watchPort } from './watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SECOND = 1_000_000;
const wait = (seconds = 1) => vi.advanceTimersByTimeAsync(seconds * 1_000);
const stepAt = (seconds: number, line: string): ActionStep => ({
  kind: 'act',
  atUs: seconds * SECOND,
  playedToUs: seconds * SECOND,
  action: { kind: 'kubectl', session: 't1', line },
});
const savedWith = (...steps: readonly SessionStep[]) => ({
  steps,
  place: {
    seed: 1,
    preset: 'standard',
    playheadUs: 60 * SECOND,
    playedTo: {},
    bookmarks: [{ branch: 'main', atUs: 13 * SECOND, name: 'mine' }],
    turn: 1,
  },
});

async function browserWith(...steps: readonly SessionStep[]): Promise<SlowBrowser> {
  const browser = new SlowBrowser();
  const journal = browser.openPage();
  void journal.open().then(() => journal.write({ behind: 0, taken: [], ...savedWith(...steps) }));
  await wait();
  journal.close();
  return browser;
}

async function openPage(
  how: 'throw' | 'hang',
  browser = new SlowBrowser(),
  link: SharedMoment | null = null,
) {
  const engine = failingEngine(how);
  const port = watchPort(engine, {
    nowInMs: () => Date.now(),
    every: (look) => {
      const timer = setInterval(look, 250);
      return () => clearInterval(timer);
    },
    onBusy: (isBusy) => session.setBusy(isBusy),
    onSlowStart: () => undefined,
    onHang: () => session.recover('hang'),
  });
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  const session: Session = new Session({
    port,
    frames,
    journal: browser.openPage(),
    seed: 1,
    preset: 'standard',
  });
  void session.start(link);
  await wait();
  const goTo = async (seconds: number) => {
    void session.waitForFrontier(seconds * SECOND);
    await wait();
  };
  return {
    session,
    goTo,
    act: async (seconds: number, line: string) => {
      await goTo(seconds);
      session.playhead.seek(seconds * SECOND);
      void session.kubectl(line);
      await wait();
    },
    undo: async () => {
      void session.undoFailedAction();
      await wait();
    },
    banner: () => {
      const banner = session.state.banners.find(({ id }) => id === 'engine');
      return {
        text: banner === undefined ? '' : translatorFor('en').say(banner.text),
        names: banner?.entries?.map(({ action }) => (action.kind === 'kubectl' ? action.line : '')).join(),
        button: banner?.action?.kind,
      };
    },
    running: () => kubectlCommandsOf(engine.steps()),
    saved: () => kubectlCommandsOf(browser.steps[0] ?? []),
  };
}

describe.each([
  ['throw', 1, 'crash'],
  ['hang', 11, 'stopped responding'],
] as const)('when the engine fails by a %s', (how, noticedInSeconds, words) => {
  test('the action is named at the first failure, and undoing it continues without a reload', async () => {
    const page = await openPage(how);
    await page.act(13, 'good');
    await page.act(20, 'bad');
    await wait(noticedInSeconds);
    expect(page.banner()).toMatchObject({ names: 'bad', button: 'undo-failed' });
    expect(page.banner().text).toContain(words);
    expect(page.banner().text).not.toContain('restored');
    await page.undo();
    expect(page.session.state).toMatchObject({ engine: 'ready', playheadUs: 20 * SECOND });
    expect(page.session.state.banners).toMatchObject([{ text: { code: 'storage.engine.undone' } }]);
    await page.act(21, 'next');
    expect([page.running(), page.saved()]).toEqual([
      ['good', 'next'],
      ['good', 'next'],
    ]);
  });

  test('some time after the action, later read-only commands are not blamed, and stay', async () => {
    const page = await openPage(how);
    await page.act(13, 'slow');
    await page.act(14, 'kubectl get pods');
    await page.goTo(17);
    await page.goTo(50);
    await wait(noticedInSeconds);
    expect(page.banner()).toMatchObject({ names: 'slow', button: 'undo-failed' });
    await page.undo();
    await page.goTo(90);
    expect(page.session.state).toMatchObject({ engine: 'ready', frontierUs: 90 * SECOND });
    expect(page.saved()).toEqual(['kubectl get pods']);
  });

  test.each(['saved work', 'late storage', 'a link'])(
    'while it replays %s, only the cause is removed',
    async (source) => {
      const steps = [stepAt(13, 'first'), stepAt(14, 'bad'), stepAt(15, 'last')];
      const browser = source === 'a link' ? new SlowBrowser() : await browserWith(...steps);
      if (source === 'late storage') browser.delayInMs = 300;
      const page = await openPage(
        how,
        browser,
        source === 'a link' ? { saved: savedWith(...steps), view: {} } : null,
      );
      await wait(how === 'hang' ? 121 : 1);
      expect(page.banner()).toMatchObject({ names: 'bad', button: 'undo-failed' });
      await page.undo();
      expect(page.session.state).toMatchObject({
        engine: 'ready',
        playheadUs: 60 * SECOND,
        bookmarks: [{ name: 'mine' }],
      });
      expect([page.running(), page.saved()]).toEqual([
        ['first', 'last'],
        ['first', 'last'],
      ]);
    },
  );
});

test('an innocent action is put back, and the next one is offered', async () => {
  const page = await openPage('throw');
  await page.act(13, 'slow');
  await page.act(14, 'innocent');
  await page.goTo(50);
  expect(page.banner().names).toBe('innocent');
  await page.undo();
  expect(page.banner()).toMatchObject({ text: expect.stringContaining('put back'), names: 'slow' });
  expect(page.saved()).toEqual(['slow', 'innocent']);
  await page.undo();
  expect(page.session.state.engine).toBe('ready');
  expect(page.saved()).toEqual(['innocent']);
});

test('two causes are removed one after the other', async () => {
  const page = await openPage(
    'throw',
    await browserWith(stepAt(13, 'bad'), stepAt(14, 'good'), stepAt(15, 'bad')),
  );
  await page.undo();
  expect(page.banner()).toMatchObject({ text: expect.stringContaining('keeps crashing'), names: 'bad' });
  await page.undo();
  expect(page.session.state.engine).toBe('ready');
  expect(page.saved()).toEqual(['good']);
});

test('without an engine, a command waits and brings the banner back, and Undo restarts', async () => {
  const page = await openPage('throw', await browserWith(stepAt(13, 'bad')));
  page.session.unsay('engine');
  void page.session.kubectl('typed meanwhile');
  await wait();
  expect(page.banner().names).toBe('bad');
  page.session.undo();
  await wait();
  expect(page.session.state.engine).toBe('ready');
  expect(page.saved()).toEqual(['typed meanwhile']);
});

test('input that waited for a restart is not blamed when the same failure comes back', async () => {
  const page = await openPage('throw');
  await page.act(13, 'slow');
  page.session.store.subscribe(({ engine }, before) => {
    if (engine === 'restarting' && before.engine === 'ready' && !page.saved().includes('typed meanwhile'))
      queueMicrotask(() => void page.session.kubectl('typed meanwhile'));
  });
  await page.goTo(50);
  expect(page.saved()).toEqual(['slow', 'typed meanwhile']);
  expect(page.banner().names).toBe('slow');
});

test('suspects are the actions in effect on the current branch', () => {
  const [kept, undone, other] = [stepAt(13, 'kept'), stepAt(14, 'undone'), stepAt(15, 'other branch')];
  const back = { kind: 'switch-branch', branch: 'main', untilUs: 0 } as const;
  const steps = [kept, undone, { kind: 'undo' }, { kind: 'fork', atUs: 14 * SECOND }, other, back] as const;
  expect(rankSuspects(steps, 0)).toEqual([kept]);
});

test('a removed action keeps the branch that it opened, and later undo steps keep their target', () => {
  const forking = { ...stepAt(13, 'bad'), playedToUs: 20 * SECOND };
  expect(withoutAction([forking], forking)).toEqual([{ ...forking, action: NO_ACTION }]);
  const bad = stepAt(13, 'bad');
  expect(withoutAction([bad, { kind: 'undo' }], bad)).toEqual([
    { ...bad, action: NO_ACTION },
    { kind: 'undo' },
  ]);
});
