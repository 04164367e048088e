/** What the page of release 1.0.0 wrote. Its labs are in labs.test.ts, and its figure block in figures.test.ts. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { readMomentFile } from '../../../src/app/share/read-moment-file.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import { openHeadlessRun } from '../../../src/ui/figure/headless-run.ts';
import { playRun } from '../../../src/ui/figure/play-run.ts';
import { importLessonFile } from '../../../src/ui/learn/editor/open-lesson.ts';
import { readProgressFile } from '../../../src/ui/learn/index/progress-file.ts';
import { answerProblems } from '../../../src/ui/learn/player/testing/answer-problems.ts';
import { Frames, openSession, runLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';
import { decodePlaylistHash } from '../../../src/ui/lecture/playlist/playlist-link.ts';
import { readTerminalFiles } from '../../../src/ui/session/file-edits.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { Drafts } from '../../../src/ui/storage/drafts.ts';
import { parseRunLink } from '../../../src/ui/storage/link/run-link.ts';
import { decodeShareCode } from '../../../src/ui/storage/link/share-code.ts';
import { RecordStore } from '../../../src/ui/storage/record-store.ts';
import { type Database, openSaved } from './open-session.ts';
import { expectOutcome, momentOf, open, openLink, type Outcome, type Run } from './recorded-runs.ts';
import { fillDatabase, releasedData, releasedPath, type StorageItems, stubBrowser } from './released-data.ts';

const OLD = releasedData('4c68ec8f2', 'session') as {
  readonly firstPod: { readonly code: string; readonly outcome: Outcome };
  /** Opens a folder, builds its image with `COPY .`, loads and deploys it, and makes a Secret of its `.env`. */
  readonly folder: Run & Readonly<Record<'file' | 'traceHead' | 'runLink', string>>;
  /** Has `folder`, on the last of three branches. */
  readonly database: Database;
  readonly localStorage: StorageItems;
  readonly records: object;
};

const TEACHING = releasedData('4c68ec8f2', 'teaching') as {
  readonly playlist: { readonly link: string; readonly file: string };
  readonly progressFile: string;
  readonly localStorage: StorageItems;
};

const FILES = {
  'site/.env': 'PASSWORD=made-up-password\n',
  'site/index.html': '<h1>你好</h1>\n',
  'site/notes.md': 'No command reads this file.\n',
};

async function expectFiles(session: Session): Promise<void> {
  const paths = Object.keys(FILES).map((path) => `/root/${path}`);
  const files = await readTerminalFiles(session, session.playhead.us, paths);
  expect(paths.map((path) => files[path])).toEqual(Object.values(FILES));
}

test('a link opens with its folder and its image', async () => {
  await expectFiles(await openLink(OLD.folder));
});

test.each(['file', 'traceHead'] as const)('the %s has the actions of the link', async (form) => {
  const { saved } = await readMomentFile(new Blob([OLD.folder[form]]));
  expect(saved).toEqual((await momentOf(OLD.folder))?.saved);
});

test('a share code replays exactly', async () => {
  expectOutcome(await open(decodeShareCode(OLD.firstPod.code)), OLD.firstPod.outcome);
});

test('saved work opens with its branches, its folder and its image', async () => {
  const session = await openSaved(OLD.database, OLD.localStorage);
  expectOutcome(session, OLD.folder.outcome);
  expect(session.state.branches).toHaveLength(3);
  await expectFiles(session);
});

test('a #run= link builds and serves its folder', async () => {
  const link = await parseRunLink(OLD.folder.runLink);
  if (link === null) expect.unreachable();
  expect(link.files).toMatchObject(FILES);
  const cluster = openHeadlessRun((post) => new SessionHost(post), link.preset, link.seed);
  // Such a link names no release, so kubectl now refuses its env file in Windows-1252.
  playRun(cluster, { ...link, commands: link.commands.filter((line) => !line.includes('cp1252')) });
  expect(cluster.trace.logsOf('t1', Infinity).at(-2)?.text).toBe('<h1>你好</h1>');
});

test('the drafts of the Editor and vi are kept', async () => {
  stubBrowser({});
  await fillDatabase('kube-orrery-records', 1, { records: OLD.records });
  const drafts = new Drafts(new RecordStore(), 'playground');
  await drafts.loaded;
  expect(drafts.read('file. /root/site/notes.md')?.text).toBe('未保存的笔记');
  expect(drafts.read(':/root/todo.txt')?.text).toBe('unsaved in vi');
});

test('a file from Make a lesson plays, and each question has one right answer', async () => {
  stubBrowser({});
  const text = readFileSync(releasedPath('4c68ec8f2', 'my-deployment.lesson'), 'utf8');
  const page = await openSession(1, 'standard', new Frames());
  const lesson = importLessonFile(page, 'my-deployment.lesson', text) ?? expect.unreachable();
  const run = await runLesson(lesson, 'step');
  expect(run.isOver).toBe(true);
  expect(answerProblems(lesson, run)).toEqual([]);
});

test('a lesson draft, lesson progress and a playlist are read from the browser and from files', async () => {
  stubBrowser(TEACHING.localStorage);
  // These modules read storage only once.
  vi.resetModules();
  const { savedProgressOf } = await import('../../../src/ui/lesson-state/progress.ts');
  const { library } = await import('../../../src/ui/lecture/playlist/library.ts');
  const { importPlaylist } = await import('../../../src/ui/lecture/playlist/open-playlist.ts');
  const { draftStore } = await import('../../../src/ui/learn/editor/draft-storage.ts');

  expect(JSON.stringify(draftStore.getState())).toContain('A Deployment runs its Pods.');
  const progress = { step: 4, isDone: false };
  expect(savedProgressOf('it-comes-back')).toMatchObject(progress);
  expect(readProgressFile(TEACHING.progressFile)).toMatchObject({ 'it-comes-back': progress });

  const saved = library.getState().entries.at(-1)?.playlist;
  expect(saved).toMatchObject({ title: '第一周', items: [{ lesson: 'first-pod', minutes: 3 }] });
  for (const text of [TEACHING.playlist.file, await decodePlaylistHash(TEACHING.playlist.link)]) {
    await importPlaylist('week-1.playlist.yaml', text);
    expect(library.getState().problems).toEqual([]);
    expect(library.getState().entries.at(-1)?.playlist).toEqual(saved);
  }
});
