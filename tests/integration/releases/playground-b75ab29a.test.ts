/** Links, saved work and lesson progress from the built page of commit b75ab29a. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openMoment } from '../../../src/app/share/open-moment.ts';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { openSession } from '../../../src/host/testing/whole-session.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { openLesson } from '../../../src/lessons/catalog.ts';
import { hasStepId } from '../../../src/lessons/format/step-ids.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { readProgressFile } from '../../../src/ui/learn/index/progress-file.ts';
import { lessonMomentAt, lessonNarrationOf } from '../../../src/ui/lesson-state/lesson-narration.ts';
import { storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { lessonOf } from '../../../src/ui/session/place.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile, decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { type Database, openSaved, settled, transcriptOf } from './open-session.ts';
import { releasedData, type StorageItems, stubBrowser } from './released-data.ts';

interface Outcome {
  readonly world: string;
  readonly playheadUs: number;
  readonly transcript: readonly string[];
  /** The nodes and the objects of the default namespace. A Pod also has its phase and its node. */
  readonly objects: readonly string[];
}

interface Run {
  readonly link: string;
  readonly outcome: Outcome;
}

const OLD = releasedData('b75ab29a', 'session') as {
  readonly runs: Record<'handsOn' | 'schedulers' | 'plugin' | 'twoTerminals', Run> & {
    /** Continues `handsOn` with a file, a bookmark and a fault on a branch. */
    readonly outage: Run & { readonly file: string };
    readonly firstPod: Run & { readonly code: string };
    readonly replay: Run & { readonly caption: string };
    readonly lesson: Run & { readonly step: string };
  };
  /** Has the branches `main`, `outage` and `fromFile`, and `schedulers` and `plugin` in their own worlds. */
  readonly database: Database;
  readonly localStorage: StorageItems;
  readonly branches: readonly { readonly id: string; readonly name: string; readonly actions: number }[];
  readonly main: Outcome;
  /** `handsOn`, opened from a moment file as a branch, and one more command. */
  readonly fromFile: Outcome;
};

function describeObject({ key, object }: { readonly key: string; readonly object: unknown }): string {
  if (!key.startsWith('pods/')) return key;
  const { status, spec } = object as Pod;
  return [key, status?.phase, spec.nodeName].filter(Boolean).join(' ');
}

function expectOutcome(session: Session, outcome: Outcome): void {
  const objects = session.trace
    .objectsAt(session.playhead.us)
    .filter(
      ({ key }) => key.startsWith('nodes/') || (key.includes('/default/') && !key.startsWith('events')),
    );
  expect({
    world: session.state.world,
    playheadUs: Math.floor(session.playhead.us),
    transcript: transcriptOf(session),
    objects: objects.map(describeObject).sort(),
  }).toEqual(outcome);
  // A run that differs from the recorded one gets a banner. Those for a switch are no warnings.
  expect(session.state.banners.filter(({ id }) => id !== 'branch' && id !== 'world')).toEqual([]);
}

const momentOf = ({ link }: Run) => decodeMomentHash(link.slice(link.indexOf('#')));

async function open(moment: SharedMoment | null): Promise<Session> {
  if (moment === null) throw new Error('not a share link');
  const session = await openSession(memoryJournal(), moment);
  onTestFinished(() => session.leave());
  expect(await openMoment(session, moment)).toBe(true);
  await settled(session);
  return session;
}

async function openLink(run: Run): Promise<Session> {
  const session = await open(await momentOf(run));
  expectOutcome(session, run.outcome);
  return session;
}

/** Other tests replay the same actions as these two. */
const IN_FULL_RUN = IS_FULL_RUN ? (['handsOn', 'firstPod'] as const) : [];

test.each(['twoTerminals', ...IN_FULL_RUN] as const)('the %s link replays exactly', async (name) => {
  const { state } = await openLink(OLD.runs[name]);
  expect(state).toMatchObject({ place: { kind: 'playground' }, canvas: { kind: 'cluster' }, depth: 2 });
});

