import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { testSize } from '../../base/testing/test-size.ts';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { Session } from './session.ts';
import { kubectlCommandsOf, openPage } from './testing/open-page.ts';
import { SlowBrowser } from './testing/slow-browser.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (inMs: number) => vi.advanceTimersByTimeAsync(inMs);

/** Lets the clock run until something is done; nothing may take longer than a moment. */
async function soon(done: Promise<unknown>): Promise<void> {
  await pass(120);
  await done;
}

const textsOf = (session: Session) => session.state.banners.map(({ text }) => text.code);

describe.each([1_000, 5_000, 20_000])('a storage that answers after %i ms', (delayInMs) => {
  async function afterOneVisit() {
    const browser = new SlowBrowser();
    const before = openPage(browser);
    await pass(200);
    await soon(before.act('first'));
    before.session.playhead.seek(12_000_000);
    await soon(before.act('second'));
    before.session.playhead.pause();
    await pass(1_000);
    before.reload();
    browser.delayInMs = delayInMs;
    return browser;
  }

  test('holds nothing up, and brings the session back where it was left', async () => {
    const { session, engine } = openPage(await afterOneVisit());
    await pass(delayInMs / 2);
    expect(session.state).toMatchObject({ engine: 'ready', hasActed: false });
    expect(textsOf(session)).toEqual(['storage.waiting']);
    await pass(delayInMs);
    expect(kubectlCommandsOf(engine.steps())).toEqual(['first', 'second']);
    expect(session.state).toMatchObject({
      engine: 'ready',
      playheadUs: 12_000_000,
      playing: false,
      banners: [],
    });
  });

  test('keeps what was done meanwhile behind the session that comes back', async () => {
    const browser = await afterOneVisit();
    const { session, engine, act, reload } = openPage(browser);
    await pass(100);
    session.playhead.pause();
    await soon(act('third'));
    expect(kubectlCommandsOf(engine.steps())).toEqual(['third']);
    const { us } = session.playhead;
    await pass(delayInMs + 100);
    expect(engine.steps().map(({ kind }) => kind)).toEqual(['act', 'act', 'begin', 'act']);
    expect(session.playhead.us).toBe(us);
    expect(session.state).toMatchObject({ engine: 'ready', branch: 'branch-2' });
    expect(textsOf(session)).toEqual(['storage.behind']);
    reload();
    browser.delayInMs = 0;
    const after = openPage(browser);
    await pass(200);
    expect(kubectlCommandsOf(after.engine.steps())).toEqual(['first', 'second', 'third']);
    expect(after.session.state.branch).toBe('branch-2');
  });

  test('loses nothing of a page that is closed before', async () => {
    const browser = await afterOneVisit();
    const closed = openPage(browser);
    await pass(200);
    await soon(closed.act('third'));
    closed.reload();
    browser.delayInMs = 0;
    const after = openPage(browser);
    await pass(200);
    expect(kubectlCommandsOf(after.engine.steps())).toEqual(['first', 'second', 'third']);
  });
});

test.each([10, 1_000])(
  'an action during the replay of the saved session continues that session (written in %i ms)',
  async (writeInMs) => {
    const browser = new SlowBrowser();
    const before = openPage(browser);
    await pass(200);
    await soon(before.act('first'));
    await pass(1_000);
    before.reload();
    browser.delayInMs = 1_000;
    const { session, engine, act } = openPage(browser, 300);
    await pass(1_100);
    expect(kubectlCommandsOf(engine.steps())).toEqual([]);
    expect(session.state.isRestoring).toBe(true);
    browser.delayInMs = writeInMs;
    void act('second');
    await pass(3_000);
    expect(engine.steps().map(({ kind }) => kind)).toEqual(['act', 'act']);
    expect(session.state).toMatchObject({ branch: 'main', isRestoring: false });
  },
);

test('a second tab goes on by itself, and has the session as soon as the first is closed', async () => {
  const browser = new SlowBrowser();
  const first = openPage(browser);
  await pass(200);
  await soon(first.act('first'));
  const second = openPage(browser);
  await pass(60_000);
  await soon(second.act('second'));
  first.reload();
  await pass(200);
  expect(kubectlCommandsOf(second.engine.steps())).toEqual(['first', 'second']);
  second.reload();
  const third = openPage(browser);
  await pass(200);
  expect(kubectlCommandsOf(third.engine.steps())).toEqual(['first', 'second']);
});

