import { describe, expect, test } from 'vitest';
import { Hasher, hashToHex } from '../base/hashing/hash.ts';
import { testSize } from '../base/testing/test-size.ts';
import { examTaskIds, labCards, loadLabSource } from './catalog.ts';
import { CURRICULUM, domainsOf, EXAMS, mainDomainOf } from './competencies.ts';
import { EXAM_BANK, isExamTask, poolsOf, SECOND_SERIES_START } from './exam-bank.ts';
import {
  drawExam,
  EXAM_MINUTES,
  examResultOf,
  latestExam,
  mockExamId,
  parseMockExam,
  passesExam,
  PRACTICE_LABS,
  practiceLabFor,
} from './exams.ts';
import type { Lab, LabSource } from './format/lab.ts';
import { readLab } from './format/read-lab.ts';

const SEEDS = Array.from({ length: testSize('EXAM_SEEDS', 100, 500) }, (_, seed) => seed);

const TASKS = await Promise.all(
  examTaskIds.map(async (id) => readLab((await loadLabSource(id)) as LabSource, 1).lab as Lab),
);

test('the bank has at least 60 tasks, and none is a practice lab', () => {
  expect(TASKS.length).toBeGreaterThanOrEqual(60);
  expect(examTaskIds.filter((id) => !isExamTask(id))).toEqual([]);
  expect(labCards.filter(({ id }) => isExamTask(id))).toEqual([]);
});

test('tasks about RBAC link to the lesson about access', () => {
  const tasks = TASKS.filter(({ competencies }) => competencies.includes('cka/architecture/rbac'));
  expect(new Set(tasks.map(({ problems }) => problems[0]?.lesson))).toEqual(new Set(['who-are-you-may-you']));
});

describe.each(EXAMS)('a %s mock exam', (exam) => {
  test("draws from the tasks of each domain, in proportion to the domain's weight", () => {
    const { length } = drawExam({ exam, seed: 1 });
    expect([16, 17]).toContain(length);
    for (const domain of domainsOf(exam)) {
      const { count } = EXAM_BANK[domain];
      const ids = poolsOf(domain, SECOND_SERIES_START).flatMap((pool) => pool.ids);
      const own = TASKS.filter((task) => mainDomainOf(task, exam) === domain).map(({ id }) => id);
      expect(ids.toSorted()).toEqual(own.toSorted());
      expect(Math.abs(count - (length * CURRICULUM[domain].percent) / 100)).toBeLessThan(1);
    }
  });

  test('differs by seed, has no task twice, and takes about two hours', () => {
    const seeds = SEEDS.flatMap((seed) => [seed, SECOND_SERIES_START + seed]);
    const draws = seeds.map((seed) => drawExam({ exam, seed }).map(({ id }) => id));
    expect(new Set(draws.map(String)).size).toBe(seeds.length);
    for (const ids of draws) {
      const tasks = TASKS.filter(({ id }) => ids.includes(id));
      expect(tasks).toHaveLength(ids.length);
      const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
      expect(minutes).toBeLessThanOrEqual(EXAM_MINUTES);
      expect(minutes).toBeGreaterThan(EXAM_MINUTES * 0.7);
    }
  });

  test('has a practice lab for every task', () => {
    for (const task of TASKS.filter((one) => mainDomainOf(one, exam)))
      expect(practiceLabFor(task, exam, labCards), task.id).toBeDefined();
  });
});

// Teachers hand out exam numbers, so these hashes must never change.
test.each([
  ['0254f9b03d0b3211', [1, 42, 53_100]],
  ['cd1cc7695776235c', [...Array.from({ length: 100 }, (_, i) => i ** 4 * 10 + i), 999_999_999]],
  ['f500220a0181bda3', [1_000_000_000, 1_000_036_393, 1_999_999_999]],
])('an exam number gives the same exam in every release: %s', (hash, seeds) => {
  const hasher = new Hasher();
  hasher.text(JSON.stringify(EXAMS.flatMap((exam) => seeds.map((seed) => drawExam({ exam, seed })))));
  expect(hashToHex(hasher.value())).toBe(hash);
});

test('a new CKA exam has a broken node, a broken control plane, and an upgrade or a restore', () => {
  const kinds = [
    /kubelet-address|worker-down/,
    /api-refused|no-replicas|nothing-scheduled/,
    /restore-snapshot|upgrade-control-plane/,
  ];
  for (const n of SEEDS) {
    const tasks = drawExam(latestExam('cka', n));
    expect(tasks).toHaveLength(17);
    expect(kinds.map((kind) => tasks.filter(({ id }) => kind.test(id)).length)).toEqual([1, 1, 1]);
  }
});

test('the numbers of both series are accepted, and higher ones are not', () => {
  for (const mockExam of [{ exam: 'cka', seed: 999_999_999 } as const, latestExam('cka', 99_999)])
    expect(parseMockExam(mockExamId(mockExam))).toEqual(mockExam);
  expect(parseMockExam('cka-2000000000')).toBeUndefined();
});

test("a practice lab with the task's main competency comes before others of its domain", () => {
  const cards = [['cka/storage/claims'], ['cka/workloads/rollouts', 'cka/storage/volume-types']].map(
    (competencies) => ({ competencies }),
  );
  expect(practiceLabFor({ competencies: ['cka/storage/volume-types'] }, 'cka', cards)).toBe(cards[1]);
  expect(practiceLabFor({ competencies: ['cka/storage/storage-classes'] }, 'cka', cards)).toBe(cards[0]);
});

test('of the labs with that competency, the one most like the task is practiced', () => {
  const [components, crds] = ['cka/troubleshooting/components', 'cka/architecture/crds'];
  const cards = [{ competencies: [components, crds] }, { competencies: [components] }];
  expect(practiceLabFor({ competencies: [components] }, 'cka', cards)).toBe(cards[1]);
  expect(practiceLabFor({ competencies: [components, crds] }, 'cka', cards.toReversed())).toBe(cards[0]);
});

test('the task about taints is practiced with a lab about taints', () => {
  const task = TASKS.find(({ id }) => id === 'task-dedicated-node') as Lab;
  expect(practiceLabFor(task, 'cka', labCards)?.id).toBe('pods-pending');
  expect(examTaskIds).toEqual(expect.arrayContaining([...PRACTICE_LABS.keys()]));
});

test('a lab belongs to the domain of its first competency in each exam', () => {
  const card = { competencies: ['ckad/design/volumes', 'cka/storage/claims', 'cka/troubleshooting/logs'] };
  expect(EXAMS.map((exam) => mainDomainOf(card, exam))).toEqual(['cka/storage', 'ckad/design']);
  expect(mainDomainOf({ competencies: ['ckad/design/volumes'] }, 'cka')).toBeUndefined();
});

test('the result is the mean score, and 66 percent passes', () => {
  const task = (competency: string, score: number) => ({ card: { competencies: [competency] }, score });
  const tasks = [
    task('cka/storage/claims', 100),
    task('cka/storage/claims', 97),
    task('cka/workloads/rollouts', 0),
  ];
  expect(examResultOf('cka', tasks)).toEqual({
    percent: 65,
    domains: [
      { domain: 'cka/workloads', tasks: 1, percent: 0 },
      { domain: 'cka/storage', tasks: 2, percent: 98 },
    ],
  });
  expect([65, 66].map(passesExam)).toEqual([false, true]);
});
