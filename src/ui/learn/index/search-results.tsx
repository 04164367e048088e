/** Replaces the course while a search or a filter is in use. Only this needs the search index. */
import { useMemo } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useKnowledge } from '../../search/use-knowledge.ts';
import { filterLessons, type LessonFilter, totalMinutes } from './filter-lessons.ts';
import { findLessons } from './find-lessons.ts';
import css from './learn-home.module.css';
import { LessonRows, type ListContext } from './lesson-list.tsx';

interface SearchResultsProps {
  readonly query: string;
  readonly filter: LessonFilter;
  readonly list: ListContext;
  readonly onClear: () => void;
}

export function SearchResults({ query, filter, list, onClear }: SearchResultsProps) {
  const t = useText();
  const knowledge = useKnowledge();
  const { entries, isOnlyRelated, term } = useMemo(() => findLessons(query, knowledge), [query, knowledge]);
  const found = filterLessons(entries, filter);
  const summary = (): string => {
    if (entries.length === 0) return t('index.none', { text: query });
    if (found.length === 0) return t('index.none.chosen');
    if (isOnlyRelated) return t('index.related', { text: query });
    return t('index.time.sum', { n: found.length, minutes: totalMinutes(found) });
  };
  return (
    <div className={css.results}>
      {term !== undefined && (
        <p role="note" aria-label={t('index.term')} className={css.term}>
          <strong>{term.title(t)}</strong> {term.detail?.(t)}
        </p>
      )}
      <div className={css.summary}>
        <p role="status">{summary()}</p>
        <Button onClick={onClear}>{t('index.clear')}</Button>
      </div>
      {found.length > 0 && (
        <LessonRows label={t('index.results')} cards={found.map(({ card }) => card)} list={list} />
      )}
    </div>
  );
}