test('playing does not hold back the place where it was paused', async () => {
  const browser = new SlowBrowser();
  const { session } = openPage(browser);
  await pass(200);
  session.playhead.play();
  await pass(500);
  session.playhead.pause();
  session.playhead.seek(11_000_000);
  await pass(600);
  const after = openPage(browser);
  session.leave();
  await pass(200);
  expect(after.session.playhead.us).toBe(11_000_000);
});

test.each([150, 900, 1_900])(
  'on a busy machine that writes in %i ms, what was seen outlives a killed browser',
  async (delayInMs) => {
    const browser = new SlowBrowser();
    const page = openPage(browser);
    await pass(200);
    browser.delayInMs = delayInMs;
    void page.act('seen');
    while (page.done.length === 0) await pass(10);
    page.kill(0);
    browser.loseNotes();
    const after = openPage(browser);
    await pass(5_000);
    expect(kubectlCommandsOf(after.engine.steps())).toEqual(['seen']);
  },
);

test('a storage that stalls holds up one act for two seconds, and the next ones not at all', async () => {
  const browser = new SlowBrowser();
  const { act, done } = openPage(browser);
  await pass(200);
  browser.delayInMs = 20_000;
  void act('first');
  await pass(2_010);
  void act('second');
  await pass(10);
  expect(done).toEqual(['first', 'second']);
});

/** A page is reloaded, or killed while it may still be writing. */
function end(page: ReturnType<typeof openPage>, roll: WordStream): void {
  if (roll.between(0, 1) === 0) page.reload();
  else page.kill(roll.between(0, 3));
}

/** A page is put away, as by a visit to another address, taken out again, and goes on acting; answers how many acts there were by then. */
async function putAway(
  { session, act }: ReturnType<typeof openPage>,
  roll: WordStream,
  before: number,
): Promise<number> {
  let count = before;
  session.leave();
  await pass(roll.between(0, 2_000));
  void session.comeBack();
  for (const end = count + roll.between(0, 3); count < end; await pass(roll.between(0, 3_000))) {
    count += 1;
    void act(`act ${count}`);
  }
  await pass(25_000);
  return count;
}

/** Whatever happens in whatever order: acts, late answers, pages that are closed, reloaded, killed, two at a time. */
test.each(Array.from({ length: testSize('SEEDS', 20, 200) }, (_, i) => i + 1))(
  'no act is lost, none is doubled (seed %i)',
  async (seed) => {
    const roll = new WordStream(new Int32Array(streamSeed(seed, 'late-storage')), 0);
    const browser = new SlowBrowser();
    const delays = [0, 5, 90, 150, 1_000, 5_000, 20_000];
    let pages = [openPage(browser, 20)];
    const visits = [...pages];
    let count = 0;
    for (let i = 0; i < 80; i += 1) {
      const page = pages[roll.between(0, pages.length - 1)];
      const what = roll.between(0, 11);
      browser.delayInMs = delays[roll.between(0, delays.length - 1)] ?? 0;
      if (page === undefined || (what === 0 && pages.length < 3)) {
        const opened = openPage(browser, roll.between(1, 200));
        pages.push(opened);
        visits.push(opened);
      } else if (what < 6) {
        count += 1;
        void page.act(`act ${count}`);
      } else if (what === 6) page.session.undo();
      else if (what === 7) void page.session.begin();
      else if (what === 8) {
        end(page, roll);
        pages = pages.filter((other) => other !== page);
      } else if (what === 9 && pages.length === 1) {
        count = await putAway(page, roll, count);
      }
      if (roll.between(0, 2) > 0) await pass(roll.between(1, 4) ** roll.between(1, 7));
    }
    await pass(100_000);
    for (const page of pages) page.reload();
    browser.delayInMs = 0;
    const last = openPage(browser);
    await pass(1_000);
    last.reload();
    const [kept = []] = browser.steps.map(kubectlCommandsOf);
    expect(kept).toEqual([...new Set(kept)]);
    for (const { done } of visits) expect(kept.filter((line) => done.includes(line))).toEqual(done);
  },
);
