import './texts.ts';
import { expect, test } from 'vitest';
import { COMPETENCIES } from '../../../labs/competencies.ts';
import type { LabCard } from '../../../labs/format/lab.ts';
import { parseMockExam } from '../../../labs/exams.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { NO_LAB_PROGRESS } from '../progress/progress.ts';
import { coverageOf, filterLabs, type LabFilter, nextLab, NO_FILTER } from './find-labs.ts';
import { mockExamRun, runTitleOf } from './mock-exam.ts';

const t = translatorFor('en');

function card(id: string, kind: LabCard['kind'], level: LabCard['level'], competency: string): LabCard {
  const title = { en: `Fix ${id}`, 'zh-CN': `修复${id}` };
  return {
    id,
    kind,
    level,
    topic: 'workloads',
    minutes: 5,
    competencies: [competency],
    title,
    summary: title,
  };
}

const CARDS = [
  card('etcd', 'troubleshoot', 'advanced', 'cka/architecture/ha'),
  card('job', 'build', 'beginner', 'ckad/design/workloads'),
  card('claim', 'troubleshoot', 'intermediate', 'cka/storage/claims'),
];
const result = (passed: boolean) => ({ passed, score: 50, mode: 'practice', date: '2026-12-01' }) as const;
const PROGRESS = { ...NO_LAB_PROGRESS, labs: { job: result(true), claim: result(false) } };

test.each<[Partial<LabFilter>, string]>([
  [{}, 'etcd job claim'],
  [{ exam: 'cka' }, 'etcd claim'],
  [{ kind: 'build' }, 'job'],
  [{ hidesPassed: true }, 'etcd claim'],
  [{ query: ' FIX  Etcd ' }, 'etcd'],
  [{ query: 'persistentvolume' }, 'claim'],
  [{ query: '修复job' }, 'job'],
  [{ query: 'job', exam: 'cka' }, ''],
])('the filter %j finds %j', (filter, ids) => {
  const found = filterLabs(CARDS, { ...NO_FILTER, ...filter }, PROGRESS, t);
  expect(found.map(({ id }) => id).join(' ')).toBe(ids);
});

test('the next lab is the easiest one that is not passed', () => {
  expect([NO_LAB_PROGRESS, PROGRESS].map((progress) => nextLab(CARDS, progress)?.id)).toEqual([
    'job',
    'claim',
  ]);
});

test('coverage lists the competencies without labs too', () => {
  const [design] = coverageOf(CARDS, 'ckad', PROGRESS);
  expect(design?.competencies.slice(0, 2)).toEqual([
    { id: 'ckad/design/images', labs: [], isPassed: false },
    { id: 'ckad/design/workloads', labs: [CARDS[1]], isPassed: true },
  ]);
});

test('every competency has a name', () => {
  expect(COMPETENCIES.filter((id) => !t.has(`competency.${id}`))).toEqual([]);
});

test('a mock exam has its title in the current language, and an assignment keeps its own', () => {
  const run = mockExamRun(t, { exam: 'cka', seed: 1 });
  expect(runTitleOf(translatorFor('zh-CN'), run)).toBe('CKA 模拟考试');
  expect(runTitleOf(t, { ...run, title: 'Week 3', mockExam: undefined })).toBe('Week 3');
});

test('a link names a mock exam and its seed', () => {
  expect(parseMockExam('CKAD-42')).toEqual({ exam: 'ckad', seed: 42 });
  for (const value of ['cks-1', 'cka', 'cka--1', 'cka-1e9']) expect(parseMockExam(value)).toBeUndefined();
});
