import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { SessionRecord } from '../../../src/protocol/action.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { memoryJournal, type SessionPosition } from '../../../src/ui/storage/journal.ts';
import { encodeMomentHash, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import { compareRuns } from '../../../src/ui/session/open-moment.ts';
import { intactEntries } from '../../../src/ui/storage/step-log.ts';
import { TraceWindow } from '../../../src/ui/trace/trace-window.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import { afterFirstPod, engineIdle, hashAt, openSession } from '../../../src/host/testing/whole-session.ts';

const SESSIONS = join(import.meta.dirname, '../../../src/host/testing/sessions');
const kept = (name: string): unknown => JSON.parse(readFileSync(join(SESSIONS, name), 'utf8'));

/** A session in an engine of its own, and what it tells. */
function opened(record: SessionRecord, untilUs: number) {
  const trace = new TraceWindow();
  const updates: Update[] = [];
  const host = new SessionHost((update) => {
    updates.push(update);
    if (update.kind === 'trace') trace.apply(update);
  });
  host.handle({ kind: 'start', id: 1, record, untilUs });
  const branches = updates.find((update) => update.kind === 'branches');
  return { trace, branches, refused: updates.filter((update) => update.kind === 'refused') };
}

describe('a session as an earlier release kept it opens', () => {
  test('in format 1', () => {
    const { record, playheadUs } = kept('format-1.json') as { record: SessionRecord; playheadUs: number };
    const { trace, refused } = opened(record, playheadUs);
    expect(refused).toEqual([]);
    expect(trace.objectAt('pods/default/web', playheadUs)?.object).toMatchObject({
      status: { phase: 'Running' },
    });
  });

  test('in format 2, with its branches, names and acts on single messages', () => {
    const { current, steps } = kept('format-2.json') as {
      current: SessionPosition;
      steps: readonly unknown[];
    };
    const whole = intactEntries(steps);
    expect(whole).toHaveLength(steps.length);
    const record = { version: 2, ...current, steps: whole.map(({ step }) => step) } as const;
    const { trace, branches, refused } = opened(record, current.playheadUs);
    expect(refused).toEqual([]);
    expect(branches?.current).toBe('branch-2');
    expect(branches?.branches.map(({ name, journal, canRedo }) => [name, journal.length, canRedo])).toEqual([
      ['main', 1, false],
      ['late', 3, true],
    ]);
    expect(trace.objectsAt(25_000_000, 'pods/default/shop-')).toHaveLength(3);
  });
});

/** One address a line, each with a line before it that says what it opens. They are never made anew. */
const ADDRESSES = readFileSync(join(SESSIONS, 'addresses.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '');

describe('an address that was once given opens for ever', () => {
  const pairs = ADDRESSES.flatMap((line, i) =>
    line.startsWith('#v') ? [[ADDRESSES[i - 1] ?? '', line] as const] : [],
  );
  test.each(pairs)('%s', async (wanted, address) => {
    const moment = await decodeMomentHash(address);
    const session = await openSession(memoryJournal(), moment);
    await engineIdle(session);
    const { branches, playheadUs, locale, bookmarks } = session.state;
    // Their names are drawn by lot: another engine may draw others.
    const pods = session.trace.objectsAt(playheadUs, 'pods/').length;
    const acts = branches.map(({ name, journal }) => `${name} ${journal.length}`).join();
    const opened = [
      playheadUs,
      acts,
      moment?.view.depth,
      locale,
      ...bookmarks.map(({ name }) => name),
      `${pods} ${pods === 1 ? 'Pod' : 'Pods'}`,
    ].join(', ');
    expect(opened).toBe(wanted);
  });
});

describe('a moment of a whole session', () => {
  test('opens at the same instant in the same state, and its run is known to be the same', async () => {
    const session = await afterFirstPod();
    session.playhead.seek(18_000_000);
    session.mark('before the fork');
    session.playhead.seek(15_000_000);
    await session.kubectl('kubectl delete pod web --now');
    await engineIdle(session);
    session.renameBranch('branch-2', 'no web');
    await engineIdle(session);
    await session.waitForFrontier(17_000_000);
    session.playhead.seek(16_123_456);
    session.set({
      locale: 'zh-CN',
      place: { kind: 'lesson', id: 'gone', title: { en: '', 'zh-CN': '' }, step: 1 },
    });
    const moment = await decodeMomentHash(await encodeMomentHash(await currentMomentRecord(session)));
    if (moment === null) throw new Error('what was shared is no moment');

    expect(moment.view.lesson).toBe('gone');
    const there = await openSession(memoryJournal(), moment);
    await compareRuns(there, moment);
    expect(there.state).toMatchObject({
      playheadUs: 16_123_456,
      locale: 'zh-CN',
      banners: [],
    });
    expect(there.state.branches.map(({ name }) => name)).toEqual(['no web']);
    expect(there.state.bookmarks).toEqual([]);
    expect(await hashAt(there, 16_123_456)).toBe(await hashAt(session, 16_123_456));

    await compareRuns(there, { ...moment, made: { release: '0.0.9', run: '00000000' } });
    expect(there.state.banners).toMatchObject([{ id: 'moment', text: { params: { release: '0.0.9' } } }]);
  });
});

test('a kept session that comes out otherwise in this release says so, and one that does not is silent', async () => {
  const journal = memoryJournal();
  const session = await afterFirstPod(journal);
  session.playhead.seek(14_123_456);
  await session.saveNow();
  const { current } = await journal.open();
  if (current === null) throw new Error('nothing was kept');
  const bannersAfter = async (made: SessionPosition['made']) => {
    const kept = memoryJournal();
    const place = { ...current.place, ...(made === undefined ? {} : { made }) };
    await kept.write({ behind: 0, steps: current.steps, taken: [], place });
    const again = await openSession(kept);
    await engineIdle(again);
    return again.state.banners.filter(({ id }) => id === 'moment');
  };
  expect(await bannersAfter(undefined)).toEqual([]);
  expect(await bannersAfter({ release: '0.0.9', run: '00000000' })).toMatchObject([
    { text: { params: { release: '0.0.9' } } },
  ]);
});
