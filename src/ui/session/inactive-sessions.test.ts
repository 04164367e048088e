import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RestoreSessionBanner } from './banners.ts';
import type { Session } from './session.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { kubectlCommandsOf, openPage } from './testing/open-page.ts';
import { SlowBrowser } from './testing/slow-browser.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Lets the clock run until something is done. */
async function soon(done: Promise<unknown>): Promise<void> {
  await vi.advanceTimersByTimeAsync(200);
  await done;
}

const SHARED: SharedMoment = {
  saved: {
    steps: [
      {
        kind: 'act',
        atUs: 12_000_000,
        playedToUs: 12_000_000,
        action: { kind: 'kubectl', session: 't1', line: 'shared' },
      },
    ],
    place: { seed: 1, preset: 'standard', playheadUs: 13_000_000, playedTo: {}, bookmarks: [] },
  },
  view: { depth: 1 },
};

/** Presses the button that leads back to the session that waits. */
function goBack(session: Session): Promise<void> {
  const banner = session.state.banners.find(({ id }) => id === 'session') as RestoreSessionBanner | undefined;
  banner?.back.go();
  return soon(Promise.resolve());
}

test('sessions in other worlds outlive a reload', async () => {
  const browser = new SlowBrowser();
  const first = openPage(browser);
  await soon(Promise.resolve());
  await soon(first.act('small'));
  await soon(first.session.changeWorld('nodes-50'));
  await soon(first.act('large'));
  first.reload();
  const second = openPage(browser);
  await soon(Promise.resolve());
  expect(second.session.state.world).toBe('nodes-50');
  expect(kubectlCommandsOf(second.engine.steps())).toEqual(['large']);
  await soon(second.session.changeWorld('standard'));
  expect(kubectlCommandsOf(second.engine.steps())).toEqual(['small']);
  await soon(second.session.changeWorld('nodes-50'));
  expect(kubectlCommandsOf(second.engine.steps())).toEqual(['large']);
});

test('another world that is asked for before this one has started comes', async () => {
  const page = openPage(new SlowBrowser());
  expect(page.session.state.engine).toBe('starting');
  await soon(page.session.changeWorld('nodes-50'));
  expect(page.session.state.world).toBe('nodes-50');
});

test.each([0, 5_000])(
  'a shared moment leaves the own session alone, and a banner leads back (storage after %i ms)',
  async (delayInMs) => {
    const browser = new SlowBrowser();
    const before = openPage(browser);
    await soon(Promise.resolve());
    await soon(before.act('own'));
    before.reload();
    browser.delayInMs = delayInMs;
    const { session, engine, act, reload } = openPage(browser, 10, SHARED);
    await soon(Promise.resolve());
    expect(session.state).toMatchObject({ engine: 'ready', playheadUs: 13_000_000 });
    await soon(act('tried there'));
    expect(kubectlCommandsOf(engine.steps())).toEqual(['shared', 'tried there']);
    await vi.advanceTimersByTimeAsync(delayInMs);
    reload();
    browser.delayInMs = 0;
    const after = openPage(browser);
    await soon(Promise.resolve());
    expect(kubectlCommandsOf(after.engine.steps())).toEqual(['shared', 'tried there']);
    await goBack(after.session);
    expect(kubectlCommandsOf(after.engine.steps())).toEqual(['own']);
  },
);

test('a shared moment that is opened in a running page sets its session aside', async () => {
  const browser = new SlowBrowser();
  const { session, engine, act } = openPage(browser);
  await soon(Promise.resolve());
  await soon(act('own'));
  await soon(session.openShared(SHARED));
  expect(kubectlCommandsOf(engine.steps())).toEqual(['shared']);
  expect(session.state).toMatchObject({ engine: 'ready', playheadUs: 13_000_000 });
  await goBack(session);
  expect(kubectlCommandsOf(engine.steps())).toEqual(['own']);
  expect(session.state.banners).toEqual([]);
});

test('a session that breaks the engine is set aside, not thrown away', async () => {
  const browser = new SlowBrowser();
  const { session, engine, act } = openPage(browser);
  await soon(Promise.resolve());
  await soon(act('breaks it'));
  for (let i = 0; i < 3; i += 1) session.recover('broken');
  expect(session.state.engine).toBe('broken');
  await soon(session.reset());
  expect(session.state.engine).toBe('ready');
  expect(engine.steps()).toEqual([]);
  await goBack(session);
  expect(kubectlCommandsOf(engine.steps())).toEqual(['breaks it']);
});
