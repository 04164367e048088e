import { describe, expect, test } from 'vitest';
import { testSize } from '../base/testing/test-size.ts';
import { labCards } from './catalog.ts';
import { COMPETENCIES, CURRICULUM, domainsOf, EXAMS, mainDomainOf } from './competencies.ts';
import { drawExam, EXAM_MINUTES, examResultOf, passesExam, RANDOM_INCIDENT } from './exams.ts';
import { streamOf } from './format/variant.ts';

const SEEDS = Array.from({ length: testSize('EXAM_SEEDS', 40, 500) }, (_, seed) => seed);

/** Enough labs in every domain that the draw never runs out of them. */
function randomCatalog(seed: number) {
  const random = streamOf(seed, 'catalog');
  return [...COMPETENCIES, ...COMPETENCIES].map((competency, i) => ({
    id: i === 0 ? RANDOM_INCIDENT : `lab-${i}`,
    minutes: random.between(6, 20),
    competencies: [competency, random.pick(COMPETENCIES)],
  }));
}

describe.each(EXAMS)('a %s mock exam', (exam) => {
  test('has no lab twice, fills two hours, and gives each domain its share of the tasks', () => {
    for (const seed of SEEDS) {
      const tasks = drawExam(randomCatalog(seed), { exam, seed });
      const ids = tasks.map(({ id }) => id);
      expect(new Set(ids).size).toBe(ids.length);
      expect(ids).not.toContain(RANDOM_INCIDENT);
      const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
      expect(minutes).toBeLessThanOrEqual(EXAM_MINUTES);
      expect(minutes).toBeGreaterThan(EXAM_MINUTES - 20);
      for (const domain of domainsOf(exam)) {
        const share = (tasks.length * CURRICULUM[domain].percent) / 100;
        expect(Math.abs(tasks.filter((task) => task.domain === domain).length - share)).toBeLessThan(1);
      }
    }
  });

  test('depends only on the seed, and not on the order of the catalog', () => {
    const cards = randomCatalog(1);
    expect(drawExam(cards.toReversed(), { exam, seed: 7 })).toEqual(drawExam(cards, { exam, seed: 7 }));
    const draws = SEEDS.map((seed) => String(drawExam(cards, { exam, seed }).map(({ id }) => id)));
    expect(new Set(draws).size).toBe(SEEDS.length);
  });

  test('can draw every built-in lab of its curriculum', () => {
    const drawn = Array.from({ length: 300 }, (_, seed) => drawExam(labCards, { exam, seed })).flat();
    const eligible = labCards.filter((card) => mainDomainOf(card, exam) && card.id !== RANDOM_INCIDENT);
    expect(new Set(drawn.map(({ id }) => id))).toEqual(new Set(eligible.map(({ id }) => id)));
  });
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
