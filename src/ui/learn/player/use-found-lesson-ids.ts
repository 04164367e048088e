import { useEffect, useState } from 'react';

async function findLessonIds(query: string): Promise<readonly string[]> {
  const { knowledgeIndex, searchKnowledge } = await import('../../search/knowledge.ts');
  const { answers } = searchKnowledge(query, knowledgeIndex());
  return answers.flatMap(({ type, id }) => (type === 'lesson' ? [id] : []));
}

/** The lessons that answer a query. Null without a query, and while the search loads on first use. */
export function useFoundLessonIds(query: string): readonly string[] | null {
  const [ids, setIds] = useState<readonly string[] | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const show = (found: readonly string[] | null) => isCurrent && setIds(found);
    (query === '' ? Promise.resolve(null) : findLessonIds(query)).then(show, () => show(null));
    return () => {
      isCurrent = false;
    };
  }, [query]);
  return query === '' ? null : ids;
}
