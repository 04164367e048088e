import { searchKnowledge } from '../../search/knowledge.ts';
import type { SearchDocument, SearchIndex } from '../../search/search-index.ts';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';

export interface FoundLessons {
  /** Best first. */
  readonly entries: readonly LessonIndexEntry[];
  /** No lesson answers the query, so `entries` are partial matches. */
  readonly isOnlyRelated: boolean;
  /** The glossary term that answers the query when no lesson does. */
  readonly term?: SearchDocument | undefined;
}

const entriesOf = (documents: readonly SearchDocument[]) =>
  documents.flatMap(({ type, id }) =>
    lessonEntries.filter(({ card }) => type === 'lesson' && card.id === id),
  );

export function findLessons(query: string, knowledge: SearchIndex): FoundLessons {
  if (query === '') return { entries: lessonEntries, isOnlyRelated: false };
  const { answers, related } = searchKnowledge(query, knowledge);
  const entries = entriesOf(answers);
  return entries.length > 0
    ? { entries, isOnlyRelated: false }
    : { entries: entriesOf(related), isOnlyRelated: true, term: answers[0] };
}
