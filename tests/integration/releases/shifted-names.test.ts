/** Work whose Pods would get other names today, because 0.4.0 added an Event for stand-in images. */
import { expect, onTestFinished, test } from 'vitest';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { openSession } from '../../../src/host/testing/whole-session.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { RELEASE } from '../../../src/protocol/release.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import { runActionAt } from '../../../src/ui/session/run-action-at.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { type Journal, memoryJournal } from '../../../src/ui/storage/journal.ts';
import { parseMomentRecord } from '../../../src/ui/storage/link/moment-record.ts';
import { decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { gradeHandIn } from './grade-hand-in.ts';
import { openShared, settled } from './open-session.ts';
import { releasedData } from './released-data.ts';

recordCoarseViewStates();

/** In both, `web` is scaled from 2 to 3 after a stand-in has started, and the new Pod is labelled. */
const OLD = releasedData('b75ab29a', 'stand-in') as {
  readonly assignment: string;
  readonly link: string;
  /** Scored 100. Its last action deletes the two old Pods. */
  readonly handIn: { readonly attempts: readonly [{ readonly actions: readonly unknown[] }] };
};
const MOMENT = (await decodeMomentHash(OLD.link.slice(OLD.link.indexOf('#')))) as SharedMoment;
const [ATTEMPT] = OLD.handIn.attempts;
const MEANT = 'web-cf95cb78f-8q5w2';
const SHIFTED = 'web-cf95cb78f-xhvz8';

const podsOf = ({ trace }: Session, us: number) =>
  trace.objectsAt(us, 'pods/default/web-').map(({ object }) => object as Pod);
const markedPodsOf = (session: Session, us = MOMENT.saved.place.playheadUs) =>
  podsOf(session, us).flatMap(({ metadata }) => (metadata.labels?.['mark'] ? [metadata.name] : []));
const bannerOf = ({ state }: Session) => state.banners.find(({ id }) => id === 'retargeted');

/** The link's steps as a release saved them. */
async function savedBy(release: string): Promise<Journal> {
  const journal = memoryJournal();
  const steps = MOMENT.saved.steps.map((step) => {
    if (step.kind !== 'act') return step;
    const { release: _release, ...action } = step.action;
    return { ...step, action };
  });
  const place = { ...MOMENT.saved.place, made: { release, run: MOMENT.made?.run ?? '' } };
  await journal.write({ behind: 0, taken: [], steps, place });
  return journal;
}

async function reload(journal: Journal): Promise<Session> {
  const session = await openSession(journal);
  onTestFinished(() => session.leave());
  await settled(session);
  return session;
}

const grade = (changes: object, attempt: object = {}) =>
  gradeHandIn(
    OLD.assignment,
    JSON.stringify({ ...OLD.handIn, ...changes, attempts: [{ ...ATTEMPT, ...attempt }] }),
  );

test('a link replays with its own names, and so does a new link to it', async () => {
  const session = await openShared(MOMENT);
  const again = await openShared(
    parseMomentRecord(JSON.parse(JSON.stringify(await currentMomentRecord(session)))),
  );
  for (const one of [session, again]) expect([markedPodsOf(one), one.state.banners]).toEqual([[MEANT], []]);
});

test('saved work keeps its names after this release has saved it, and new actions get the new Event', async () => {
  const journal = await savedBy('0.3.0+c48b4743');
  const session = await reload(journal);
  const atUs = MOMENT.saved.place.playheadUs;
  const hasNotice = (one: Session, us: number) =>
    one.trace
      .objectsAt(us, 'events/')
      .some(({ object }) => (object as { reason: string }).reason === 'NotSimulated');
  await runActionAt(session, atUs, {
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl run new --image=acme/new:1',
  });
  await session.waitForFrontier(atUs + 15_000_000);
  session.playhead.seek(atUs + 15_000_000);
  await session.saveNow();
  expect((await journal.open()).current?.place.made?.release).toBe(RELEASE);
  const reloaded = await reload(journal);
  expect([markedPodsOf(reloaded), reloaded.state.banners]).toEqual([[MEANT], []]);
  expect([hasNotice(reloaded, atUs), hasNotice(reloaded, atUs + 15_000_000)]).toEqual([false, true]);
});

test('if 0.4.0 has saved it since, the newest Pod is labelled, and a banner lists the guess first', async () => {
  const session = await reload(await savedBy('0.4.0+77fe7600'));
  expect(markedPodsOf(session)).toEqual([SHIFTED]);
  expect(bannerOf(session)).toMatchObject({
    tone: 'problem',
    entries: [
      { action: { retargeted: [{ from: 'late-f789dfccb-gzx82', isGuess: true }] } },
      { action: { retargeted: [{ from: MEANT, to: SHIFTED }] } },
    ],
  });
});

test('a hand-in scores what it did', async () => {
  const { graded, flags } = await grade({});
  expect([graded.grade.score, flags.map(({ code }) => code)]).toEqual([100, ['grading.flag.otherRelease']]);
});

test('so does one that 0.4.0 made from the same attempt, because its last action names the other Pods', async () => {
  const { graded } = await grade({ release: '0.4.0+77fe7600' });
  expect([graded.grade.score, graded.uncertain]).toEqual([100, []]);
});

test('without that action, the grade is uncertain, and the teacher sees the command and both scores', async () => {
  const actions = ATTEMPT.actions.slice(0, -1);
  const { flags } = await grade({ release: '0.4.0+77fe7600' }, { actions, seenScore: 95 });
  expect(flags.slice(0, 2)).toEqual([
    {
      code: 'grading.flag.uncertainTarget',
      params: { lab: 'mark', n: 1, actions: 'kubectl label pod web-7d876db474-z4gsj mark=mine' },
    },
    { code: 'grading.flag.otherScore', params: { lab: 'mark', seen: 95, score: 100 } },
  ]);
});

test.each([0, 1, 2])('a new action finds Pod number %i again when all names differ', async (nth) => {
  const session = await openSession();
  const type = (us: number, line: string) =>
    runActionAt(session, us, { kind: 'kubectl', session: 't1', line });
  await type(13_000_000, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await session.waitForFrontier(20_000_000);
  const inOrder = ({ trace }: Session) => [
    ...new Set(trace.objectWrites.flatMap(({ key }) => /^pods\/default\/(.*)/.exec(key)?.[1] ?? [])),
  ];
  await type(20_000_000, `kubectl label pod ${inOrder(session)[nth]} mark=mine`);
  await session.waitForFrontier(21_000_000);
  const record = await currentMomentRecord(session, { atUs: 21_000_000 });
  // Another seed stands for a release that draws other numbers.
  const other = await openShared(parseMomentRecord(JSON.parse(JSON.stringify({ ...record, seed: 4 }))));
  expect(inOrder(other)).not.toContain(inOrder(session)[nth]);
  expect(markedPodsOf(other, 21_000_000)).toEqual([inOrder(other)[nth]]);
  expect(bannerOf(other)?.tone).toBe('note');
  const shared = await openShared(parseMomentRecord(await currentMomentRecord(other)));
  expect([markedPodsOf(shared, 21_000_000), shared.state.banners]).toEqual([[inOrder(other)[nth]], []]);
});
