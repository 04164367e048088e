import { searchKnowledge } from '../../search/knowledge.ts';
import { nearestTexts } from '../../search/nearest-texts.ts';
import type { SearchDocument, SearchIndex } from '../../search/search-index.ts';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';

export interface FoundLessons {
  /** Best first. */
  readonly entries: readonly LessonIndexEntry[];
  /** No lesson's title or keywords cover the query, so `entries` are partial matches. */
  readonly isOnlyRelated: boolean;
  /** The glossary term that answers the query better than any lesson. */
  readonly term?: SearchDocument | undefined;
}

const NEAREST_MAX = 3;

const keyOf = ({ type, id }: SearchDocument): string => `${type}:${id}`;

const entriesOf = (keys: readonly string[]) =>
  keys.flatMap((key) => lessonEntries.filter(({ card }) => key === `lesson:${card.id}`));

export function findLessons(query: string, knowledge: SearchIndex): FoundLessons {
  if (query === '') return { entries: lessonEntries, isOnlyRelated: false };
  const { answers, related } = searchKnowledge(query, knowledge);
  const term = answers[0]?.type === 'term' ? answers[0] : undefined;
  const entries = entriesOf(answers.map(keyOf));
  if (entries.length > 0) return { entries, isOnlyRelated: false, term };
  const nearest = entriesOf(nearestTexts(query)).slice(0, NEAREST_MAX);
  return { entries: [...new Set([...nearest, ...entriesOf(related.map(keyOf))])], isOnlyRelated: true, term };
}
