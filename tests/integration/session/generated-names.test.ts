/** What the actions of released work do in this engine, compared with what they did then. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { openAsBranch } from '../../../src/app/share/open-moment.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import { compareRuns } from '../../../src/ui/session/open-moment.ts';
import { runActionAt } from '../../../src/ui/session/run-action-at.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { type Journal, memoryJournal, type SavedSession } from '../../../src/ui/storage/journal.ts';
import { decodeShareCode, encodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import {
  decodeMomentFile,
  decodeMomentHash,
  encodeMomentHash,
} from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { parseDatabaseContents } from '../../../src/ui/storage/storage-format.ts';

recordCoarseViewStates();

/** `current` and `steps` are the IndexedDB records. `transcript` is what the terminal showed in that release. */
interface Fixture {
  readonly current: unknown;
  readonly steps: readonly unknown[];
  readonly transcript: readonly string[];
  readonly link: string;
  readonly code: string;
  readonly file: string;
}

function fixtureOf(commit: string): Fixture {
  const folder = join(import.meta.dirname, '../../../src/host/testing/sessions');
  return JSON.parse(readFileSync(join(folder, `generated-names-${commit}.json`), 'utf8')) as Fixture;
}

function savedOf({ current, steps }: Fixture): SavedSession {
  const parsed = parseDatabaseContents({ records: new Map([['current', current]]), entries: steps }, true);
  if (parsed.current === null || parsed.news !== null) throw new Error('the fixture is not readable');
  return parsed.current;
}

async function whenOpen(session: Session): Promise<void> {
  do await engineIdle(session);
  while (session.state.engine !== 'ready');
}

async function openSaved(saved: SavedSession, journal: Journal = memoryJournal()): Promise<Session> {
  await journal.write({ behind: 0, taken: [], ...saved });
  const session = await openSession(journal);
  await whenOpen(session);
  return session;
}

async function openShared(moment: SharedMoment | null): Promise<Session> {
  if (moment === null) throw new Error('not a share link');
  const session = await openSession(memoryJournal(), moment);
  await compareRuns(session, moment);
  return session;
}

const END_US = 60_000_000;
const transcriptOf = ({ trace }: Session, us = END_US) =>
  trace.logsOf('t1', us).map(({ stream, text }) => `${stream} ${text}`);
const podsOf = ({ trace }: Session, name: string, us = END_US) =>
  trace.objectsAt(us, `pods/default/${name}-`).map(({ object }) => object as Pod);
const retargetedOf = ({ state }: Session) =>
  state.banners.find(({ id }) => id === 'retargeted')?.entries ?? [];

/** Numbers the generated names in order of appearance, and hides times of day, so that two runs can be compared. */
function normalized(transcript: readonly string[]): readonly string[] {
  const names: string[] = [];
  const numberOf = (name: string) => (names.includes(name) ? names.indexOf(name) : names.push(name) - 1);
  return transcript.map((line) =>
    line
      .replaceAll(/\b(shop|cart)-\w{6,10}(?:-\w{5})?/g, (name, owner: string) => `${owner}#${numberOf(name)}`)
      .replace(/\d\d:\d\d:\d\d/, 'TIME'),
  );
}

describe('saved work from commit 17f9e6c, whose names this engine no longer generates', () => {
  const fixture = fixtureOf('17f9e6c');
  const opened = openSaved(savedOf(fixture));

  test('every command has the same result, including the mistyped and the repeated one', async () => {
    const then = normalized(fixture.transcript);
    // That release had no `kubectl label`.
    const label = then.findIndex((line) => line.includes('not simulated yet'));
    const expected = then.toSpliced(label, 2, 'stdout pod/shop#2 labeled', 'exit 0');
    expect(normalized(transcriptOf(await opened))).toEqual(expected);
  });

  test('one Pod was deleted and replaced, and the ReplicaSet was scaled', async () => {
    const session = await opened;
    const before = new Set(podsOf(session, 'shop', 26_900_000).map(({ metadata }) => metadata.name));
    const after = podsOf(session, 'shop').map(({ metadata }) => metadata.name);
    expect([after.length, after.filter((name) => before.has(name)).length]).toEqual([3, 2]);
    const writes = session.trace.objectWrites.filter(({ key }) =>
      key.startsWith('replicasets.apps/default/cart'),
    );
    expect(writes).toContainEqual(
      expect.objectContaining({
        object: expect.objectContaining({ spec: expect.objectContaining({ replicas: 4 }) }),
      }),
    );
  });

  test('a banner names the actions of both branches, with their old names and the guesses first', async () => {
    expect(
      retargetedOf(await opened).map(({ action }) => action.retargeted?.map(({ from }) => from)),
    ).toEqual([
      ['shop-64f4789bd-fj65c'],
      ['shop-64f4789bd-mk2cs'],
      ['cart-8569c595f4-2pmvz', 'cart-8569c595f4-vrms9'],
      ['shop-64f4789bd-fj65c'],
      ['shop-64f4789bd-fj65c'],
      ['cart-8569c595f4'],
    ]);
  });

  test('a link made from it replays the same run, without a banner', async () => {
    const session = await opened;
    const there = await openShared(
      await decodeMomentHash(await encodeMomentHash(await currentMomentRecord(session))),
    );
    expect(transcriptOf(there)).toEqual(transcriptOf(session));
    expect(there.state.banners).toEqual([]);
  });

  test('opened from a file as a branch, it has the same results', async () => {
    const { steps, place } = savedOf(fixture);
    const session = await openSaved({ steps: [], place });
    await openAsBranch(session, { saved: { steps: steps.slice(0, 8), place }, view: {} });
    expect(transcriptOf(session)).toEqual(transcriptOf(await opened));
  });

  test('the second branch deletes both of its Pods', async () => {
    const session = await opened;
    session.switchBranch('branch-2');
    await engineIdle(session);
    const deleted = transcriptOf(session, 40_000_000).filter((line) =>
      /^stdout pod "cart-.*" deleted/.test(line),
    );
    expect(new Set(deleted).size).toBe(2);
  });

  test('without generated names, a banner says that it is from an earlier release', async () => {
    const { steps, place } = savedOf(fixture);
    const { state } = await openSaved({
      steps: steps.slice(0, 1),
      place: { ...place, playheadUs: 13_000_000 },
    });
    expect(state.banners).toMatchObject([{ text: { code: 'storage.earlier' } }]);
  });
});