test('a link keeps its branch and bookmark, and its moment file holds the same', async () => {
  const { outage } = OLD.runs;
  const { state } = await openLink(outage);
  expect(state.branches.map(({ name }) => name)).toEqual(['节点故障']);
  expect(state.bookmarks.map(({ name }) => name)).toEqual(['Before the outage']);
  expect(decodeMomentFile(outage.file)).toEqual(await momentOf(outage));
});

test('a link with a second scheduler and five etcd members opens the Architecture view', async () => {
  const { state } = await openLink(OLD.runs.schedulers);
  expect(state).toMatchObject({ canvas: { kind: 'architecture', layer: 'control' } });
});

test('a link with a scheduler plugin opens its code', async () => {
  const { state } = await openLink(OLD.runs.plugin);
  expect(state).toMatchObject({ bottomTab: 'code', codeFile: 'bin-packing' });
});

test('a replay link opens the step inside two expansions', async () => {
  const { replay } = OLD.runs;
  const { state, storySteps, playhead } = await openLink(replay);
  expect(state.replay?.story.expansions).toHaveLength(2);
  const step = storyStepAt(storySteps, playhead.us);
  // Only the name of the scheduling phase, because the wording may improve.
  const [phase = ''] = replay.caption.split(':');
  expect(step && translatorFor('en').say(step.what)).toContain(phase);
});

test('a lesson link opens at its step', async () => {
  const { state, wholeTrace, playhead } = await openLink(OLD.runs.lesson);
  const lesson = await openLesson(lessonOf(state) ?? '');
  const moments = lesson ? lessonNarrationOf(lesson).progress(wholeTrace).moments : [];
  const { step } = lessonMomentAt(moments, playhead.us) ?? {};
  expect(step && hasStepId(step, OLD.runs.lesson.step), `it is at "${step?.text}"`).toBe(true);
});

test('a share code replays exactly', async () => {
  const { code, outcome } = OLD.runs.firstPod;
  expectOutcome(await open(decodeShareCode(code)), outcome);
});

test('saved work opens with all its branches, and replays exactly', async () => {
  const { outage, schedulers, plugin } = OLD.runs;
  const session = await openSaved(OLD.database, OLD.localStorage);
  expectOutcome(session, OLD.fromFile);
  const { branches } = session.state;
  expect(branches.map(({ id, name, journal }) => ({ id, name, actions: journal.length }))).toEqual(
    OLD.branches,
  );

  // The links have the same runs, so only a full run spends the time on the other branches and worlds.
  const others: Readonly<Record<string, Outcome>> = IS_FULL_RUN
    ? { 'branch-2': outage.outcome, main: OLD.main }
    : {};
  for (const [branch, outcome] of Object.entries(others)) {
    session.switchBranch(branch);
    await expect.poll(() => session.state.branch, { timeout: 60_000 }).toBe(branch);
    await settled(session);
    await session.waitForFrontier(outcome.playheadUs);
    session.playhead.seek(outcome.playheadUs);
    expectOutcome(session, outcome);
  }

  for (const { outcome } of IS_FULL_RUN ? [schedulers, plugin] : []) {
    await session.changeWorld(outcome.world);
    await settled(session);
    expectOutcome(session, outcome);
  }
});

test('lesson progress is read from the browser and from a file', async () => {
  const { file, localStorage } = releasedData('b75ab29a', 'lesson-progress') as {
    readonly file: string;
    readonly localStorage: StorageItems;
  };
  expect(readProgressFile(file)).toMatchObject({ 'first-pod': { step: 6, isDone: false } });
  stubBrowser(localStorage);
  // The module reads storage only once.
  vi.resetModules();
  const { savedProgressOf } = await import('../../../src/ui/lesson-state/progress.ts');
  expect(savedProgressOf('first-pod')).toMatchObject({ step: 6, branch: 'branch-2', world: 'standard' });
});
