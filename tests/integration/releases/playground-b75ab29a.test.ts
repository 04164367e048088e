/** Links, saved work and lesson progress from the built page of commit b75ab29a. */
import { expect, test, vi } from 'vitest';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { readProgressFile } from '../../../src/ui/learn/index/progress-file.ts';
import { storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile } from '../../../src/ui/storage/link/url-hash.ts';
import { type Database, openSaved, settled } from './open-session.ts';
import {
  expectLessonStep,
  expectOutcome,
  momentOf,
  open,
  openLink,
  type Outcome,
  type Run,
} from './recorded-runs.ts';
import { releasedData, type StorageItems, stubBrowser } from './released-data.ts';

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

/** Other tests replay the same actions as these two. */
const IN_FULL_RUN = IS_FULL_RUN ? (['handsOn', 'firstPod'] as const) : [];

test.each(['twoTerminals', ...IN_FULL_RUN] as const)('the %s link replays exactly', async (name) => {
  const { state } = await openLink(OLD.runs[name]);
  expect(state).toMatchObject({ place: { kind: 'playground' }, canvas: { kind: 'cluster' } });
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

test('a replay link from inside two expanded steps opens the step that contains its instant', async () => {
  const { replay } = OLD.runs;
  const { state, storySteps, playhead } = await openLink(replay);
  expect(state.replay).not.toBeNull();
  expect(storyStepAt(storySteps, playhead.us)?.kind).toBe('replay');
});

test('a lesson link opens at its step', async () => {
  await expectLessonStep(await openLink(OLD.runs.lesson), OLD.runs.lesson.step);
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
