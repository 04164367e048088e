/** Playground work of commit 43624241 with a bare `kubectl drain`, which fails on today's kubeadm cluster. */
import { expect, test } from 'vitest';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import type { RestoreSessionBanner } from '../../../src/ui/session/banners.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { guestSessionOf } from '../../../src/ui/storage/guest-session.ts';
import { decodeShareCode, encodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import {
  decodeMomentFile,
  decodeMomentHash,
  encodeMomentFile,
} from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { type Database, openPage, openSaved, openShared, settled, transcriptOf } from './open-session.ts';
import { releasedData, type StorageItems } from './released-data.ts';

recordCoarseViewStates();

const OLD = releasedData('43624241', 'kubeadm-session') as {
  readonly link: string;
  readonly file: string;
  readonly code: string;
  /** A session with a reset, and an inactive one. */
  readonly database: Database;
  /** The same, after the user opened the link and ran a command in it. */
  readonly databaseWithLink: Database;
  readonly localStorage: StorageItems;
  readonly transcripts: Record<'main' | 'branch-2' | 'kubeadm+metrics' | 'link', readonly string[]>;
};

const LEGACY = 'kubeadm+legacy';

const actionCounts = ({ state }: Session) => state.branches.map(({ journal }) => journal.length);

async function followBanner(session: Session, world: string): Promise<void> {
  (session.state.banners.find(({ id }) => id === 'session') as RestoreSessionBanner).back.go();
  await expect.poll(() => session.state.world).toBe(world);
  await settled(session);
}

test('a link keeps its results, and its cluster when it is shared again', async () => {
  const session = await openShared(await decodeMomentHash(OLD.link));
  expect(transcriptOf(session)).toEqual(OLD.transcripts.link);
  const record = await currentMomentRecord(session);
  expect(decodeMomentFile(encodeMomentFile(record)).saved.place.preset).toBe(LEGACY);
  expect(decodeShareCode(encodeShareCode(record)).saved.place.preset).toBe(LEGACY);
});

test('a moment file is migrated, but a share code names no release', () => {
  expect(decodeMomentFile(OLD.file).saved.place.preset).toBe(LEGACY);
  expect(decodeShareCode(OLD.code).saved.place.preset).toBe('kubeadm');
});

test('saved work keeps its results on every branch and in every world after it is saved again', async () => {
  const first = await openSaved(OLD.database, OLD.localStorage);
  expect(transcriptOf(first)).toEqual(OLD.transcripts['branch-2']);
  await first.saveNow();
  first.leave();

  const session = await openPage();
  expect(transcriptOf(session)).toEqual(OLD.transcripts['branch-2']);
  session.switchBranch('main');
  await expect.poll(() => transcriptOf(session)).toEqual(OLD.transcripts.main);

  await session.changeWorld('kubeadm+metrics');
  await settled(session);
  expect(actionCounts(session)).toEqual([0]);
  await followBanner(session, 'kubeadm+metrics+legacy');
  // This session was saved with its playhead at the start of the drain.
  await session.waitForFrontier(13_000_000);
  expect(transcriptOf(session, 13_000_000)).toEqual(OLD.transcripts['kubeadm+metrics']);
});

test('Reset starts a fresh cluster of today, and keeps the work in both', async () => {
  const session = await openSaved(OLD.database, OLD.localStorage);
  await Promise.all([session.reset(), session.kubectl('kubectl create namespace new')]);
  await settled(session);
  expect([session.state.world, actionCounts(session)]).toEqual(['kubeadm', [1]]);
  await followBanner(session, LEGACY);
  expect(actionCounts(session)).toEqual([1, 3]);
  await session.reset();
  await settled(session);
  expect([session.state.world, actionCounts(session)]).toEqual(['kubeadm', [1, 0]]);
});

test('work in a link still belongs to that link, and leads back to the user’s own session', async () => {
  const session = await openSaved(OLD.databaseWithLink, {});
  expect([session.state.world, actionCounts(session)]).toEqual([LEGACY, [8]]);
  const { guest } = guestSessionOf((await decodeMomentHash(OLD.link)) as SharedMoment).place;
  expect(OLD.databaseWithLink.session).toMatchObject({ current: { guest } });
  session.state.banners.find(({ id }) => id === 'session')?.back?.go();
  await settled(session);
  expect(transcriptOf(session)).toEqual(OLD.transcripts['branch-2']);
});
