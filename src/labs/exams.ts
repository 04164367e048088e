/** Mock exams: draws the tasks from a seed, and scores the result by domain. */
import { groupBy } from '../base/collections/group-by.ts';
import type { ExamDomain } from '../lessons/format/lesson.ts';
import type { LabRef } from './attempt.ts';
import { CURRICULUM, domainsOf, type Exam, mainDomainOf } from './competencies.ts';
import type { LabCard } from './format/lab.ts';
import { streamOf } from './format/variant.ts';

export const EXAM_MINUTES = 120;
export const PASS_MARK_IN_PERCENT = 66;

/** The endless lab. It is listed apart from the others, and no exam draws it. */
export const RANDOM_INCIDENT = 'random-incident';

export const SEED_MAX = 999_999;

export interface MockExam {
  readonly exam: Exam;
  readonly seed: number;
}

export interface ExamTask extends LabRef {
  readonly domain: ExamDomain;
  readonly minutes: number;
}

type Card = Pick<LabCard, 'id' | 'minutes' | 'competencies'>;

/** Each item has its own random number, so adding a lab leaves the order of the others as it is. */
function shuffled(tasks: readonly ExamTask[], seed: number, purpose: string): readonly ExamTask[] {
  const rankOf = ({ id }: ExamTask): number => streamOf(seed, `${purpose} ${id}`).next();
  return tasks.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/**
 * Every task counts the same, so the domains get tasks in proportion to their weights (the Sainte-Laguë method).
 * The draw ends when no lab of the domain that is due fits into the remaining time.
 */
export function drawExam(cards: readonly Card[], { exam, seed }: MockExam): readonly ExamTask[] {
  const candidates = cards.flatMap((card): readonly ExamTask[] => {
    const { id, minutes } = card;
    const domain = mainDomainOf(card, exam);
    if (domain === undefined || id === RANDOM_INCIDENT) return [];
    return [{ id, minutes, domain, seed: streamOf(seed, `${exam} variant ${id}`).between(1, SEED_MAX) }];
  });
  const pool = shuffled(candidates, seed, `${exam} draw`);
  const drawn: ExamTask[] = [];
  const priorityOf = (domain: ExamDomain): number =>
    CURRICULUM[domain].percent / (2 * drawn.filter((task) => task.domain === domain).length + 1);
  for (let minutesLeft = EXAM_MINUTES; ; ) {
    const left = pool.filter((task) => !drawn.includes(task));
    const [due] = left.toSorted((a, b) => priorityOf(b.domain) - priorityOf(a.domain));
    const next = left.find(({ domain, minutes }) => domain === due?.domain && minutes <= minutesLeft);
    if (next === undefined) return shuffled(drawn, seed, `${exam} order`);
    drawn.push(next);
    minutesLeft -= next.minutes;
  }
}

export interface DomainResult {
  readonly domain: ExamDomain;
  readonly tasks: number;
  readonly percent: number;
}

export interface ExamResult {
  readonly percent: number;
  /** Only the domains that had a task. */
  readonly domains: readonly DomainResult[];
}

export const passesExam = (percent: number): boolean => percent >= PASS_MARK_IN_PERCENT;

interface ScoredTask {
  readonly card: Pick<LabCard, 'competencies'>;
  readonly score: number;
}

/** Rounded down, so that 65.9 does not pass. */
const meanOf = (tasks: readonly ScoredTask[]): number =>
  Math.floor(tasks.reduce((sum, { score }) => sum + score, 0) / Math.max(1, tasks.length));

export function examResultOf(exam: Exam, tasks: readonly ScoredTask[]): ExamResult {
  const byDomain = groupBy(tasks, ({ card }) => mainDomainOf(card, exam));
  const domains = domainsOf(exam).flatMap((domain) => {
    const own = byDomain.get(domain) ?? [];
    return own.length === 0 ? [] : [{ domain, tasks: own.length, percent: meanOf(own) }];
  });
  return { percent: meanOf(tasks), domains };
}
