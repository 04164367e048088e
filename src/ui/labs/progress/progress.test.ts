import 'fake-indexeddb/auto';
import { beforeEach, expect, test } from 'vitest';
import { RANDOM_INCIDENT } from '../../../labs/exams.ts';
import { ProgressFileError } from '../../learn/index/progress-file.ts';
import { readLabProgressFile, serializeLabProgress } from './progress-file.ts';
import { type LabProgress, mergeLabProgress, NO_LAB_PROGRESS } from './progress.ts';
import { clearLabProgress, labProgress, recordGrade, recordMockExam } from './store.ts';

const RESULT = { passed: true, score: 80, mode: 'practice', date: '2026-12-01' } as const;
const PROGRESS: LabProgress = {
  labs: { web: RESULT },
  exams: [{ exam: 'cka', seed: 7, percent: 71, date: '2026-12-02' }],
  incidents: [3],
};

beforeEach(clearLabProgress);

test('the best result is kept, and a pass with hints beats a higher fail', () => {
  const bestAfter = (passed: boolean, score: number) => {
    recordGrade({ id: 'web', seed: 1 }, {}, { passed, score }, 'practice');
    return labProgress.get().labs['web']?.score;
  };
  const scores = [bestAfter(false, 75), bestAfter(true, 40), bestAfter(false, 90), bestAfter(true, 95)];
  expect(scores).toEqual([75, 40, 40, 95]);
});

test('a lab from a file is not recorded', () => {
  recordGrade({ id: 'web', seed: 1 }, { source: { id: 'web', files: {} } }, RESULT, 'exam');
  expect(labProgress.get()).toEqual(NO_LAB_PROGRESS);
});

test('each resolved incident and each mock exam counts once', () => {
  for (const seed of [1, 1, 2, 3])
    recordGrade({ id: RANDOM_INCIDENT, seed }, {}, { passed: seed < 3, score: 0 }, 'exam');
  for (const percent of [50, 70, 60]) recordMockExam({ exam: 'cka', seed: 7 }, percent);
  expect(labProgress.get()).toMatchObject({ incidents: [1, 2], exams: [{ seed: 7, percent: 70 }] });
});

test('an exported file can be imported, also twice, and loses nothing', () => {
  const imported = readLabProgressFile(serializeLabProgress(PROGRESS));
  expect(mergeLabProgress(PROGRESS, imported)).toEqual(PROGRESS);
  const own = { ...NO_LAB_PROGRESS, labs: { web: { ...RESULT, score: 100 }, db: RESULT } };
  expect(mergeLabProgress(own, imported)).toEqual({ ...PROGRESS, labs: own.labs });
});

test.each([
  [{ kind: 'kube-orrery.lessons' }, 'index.file.otherKind', { kind: 'kube-orrery.labs' }],
  [{ version: 2 }, 'index.file.otherVersion', { version: '2' }],
  [{ labs: [] }, 'schema.object', { place: 'labs' }],
  [{ labs: { web: { ...RESULT, score: 101 } } }, 'schema.integer', { place: 'labs.web.score' }],
  [{ labs: { web: { ...RESULT, mode: 'fast' } } }, 'schema.oneOf', { place: 'labs.web.mode' }],
  [{ labs: { web: { ...RESULT, date: '2026-13-01' } } }, 'index.file.notDate', { place: 'labs.web.date' }],
  [{ exams: {} }, 'schema.list', { place: 'exams' }],
  [{ incidents: [1, 'two'] }, 'schema.integer', { place: 'incidents[1]' }],
])('a file with %j is refused', (change, code, params) => {
  const text = JSON.stringify({ kind: 'kube-orrery.labs', version: 1, ...PROGRESS, ...change });
  const expected = new ProgressFileError({
    code,
    params: expect.objectContaining(params),
  });
  expect(() => readLabProgressFile(text)).toThrow(expected);
});
