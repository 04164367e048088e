/** Links, saved work, drafts and lesson progress from the built page of commit f1f124c66. */
import { expect, test, vi } from 'vitest';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { readProgressFile } from '../../../src/ui/learn/index/progress-file.ts';
import { storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { Drafts } from '../../../src/ui/storage/drafts.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { decodeMomentFile } from '../../../src/ui/storage/link/url-hash.ts';
import { RecordStore } from '../../../src/ui/storage/record-store.ts';
import { type Database, openSaved } from './open-session.ts';
import {
  expectLessonStep,
  expectOutcome,
  momentOf,
  open,
  openLink,
  type Outcome,
  type Run,
} from './recorded-runs.ts';
import { fillDatabase, releasedData, type StorageItems, stubBrowser } from './released-data.ts';

const OLD = releasedData('f1f124c66', 'session') as {
  readonly runs: {
    readonly firstPod: Run & { readonly code: string };
    /** The last step of a Deployment's replay. */
    readonly outcome: Run;
    /** Declares `figures/images.yaml`, and runs three of its tags. */
    readonly images: Run & { readonly file: string };
    readonly lesson: Run & { readonly step: string };
  };
  /** Has `images`, and a second cluster that the user named. */
  readonly database: Database;
  readonly localStorage: StorageItems;
  readonly branches: readonly { readonly id: string; readonly name: string; readonly actions: number }[];
  readonly saved: Outcome;
};

test('a link with declared images has the same actions as its moment file', async () => {
  const { images } = OLD.runs;
  expect(decodeMomentFile(images.file)).toEqual(await momentOf(images));
  // The saved work has the same run.
  if (IS_FULL_RUN) await openLink(images);
});

test('a replay link opens at the Outcome', async () => {
  const { state, storySteps, playhead } = await openLink(OLD.runs.outcome);
  expect(state.replay).not.toBeNull();
  expect(storyStepAt(storySteps, playhead.us)).toMatchObject({ chapter: 'end' });
});

test('a lesson link opens at its step', async () => {
  await expectLessonStep(await openLink(OLD.runs.lesson), OLD.runs.lesson.step);
});

test('a share code replays exactly', async () => {
  const { code, outcome } = OLD.runs.firstPod;
  expectOutcome(await open(decodeShareCode(code)), outcome);
});

test('saved work opens with its declared images and both clusters, and replays exactly', async () => {
  const session = await openSaved(OLD.database, OLD.localStorage);
  expectOutcome(session, OLD.saved);
  const { branches } = session.state;
  expect(branches.map(({ id, name, journal }) => ({ id, name, actions: journal.length }))).toEqual(
    OLD.branches,
  );
  expect(session.savedClusters()).toHaveLength(2);
});

test('the drafts of the manifest editor and vi are kept', async () => {
  stubBrowser({});
  await fillDatabase('kube-orrery-records', 1, releasedData('f1f124c66', 'drafts') as { records: object });
  const drafts = new Drafts(new RecordStore(), 'playground');
  await drafts.loaded;
  expect(drafts.read('manifest')?.text).toBe('# 未应用的清单');
  expect(drafts.read(':/root/notes.txt')?.text).toBe('unsaved notes');
});

test('lesson progress is read from the browser and from a file', async () => {
  const { file, localStorage } = releasedData('f1f124c66', 'lesson-progress') as {
    readonly file: string;
    readonly localStorage: StorageItems;
  };
  expect(readProgressFile(file)).toMatchObject({ 'it-comes-back': { step: 4, isDone: false } });
  stubBrowser(localStorage);
  // The module reads storage only once.
  vi.resetModules();
  const { savedProgressOf } = await import('../../../src/ui/lesson-state/progress.ts');
  expect(savedProgressOf('it-comes-back')).toMatchObject({ step: 4, isDone: false });
});
