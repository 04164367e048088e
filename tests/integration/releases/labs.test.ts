/** Labs, assignments, hand-ins, saved runs and progress of commits 43624241, 02c540e0, b75ab29a, f1f124c66 and 4c68ec8f2. */
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { placeOfAddress } from '../../../src/app/places/address.ts';
import type { Attempt, Grade } from '../../../src/labs/attempt.ts';
import { RELEASE } from '../../../src/protocol/release.ts';
import { readLabFile } from '../../../src/ui/labs/assignments/load-assignment.ts';
import { inputsInFile, inputsInText } from '../../../src/ui/labs/assignments/read-inputs.ts';
import { decodeRunFile } from '../../../src/ui/labs/assignments/run-file.ts';
import { Gradebook } from '../../../src/ui/labs/grading/gradebook.ts';
import { resultTables } from '../../../src/ui/labs/grading/results.ts';
import { readLabProgressFile } from '../../../src/ui/labs/progress/progress-file.ts';
import type { LabRun } from '../../../src/ui/labs/state/run.ts';
import { isPlaceReady, type PlaceOf } from '../../../src/ui/session/place.ts';
import { Session } from '../../../src/ui/session/session.ts';
import { realEngine } from '../../../src/ui/session/testing/real-engine.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { fillDatabase, releasedData, releasedPath, type StorageItems, stubBrowser } from './released-data.ts';

interface Forms {
  readonly file: string;
  readonly link: string;
}

interface OldRun {
  readonly key: string;
  readonly run: LabRun;
  readonly tasks: readonly { readonly attempt: Attempt; readonly grade: Grade | null }[];
  readonly current: number;
  readonly deadlineInMs: number | null;
}

const OLD = releasedData('43624241', 'labs') as {
  /** Written by the lab maker. */
  readonly labFile: string;
  /** Each has a NetworkPolicy lab, a kubeadm lab and `labFile`. `grades` are those that the student saw. */
  readonly assignments: readonly (Forms & {
    readonly handIn: Forms & { readonly student: string; readonly grades: readonly unknown[] };
  })[];
  readonly progressFile: string;
  readonly localStorage: StorageItems;
};

/** Its assignment has a Helm lab, a kubeadm lab, and checks that exist since revision 2. */
const REVISION_2 = releasedData('02c540e0', 'labs') as Pick<typeof OLD, 'assignments'> & {
  readonly records: Readonly<Record<string, { readonly value: unknown }>>;
};

/** Its assignment is a CKA mock exam, with one task solved and one partly solved. */
const MOCK_EXAM = releasedData('b75ab29a', 'labs') as typeof REVISION_2;

/** Its assignment has two practice labs, one of them solved with a hint. A third lab is unfinished. */
const PRACTICE = releasedData('f1f124c66', 'labs') as typeof REVISION_2 & Pick<typeof OLD, 'progressFile'>;

/** Its assignment has `own-image.lab`. The student opened a folder, and built and loaded its image. */
const OWN_IMAGE = releasedData('4c68ec8f2', 'labs') as typeof PRACTICE & { readonly runFile: string };

const OLD_PROGRESS: unknown = JSON.parse(OLD.localStorage['kube-orrery.lab-progress'] ?? '');
const OLD_RUNS = Object.entries(OLD.localStorage)
  .filter(([key]) => key.startsWith('kube-orrery.lab-run.'))
  .map(([, value]) => JSON.parse(value) as OldRun);

const inputsIn = (file: string) => inputsInFile('input', new Blob([file]));

test('a lab file opens with its texts and checks', async () => {
  const { card, source } = await readLabFile(new File([OLD.labFile], 'no-endpoints.lab'));
  expect(card).toMatchObject({
    id: 'no-endpoints',
    title: { 'zh-CN': 'Service 没有端点' },
    checks: [{ isGuard: true }, { isGuard: true }, { isGuard: false }, { isGuard: false }],
  });
  expect(source.files['lab.yaml']).toContain('服务无法访问，请排查。');
});

test('a file from Make a lab is the lab of its assignment', async () => {
  const text = readFileSync(releasedPath('4c68ec8f2', 'own-image.lab'), 'utf8');
  const { card, source } = await readLabFile(new File([text], 'own-image.lab'));
  expect(card).toMatchObject({ title: { en: 'Own image' }, checks: { length: 3 } });
  expect(decodeRunFile(OWN_IMAGE.runFile).run.labs).toMatchObject([{ source: { files: source.files } }]);
});

test('a lab-run file has the actions of the hand-in', async () => {
  const [input] = await inputsIn(OWN_IMAGE.assignments[0]?.handIn.file ?? '');
  const handedIn = input?.kind === 'hand-in' ? input.handIn.attempts[0]?.actions : [];
  const { actions = [] } = decodeRunFile(OWN_IMAGE.runFile).tasks[0]?.attempt ?? {};
  expect(actions).toEqual(handedIn);
  expect(actions[0]?.action).toMatchObject({ files: { 'site/notes.md': 'No command reads this file.\n' } });
});

test('an assignment keeps its terms', async () => {
  const labs = [{ id: 'isolate-database' }, { id: 'join-node' }, { id: 'no-endpoints', isCustom: true }];
  const terms = { title: '第三周作业：网络与节点', mode: 'exam', limitInSeconds: 3600 };
  expect(await inputsIn(OLD.assignments[0]?.file ?? '')).toMatchObject([
    { assignment: { outline: { ...terms, dueInMs: Date.UTC(2027, 0, 15, 16), labs } } },
  ]);
});

