import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  DEFAULT_ARRANGEMENT,
  afterEngineStep,
  afterCardMove,
  type CardMoves,
  afterUndoRedo,
} from './card-arrangement.ts';
import { openPage } from '../session/testing/open-page.ts';
import { SlowBrowser } from '../session/testing/slow-browser.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const settled = () => vi.advanceTimersByTimeAsync(200);
const ONE: CardMoves = { 'story kubectl': [0, -80] };
const TWO: CardMoves = { ...ONE, 'story etcd': [40, 0] };

test('moves and acts are undone and redone in the order in which they were done, over a reload; the engine hears of no move', async () => {
  const browser = new SlowBrowser();
  const first = openPage(browser);
  await settled();
  first.session.arrange(ONE);
  void first.act('run');
  await settled();
  first.session.arrange(TWO);
  await settled();
  first.reload();
  const { session, engine } = openPage(browser);
  await settled();
  const seen = [];
  for (const turn of ['undo', 'undo', 'undo', 'redo', 'redo', 'redo'] as const) {
    session[turn]();
    await settled();
    seen.push([
      session.state.arrangement.moves,
      engine
        .steps()
        .map(({ kind }) => kind)
        .join(' '),
    ]);
  }
  expect(seen).toEqual([
    [ONE, 'act'],
    [ONE, 'act undo'],
    [{}, 'act undo'],
    [ONE, 'act undo'],
    [ONE, 'act undo redo'],
    [TWO, 'act undo redo'],
  ]);
});

test('a session in which only a card was moved is kept, also while another world is open', async () => {
  const browser = new SlowBrowser();
  const first = openPage(browser);
  await settled();
  first.session.arrange(ONE);
  await settled();
  first.reload();
  const { session } = openPage(browser);
  await settled();
  const seen = [session.state.arrangement.moves];
  for (const world of ['nodes-50', 'standard']) {
    void session.changeWorld(world);
    await settled();
    seen.push(session.state.arrangement.moves);
  }
  expect(seen).toEqual([ONE, {}, ONE]);
});

test('an act that cannot be undone on this branch does not hide the move before it', () => {
  const { after, isMove } = afterUndoRedo(
    afterEngineStep(afterCardMove(DEFAULT_ARRANGEMENT, ONE)),
    'done',
    false,
  );
  expect([isMove, after.moves]).toEqual([true, {}]);
});

test('an act ends the way forward to a move that was undone', () => {
  const undone = afterUndoRedo(afterCardMove(DEFAULT_ARRANGEMENT, ONE), 'done', true).after;
  expect(afterUndoRedo(undone, 'undone', true).isMove).toBe(true);
  expect(afterUndoRedo(afterEngineStep(undone), 'undone', true).isMove).toBe(false);
});