describe('work from commit aae64b41', () => {
  const fixture = fixtureOf('aae64b41');
  const restartsOf = (session: Session) =>
    podsOf(session, 'shop').filter(({ status }) => status?.containerStatuses?.[0]?.restartCount === 1);

  // The invented name in the last command stays NotFound only while this engine reproduces the recorded run.
  test.each([
    ['saved work', () => openSaved(savedOf(fixture))],
    ['a link', async () => openShared(await decodeMomentHash(fixture.link))],
    ['a moment file', () => openShared(decodeMomentFile(fixture.file))],
  ])('%s: every command has the same result, and the container has crashed', async (_form, open) => {
    const session = await open();
    expect(normalized(transcriptOf(session))).toEqual(normalized(fixture.transcript));
    expect(restartsOf(session)).toHaveLength(1);
  });

  // The last command has an invented name. Without a fingerprint, it cannot be told from a real one.
  test('a share code: so has every command but the last', async () => {
    const session = await openShared(decodeShareCode(fixture.code));
    expect(normalized(transcriptOf(session, 45_900_000))).toEqual(
      normalized(fixture.transcript.slice(0, -3)),
    );
  });

  test('an invented name stays NotFound after the session is saved again', async () => {
    const journal = memoryJournal();
    const session = await openSaved(savedOf(fixture), journal);
    await session.saveNow();
    const reloaded = await openSession(journal);
    await whenOpen(reloaded);
    expect(transcriptOf(reloaded).at(-2)).toContain('NotFound');
    expect([session.state.banners, reloaded.state.banners]).toEqual([[], []]);
  });

  test('with other Pod names, exec and the fault reach the same Pod, and banners say what changed', async () => {
    const { steps, place } = savedOf(fixture);
    // Another seed stands for an engine that draws other names. The invented name cannot be told from a real one.
    const real = steps.filter((step) => !JSON.stringify(step).includes('q7w2z'));
    const session = await openSaved({ steps: real, place: { ...place, seed: 2 } });
    expect(normalized(transcriptOf(session))).toEqual(normalized(fixture.transcript.slice(0, -3)));
    expect(restartsOf(session).map(({ metadata }) => `stdout ${metadata.name}`)).toEqual([
      transcriptOf(session).at(-2),
    ]);
    expect(session.state.banners.map(({ text }) => text.code)).toEqual([
      'storage.differs',
      'storage.retargeted',
    ]);
  });
});

test('a name that the user types now is not retargeted: not at once, after a reload, or in a link or code', async () => {
  const { steps, place } = savedOf(fixtureOf('17f9e6c'));
  const journal = memoryJournal();
  const session = await openSaved(
    { steps: steps.slice(0, 1), place: { ...place, playheadUs: 20_000_000, playedTo: {} } },
    journal,
  );
  await runActionAt(session, 20_000_000, {
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl delete pod shop-64f4789bd-7fll5',
  });
  await session.waitForFrontier(21_000_000);
  session.playhead.seek(21_000_000);
  await session.saveNow();
  const record = await currentMomentRecord(session);
  const reloaded = await openSession(journal);
  await engineIdle(reloaded);
  const linked = await openShared(await decodeMomentHash(await encodeMomentHash(record)));
  const typed = await openShared(decodeShareCode(encodeShareCode(record)));
  for (const one of [session, reloaded, linked, typed])
    expect(transcriptOf(one).at(-2)).toContain('NotFound');
  for (const one of [reloaded, linked, typed]) expect(one.state.banners).toEqual([]);
});
