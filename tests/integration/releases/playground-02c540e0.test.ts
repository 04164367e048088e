/** Links, saved work and drafts from the built page of commit 02c540e0. */
import { expect, test } from 'vitest';
import { markEarlierRelease } from '../../../src/protocol/earlier-release.ts';
import { RELEASE } from '../../../src/protocol/release.ts';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { Drafts } from '../../../src/ui/storage/drafts.ts';
import { runFingerprint } from '../../../src/ui/storage/link/run-fingerprint.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import { RecordStore } from '../../../src/ui/storage/record-store.ts';
import { type Database, openSaved, openShared, settled, transcriptOf } from './open-session.ts';
import { fillDatabase, releasedData, type StorageItems, stubBrowser } from './released-data.ts';

recordCoarseViewStates();

interface Run {
  readonly link: string;
  readonly outcome: ReturnType<typeof outcomeOf>;
}

const OLD = releasedData('02c540e0', 'session') as {
  readonly runs: Record<'extensions' | 'helm' | 'ingress' | 'mixed', Run> &
    Record<'download' | 'kubeadm', Run & { readonly file: string; readonly code: string }>;
  /** Holds every run but the mixed one, each in its own world. */
  readonly database: Database;
  readonly localStorage: StorageItems;
};

const outcomeOf = (session: Session) => ({
  world: session.state.world,
  transcript: transcriptOf(session),
  objects: session.trace
    .objectsAt(session.playhead.us)
    .map(({ key }) => key)
    .filter((key) => key.includes('/default/') && !key.startsWith('events'))
    .sort(),
});

async function expectRun(session: Session, { link, outcome }: Run): Promise<void> {
  expect(outcomeOf(session)).toEqual(outcome);
  const run = runFingerprint(session.trace, session.playhead.us);
  expect({ release: '0.2.0+9ec666e7', run }).toEqual((await decodeMomentHash(link))?.made);
}

test.each(Object.entries(OLD.runs))('the %s link replays exactly', async (_name, run) => {
  await expectRun(await openShared(await decodeMomentHash(run.link)), run);
});

test.each(['download', 'kubeadm'] as const)(
  'the %s moment file and share code hold the same run as the link',
  async (name) => {
    const { link, file, code } = OLD.runs[name];
    const moment = await decodeMomentHash(link);
    expect(decodeMomentFile(file)).toEqual(moment);
    const { steps, place } = decodeShareCode(code).saved;
    const { seed, preset, playheadUs } = place;
    // A share code does not say which release wrote it.
    expect(markEarlierRelease(steps, moment?.made?.release, RELEASE)).toEqual(
      moment?.saved.steps.filter(({ kind }) => kind === 'act'),
    );
    expect(moment?.saved.place).toMatchObject({ seed, preset, playheadUs });
  },
);

test('saved work replays exactly in each of its worlds', async () => {
  const { kubeadm, download, extensions, helm, ingress } = OLD.runs;
  const session = await openSaved(OLD.database, OLD.localStorage);
  await expectRun(session, kubeadm);
  expect(session.state.branches.map(({ journal }) => journal.length)).toEqual([1, 2, 4]);
  for (const run of [download, extensions, helm, ingress]) {
    await session.changeWorld(run.outcome.world);
    await settled(session);
    await expectRun(session, run);
  }
});

test('the drafts of the Code tab, the manifest editor and vi are kept', async () => {
  stubBrowser({});
  await fillDatabase('kube-orrery-records', 1, releasedData('02c540e0', 'drafts') as { records: object });
  const drafts = new Drafts(new RecordStore(), 'playground');
  await drafts.loaded;
  expect(drafts.read('code/bin-packing')?.text).toMatch(/^\/\/ Keep 10%.*weight = 20;\n\/\/ 尚未加载$/s);
  expect(drafts.read('code.selected')?.text).toBe('bin-packing');
  expect(drafts.read('manifest')?.text).toBe('# 未应用的清单');
  expect(drafts.read(':/root/notes.txt')?.text).toBe('unsaved notes');
});
