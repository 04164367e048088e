/** Mock exams: draws the tasks from a seed, and scores the result by domain. */
import { groupBy } from '../base/collections/group-by.ts';
import type { ExamDomain } from '../lessons/format/lesson.ts';
import type { LabRef } from './attempt.ts';
import { domainsOf, type Exam, EXAMS, mainDomainOf } from './competencies.ts';
import { poolsOf, SECOND_SERIES_START } from './exam-bank.ts';
import type { LabCard } from './format/lab.ts';
import { streamOf } from './format/variant.ts';

export const EXAM_MINUTES = 120;
export const PASS_MARK_IN_PERCENT = 66;

/** The endless lab. It is listed apart from the others. */
export const RANDOM_INCIDENT = 'random-incident';

export const SEED_MAX = 999_999;

export interface MockExam {
  readonly exam: Exam;
  readonly seed: number;
}

/** The nth exam of the latest series. Only the CKA has a second one. */
export const latestExam = (exam: Exam, n: number): MockExam => ({
  exam,
  seed: exam === 'cka' ? SECOND_SERIES_START + n : n,
});

export const mockExamId = ({ exam, seed }: MockExam): string => `${exam}-${seed}`;

/** Undefined unless the value looks like `cka-123`. Higher numbers are refused, to keep them for later series. */
export function parseMockExam(value: string): MockExam | undefined {
  const [, name, seed] = /^(\w+)-(1?\d{1,9})$/.exec(value.toLowerCase()) ?? [];
  const exam = EXAMS.find((one) => one === name);
  return exam && { exam, seed: Number(seed) };
}

export interface ExamTask extends LabRef {
  readonly domain: ExamDomain;
}

/** Each task has its own random number, so the order does not depend on that of the bank. */
function shuffled(tasks: readonly ExamTask[], seed: number, purpose: string): readonly ExamTask[] {
  const rankOf = ({ id }: ExamTask): number => streamOf(seed, `${purpose} ${id}`).next();
  return tasks.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Every task counts the same, so each domain gets a number of tasks in proportion to its weight. */
export function drawExam({ exam, seed }: MockExam): readonly ExamTask[] {
  const drawn = domainsOf(exam).flatMap((domain) =>
    poolsOf(domain, seed).flatMap(({ count, ids }) => {
      const seedOf = (id: string) => streamOf(seed, `${exam} variant ${id}`).between(1, SEED_MAX);
      const pool = ids.map((id) => ({ id, domain, seed: seedOf(id) }));
      return shuffled(pool, seed, `${exam} draw`).slice(0, count);
    }),
  );
  return shuffled(drawn, seed, `${exam} order`);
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

/** Labs by task, where a competency is too broad to find the lab on the same subject. */
export const PRACTICE_LABS: ReadonlyMap<string, string> = new Map([
  ['task-agent-everywhere', 'daemonset-missing-node'],
  ['task-api-refused', 'api-server-down'],
  ['task-blue-green', 'canary-release'],
  ['task-canary-share', 'canary-release'],
  ['task-certificate-expiry', 'renew-certificates'],
  ['task-crash-reason', 'crash-loop'],
  ['task-dedicated-node', 'pods-pending'],
  ['task-default-limits', 'resource-hog'],
  ['task-external-name', 'cross-namespace-call'],
  ['task-load-balancer', 'load-balancer-service'],
  ['task-node-maintenance', 'spread-and-drain'],
  ['task-nothing-scheduled', 'pods-never-scheduled'],
  ['task-one-per-node', 'spread-and-drain'],
  ['task-pipeline-access', 'service-account-rbac'],
  ['task-pod-to-deployment', 'first-deployment'],
  ['task-requests-too-large', 'pods-pending'],
  ['task-restarting-app', 'containers-restart'],
  ['task-upgrade-control-plane', 'upgrade-cluster'],
]);

type Subject = Pick<LabCard, 'competencies'> & Partial<Pick<LabCard, 'id'>>;

/**
 * The lab to practice a task with. Unless the table names it, it shares the task's main competency in this exam, or else its domain.
 * Among those, it is the one whose competencies are most like the task's.
 */
export function practiceLabFor<Card extends Subject>(
  task: Subject,
  exam: Exam,
  cards: readonly Card[],
): Card | undefined {
  const named = PRACTICE_LABS.get(task.id ?? '');
  if (named !== undefined) return cards.find(({ id }) => id === named);
  const mainOf = ({ competencies }: typeof task) =>
    competencies.find((id) => id.startsWith(`${exam}/`)) ?? '';
  const likenessOf = ({ competencies }: Card) =>
    competencies.filter((id) => task.competencies.includes(id)).length /
    new Set([...competencies, ...task.competencies]).size;
  const alike = cards.toSorted((a, b) => likenessOf(b) - likenessOf(a));
  return (
    alike.find((card) => mainOf(card) === mainOf(task)) ??
    alike.find(({ competencies }) => competencies.includes(mainOf(task))) ??
    alike.find((card) => mainDomainOf(card, exam) === mainDomainOf(task, exam))
  );
}
