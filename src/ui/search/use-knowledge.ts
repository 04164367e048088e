import { useEffect, useState } from 'react';
import { loadCatalog } from '../kit/catalog.ts';
import { knowledgeIndex } from './knowledge.ts';
import type { SearchIndex } from './search-index.ts';

/** The shared index. It changes once, when the Chinese texts arrive, so that either language can be typed. */
export function useKnowledge(): SearchIndex {
  const [index, setIndex] = useState(knowledgeIndex);
  useEffect(() => {
    // If they cannot be fetched, the search still works with the texts it has.
    loadCatalog('zh-CN').then(
      () => setIndex(knowledgeIndex()),
      () => undefined,
    );
  }, []);
  return index;
}
