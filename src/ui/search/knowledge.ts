/** The index of lessons and glossary terms, which every search box shares. */
import './texts.ts';
import { lessonCards } from '../../lessons/catalog.ts';
import { lessonOutlines } from '../../lessons/outlines.ts';
import { isCatalogLoaded } from '../kit/catalog.ts';
import { aliasesOf, definitionOf, glossaryTerms } from '../widgets/glossary/glossary.ts';
import { searchOnlyTerms } from '../widgets/glossary/search-only-terms.ts';
import { lessonNumberKeyword, rank, type Results, scoreDocuments } from './ranking.ts';
import { type SearchDocument, SearchIndex } from './search-index.ts';

const lessons = lessonCards.map(
  ({ id, title, line, keywords, number }): SearchDocument => ({
    type: 'lesson',
    id,
    title: (t) => title[t.locale],
    detail: (t) => line[t.locale],
    keywords: () => `${keywords} ${lessonNumberKeyword(number)}`,
    questions: Object.values(lessonOutlines.get(id)?.asks ?? {}).flat(),
  }),
);

const terms = [...glossaryTerms, ...searchOnlyTerms].map(
  (term): SearchDocument => ({
    type: 'term',
    id: term.id,
    title: () => term.name,
    detail: (t) => definitionOf(t, term),
    keywords: (t) => aliasesOf(t, term).join(' '),
  }),
);

let cached: { readonly hasChinese: boolean; readonly index: SearchIndex } | undefined;

/** Built on first use, and again once the Chinese texts have loaded. */
export function knowledgeIndex(): SearchIndex {
  const hasChinese = isCatalogLoaded('zh-CN');
  if (cached?.hasChinese !== hasChinese)
    cached = { hasChinese, index: new SearchIndex([...lessons, ...terms]) };
  return cached.index;
}

/** The lessons and terms for a query, best first. */
export function searchKnowledge(query: string, knowledge: SearchIndex): Results<SearchDocument> {
  return rank(query, scoreDocuments(query, knowledge, knowledge));
}
