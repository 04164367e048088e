/** Searches and filters the labs, and recommends the next one. */
import { labCards } from '../../../labs/catalog.ts';
import { competenciesOf, CURRICULUM, domainsOf, type Exam } from '../../../labs/competencies.ts';
import { RANDOM_INCIDENT } from '../../../labs/exams.ts';
import { LAB_LEVELS, type LabCard } from '../../../labs/format/lab.ts';
import type { ExamDomain } from '../../../lessons/format/lesson.ts';
import type { Translate } from '../../kit/i18n.ts';
import { isPassed, type LabProgress } from '../progress/progress.ts';

export const listedLabs: readonly LabCard[] = labCards.filter(({ id }) => id !== RANDOM_INCIDENT);

export interface LabFilter {
  readonly query: string;
  readonly exam: Exam | 'all';
  readonly kind: LabCard['kind'] | 'all';
  readonly hidesPassed: boolean;
}

export const NO_FILTER: LabFilter = { query: '', exam: 'all', kind: 'all', hidesPassed: false };

export const competencyName = (t: Translate, id: string): string => t.say({ code: `competency.${id}` });

/** Titles and summaries match in both languages, because students know many terms only in English. */
function searchTextOf(card: LabCard, t: Translate): string {
  return [
    card.id,
    ...Object.values(card.title),
    ...Object.values(card.summary),
    t(`labs.topic.${card.topic}`),
    t(`labs.level.${card.level}`),
    ...card.competencies.flatMap((id) => [id, competencyName(t, id)]),
  ]
    .join('\n')
    .toLowerCase();
}

export function filterLabs(
  cards: readonly LabCard[],
  { query, exam, kind, hidesPassed }: LabFilter,
  progress: LabProgress,
  t: Translate,
): readonly LabCard[] {
  const words = query.toLowerCase().split(/\s+/);
  return cards.filter(
    (card) =>
      (kind === 'all' || card.kind === kind) &&
      (exam === 'all' || card.competencies.some((id) => id.startsWith(`${exam}/`))) &&
      !(hidesPassed && isPassed(progress, card.id)) &&
      words.every((word) => searchTextOf(card, t).includes(word)),
  );
}

/** The first lab of the lowest level that is not passed yet. */
export function nextLab(cards: readonly LabCard[], progress: LabProgress): LabCard | undefined {
  const open = cards.filter(({ id }) => !isPassed(progress, id));
  return open.toSorted((a, b) => LAB_LEVELS.indexOf(a.level) - LAB_LEVELS.indexOf(b.level))[0];
}

export interface CompetencyCoverage {
  readonly id: string;
  readonly labs: readonly LabCard[];
  /** At least one of its labs is passed. */
  readonly isPassed: boolean;
}

export interface DomainCoverage {
  readonly id: ExamDomain;
  readonly percent: number;
  readonly competencies: readonly CompetencyCoverage[];
}

export function coverageOf(
  cards: readonly LabCard[],
  exam: Exam,
  progress: LabProgress,
): readonly DomainCoverage[] {
  return domainsOf(exam).map((domain) => ({
    id: domain,
    percent: CURRICULUM[domain].percent,
    competencies: competenciesOf(domain).map((id) => {
      const labs = cards.filter(({ competencies }) => competencies.includes(id));
      return { id, labs, isPassed: labs.some((lab) => isPassed(progress, lab.id)) };
    }),
  }));
}
