/** Filters lessons by exam domain and available time. */
import type { ExamDomain } from '../../../lessons/format/lesson.ts';
import type { LessonIndexEntry } from './entries.ts';

export type Exam = 'cka' | 'ckad';

/** What share of the exam a domain is, in per cent, as the Linux Foundation publishes it. */
export const EXAMS: Readonly<Record<Exam, readonly (readonly [ExamDomain, number])[]>> = {
  cka: [
    ['cka/architecture', 25],
    ['cka/workloads', 15],
    ['cka/networking', 20],
    ['cka/storage', 10],
    ['cka/troubleshooting', 30],
  ],
  ckad: [
    ['ckad/design', 20],
    ['ckad/deployment', 20],
    ['ckad/observability', 15],
    ['ckad/configuration', 25],
    ['ckad/networking', 20],
  ],
};

/** How long a class or a break is; 0 = as long as one likes. */
export const TIMES_IN_MINUTES = [0, 15, 30, 60] as const;

export interface LessonFilter {
  readonly domain: ExamDomain | null;
  readonly timeInMinutes: number;
}

export const NO_FILTER: LessonFilter = { domain: null, timeInMinutes: 0 };

export const totalMinutes = (entries: readonly LessonIndexEntry[]): number =>
  entries.reduce((sum, { card }) => sum + card.minutes, 0);

/** Lessons of a domain; where time is short, as many from the first on as fit into it. */
export function filterLessons(
  entries: readonly LessonIndexEntry[],
  { domain, timeInMinutes }: LessonFilter,
): readonly LessonIndexEntry[] {
  const ofDomain =
    domain === null ? entries : entries.filter(({ outline }) => outline.exams.includes(domain));
  if (timeInMinutes === 0) return ofDomain;
  let left = timeInMinutes;
  return ofDomain.filter(({ card }) => {
    if (card.minutes > left) return false;
    left -= card.minutes;
    return true;
  });
}
