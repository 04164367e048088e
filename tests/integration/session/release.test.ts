import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { releaseFingerprint } from '../../../scripts/build/release-plugin.ts';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { afterFirstPod, engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import { compareRuns } from '../../../src/ui/session/open-moment.ts';
import { memoryJournal, type SavedSession } from '../../../src/ui/storage/journal.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import {
  decodeMomentFile,
  decodeMomentHash,
  encodeMomentFile,
  encodeMomentHash,
} from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';

recordCoarseViewStates();

const CURRENT = `${manifest.version}+${releaseFingerprint()}`;

/** One session in all four forms, written by commit aae64b41. Never regenerate it. */
const OLD = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../src/host/testing/sessions/release-0.1.0.json'), 'utf8'),
) as { link: string; code: string; file: string; saved: SavedSession };

async function openShared(moment: SharedMoment | null) {
  if (moment === null) throw new Error('not a share link');
  const session = await openSession(memoryJournal(), moment);
  await compareRuns(session, moment);
  await engineIdle(session);
  return session;
}

async function openSaved({ steps, place }: SavedSession) {
  const journal = memoryJournal();
  await journal.write({ behind: 0, steps, taken: [], place });
  const session = await openSession(journal);
  await engineIdle(session);
  return session;
}

test('links, moment files and saved work record the version and the fingerprint', async () => {
  const journal = memoryJournal();
  const session = await afterFirstPod(journal);
  await session.saveNow();
  const record = await currentMomentRecord(session);
  const link = await encodeMomentHash(record);
  expect((await decodeMomentHash(link))?.made?.release).toBe(CURRENT);
  expect(decodeMomentFile(encodeMomentFile(record)).made?.release).toBe(CURRENT);
  expect((await journal.open()).current?.place.made?.release).toBe(CURRENT);

  // Longer links make denser QR codes.
  const plain = await encodeMomentHash({ ...record, release: manifest.version });
  expect(link.length - plain.length).toBeLessThanOrEqual(16);
});

describe('work from release 0.1.0 opens in full', () => {
  test.each([
    ['a link', async () => openShared(await decodeMomentHash(OLD.link)), ['three replicas']],
    ['a share code', () => openShared(decodeShareCode(OLD.code)), []],
    ['a moment file', () => openShared(decodeMomentFile(OLD.file)), ['three replicas']],
    ['saved work', () => openSaved(OLD.saved), ['three replicas']],
  ])('%s', async (_name, open, bookmarks) => {
    const { state, trace } = await open();
    expect(state.playheadUs).toBe(29_123_456);
    expect(state.branches.map(({ journal }) => journal.length)).toEqual([2]);
    expect(state.bookmarks.map(({ name }) => name)).toEqual(bookmarks);
    expect(trace.objectsAt(state.playheadUs, 'pods/default/')).toHaveLength(4);
  });
});

test('another fingerprint causes a banner only if the run differs', async () => {
  const session = await openShared(decodeMomentFile(OLD.file));
  const record = await currentMomentRecord(session);
  const release = `${manifest.version}+00000000`;
  const banners = async (run: string) => {
    const moment = decodeMomentFile(encodeMomentFile({ ...record, release, run }));
    const saved = { ...OLD.saved, place: { ...OLD.saved.place, made: { release, run } } };
    const sessions = [await openShared(moment), await openSaved(saved)];
    return sessions.map(({ state }) => state.banners.filter(({ id }) => id === 'moment'));
  };
  expect(await banners(String(record['run']))).toEqual([[], []]);
  expect(await banners('00000000')).toMatchObject([
    [{ text: { code: 'share.differs', params: { release, isOther: 1 } } }],
    [{ text: { code: 'storage.differs', params: { release } } }],
  ]);
});

test('work that this release saved is never said to come from another one', async () => {
  const made = { release: CURRENT, run: '00000000' };
  const { state } = await openSaved({ ...OLD.saved, place: { ...OLD.saved.place, made } });
  expect(state.banners).toEqual([]);
});