test('an assigned mock exam keeps its exam and number', async () => {
  expect(await inputsIn(MOCK_EXAM.assignments[0]?.file ?? '')).toMatchObject([
    { assignment: { outline: { mockExam: { exam: 'cka', seed: 36_393 }, limitInSeconds: 7200 } } },
  ]);
});

describe.each([
  ...OLD.assignments,
  ...REVISION_2.assignments,
  ...MOCK_EXAM.assignments,
  ...PRACTICE.assignments,
  ...OWN_IMAGE.assignments,
])('the work of $handIn.student', (assignment) => {
  const { handIn } = assignment;

  test('is the same as a link and as a file', async () => {
    for (const { link, file } of [assignment, handIn])
      expect(await inputsInText('input', `https://example.com/${link}`)).toEqual(await inputsIn(file));
  });

  test('gets the same grade by replay, check by check', async () => {
    const book = new Gradebook(() => ({ ...realEngine(), end: () => undefined }), 1);
    for (const { file } of [assignment, handIn]) await book.add(await inputsIn(file));
    await expect.poll(() => book.store.getState().isRunning, { timeout: 110_000 }).toBe(false);
    const [row] = resultTables(book.store.getState(), RELEASE)[0]?.rows ?? [];
    const grades = row?.cells.map((cell) => {
      // A task without actions is not replayed.
      if (cell.kind === 'absent') return { score: 0, passed: false, checks: {} };
      if (cell.kind !== 'graded') return cell;
      const { score, passed, results } = cell.grade;
      return { score, passed, checks: Object.fromEntries(results.map((one) => [one.id, one.passed])) };
    });
    expect(grades).toEqual(handIn.grades);
    expect(row?.entry.handIn.student).toBe(handIn.student);
    // A later release may edit a built-in lab, but the student did nothing irregular.
    const flags = row?.flags.filter(({ code }) => !/\.(otherRelease|earlierRevision)$/.test(code));
    expect(flags).toEqual([]);
  });
});

test('a progress file is read in full', () => {
  expect(readLabProgressFile(OLD.progressFile)).toEqual(OLD_PROGRESS);
  for (const { progressFile, records } of [PRACTICE, OWN_IMAGE])
    expect(readLabProgressFile(progressFile)).toEqual(records['lab-progress']?.value);
});

/** Loads Labs mode as a new page does. Its stores read storage only once. */
async function loadLabs(search: string, stored = OLD.localStorage, records?: object) {
  stubBrowser(stored);
  if (records !== undefined) await fillDatabase('kube-orrery-records', 1, { records });
  vi.stubGlobal('addEventListener', () => undefined);
  vi.resetModules();
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  const port = { post: () => undefined, onUpdate: () => undefined, respawn: () => undefined };
  const page = new Session({ port, frames, journal: memoryJournal(), seed: 1, preset: 'standard' });
  const { prepareLabs } = await import('../../../src/ui/labs/player/labs-url.ts');
  const { labsStore } = await import('../../../src/ui/labs/state/store.ts');
  const { leaveRun } = await import('../../../src/ui/labs/state/actions.ts');
  onTestFinished(() => leaveRun('index'));
  const { goTo } = await import('../../../src/ui/session/places/navigator.ts');
  const place = placeOfAddress({ search, hash: '' }) as PlaceOf<'labs' | 'lab'>;
  await goTo(page, place, (loader) => prepareLabs(loader, place));
  await vi.waitUntil(() => isPlaceReady(page.state), 60_000);
  return labsStore;
}

describe('in a browser with the localStorage of 43624241', () => {
  test.each(OLD_RUNS)(
    'the run $key resumes where it was',
    async ({ key, run, tasks, current, deadlineInMs }) => {
      const store = await loadLabs(`?mode=labs&run=${key}`);
      expect(store.getState()).toMatchObject({ error: null, run, tasks, current, deadlineInMs });
    },
  );

  test('the link to a lab resumes its run', async () => {
    const store = await loadLabs('?lab=first-deployment&seed=7');
    expect(store.getState().tasks).toMatchObject([{ attempt: { hints: 1 }, grade: { score: 95 } }]);
  });

  test('the progress is whole', async () => {
    await loadLabs('?mode=labs');
    const { labProgress } = await import('../../../src/ui/labs/progress/store.ts');
    await labProgress.load();
    expect(labProgress.get()).toEqual(OLD_PROGRESS);
  });
});

describe.each([
  ['02c540e0', REVISION_2],
  ['b75ab29a', MOCK_EXAM],
  ['f1f124c66', PRACTICE],
  ['4c68ec8f2', OWN_IMAGE],
])('in a browser with the records of %s', (_commit, { records }) => {
  const runs = Object.entries(records).flatMap(([key, { value }]) =>
    key.startsWith('lab-run.') ? [value as OldRun] : [],
  );

  test.each(runs)('the run $key resumes where it was', async ({ key, run, tasks, current }) => {
    const store = await loadLabs(`?mode=labs&run=${key}`, {}, records);
    expect(store.getState()).toMatchObject({ error: null, run, tasks, current });
  });

  test('the progress is whole', async () => {
    await loadLabs('?mode=labs', {}, records);
    const { labProgress } = await import('../../../src/ui/labs/progress/store.ts');
    await labProgress.load();
    expect(labProgress.get()).toEqual(records['lab-progress']?.value);
  });
});
