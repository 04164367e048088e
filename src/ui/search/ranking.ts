/**
 * Scores documents by how much of the query they cover, with rare words counting most. Unlike BM25, this score is
 * absolute, so it can tell an answer from the best of several poor matches.
 */
import type { DocumentType, IndexedDocument, SearchDocument, SearchIndex } from './search-index.ts';
import { isChinese, isQuestion, normalize, PROBLEM_TOKEN, tokensOf } from './tokens.ts';
import vocabulary from './vocabulary.json' with { type: 'json' };

export interface Hit<T> {
  readonly document: T;
  /** About 1 if the document has every word of the query, and more if the query is also its title. */
  readonly score: number;
}

export interface Results<T> {
  readonly answers: readonly T[];
  /** Partial matches, which must not be presented as answers. */
  readonly related: readonly T[];
}

const MIN_ANSWER_SCORE = 0.72;
const MIN_RELATED_SCORE = 0.42;
/** Next to a much better hit, a weaker one is only related. */
const MIN_SHARE_OF_BEST = 0.65;
const MIN_RELATED_SHARE_OF_BEST = 0.5;
const PHRASE_BONUS = 0.4;
const EXACT_TITLE_BONUS = 0.3;
const INTENT_BONUS = 0.12;
/** Breaks ties: "what is etcd" asks for the definition. */
const DEFINITION_BONUS = 0.01;
const MAX_RELATED = 4;
const LESSON_NUMBER = new RegExp(vocabulary.lessonNumberPattern);

/** Questions favour explanations, and keywords favour things on the page. */
function intentBonus(type: DocumentType, wantsExplanation: boolean): number {
  // These change the cluster, so they should not win a tie.
  if (type === 'preset' || type === 'fault') return 0;
  const isExplanation = type === 'lesson' || type === 'term' || type === 'problem';
  if (isExplanation !== wantsExplanation) return 0;
  return INTENT_BONUS + (type === 'term' ? DEFINITION_BONUS : 0);
}

/** The keyword under which a lesson is found by its number. */
export const lessonNumberKeyword = (number: string): string => `no${number}`;

function queryTokensOf(query: string): readonly string[] {
  const number = LESSON_NUMBER.exec(query)?.[1];
  if (number !== undefined) return [lessonNumberKeyword(number)];
  const tokens = tokensOf(query);
  if (tokens.length > 0) return tokens;
  // Only stop words: "what is Kubernetes", or "do" on the way to "docker".
  return /(?:^\p{L}+$|kubernetes|k8s)/u.exec(query)?.slice(0, 1) ?? [];
}

function weightOf(token: string, knowledge: SearchIndex): number {
  const rarity = Math.log(1 + 150 / Math.max(2, knowledge.frequencyOf(token)));
  // Character pairs overlap, and many of them span two words.
  if (isChinese(token)) return rarity / 2;
  return token === PROBLEM_TOKEN || /^\d$/.test(token) ? rarity / 2 : rarity;
}

/** Scores the documents of `index`. Word weights always come from `knowledge`, so scores are comparable. */
export function scoreDocuments<T extends SearchDocument>(
  text: string,
  index: SearchIndex<T>,
  knowledge: SearchIndex,
): readonly Hit<T>[] {
  const query = normalize(text);
  const tokens = queryTokensOf(query);
  const weightOfAll = (list: readonly string[]) =>
    list.reduce((sum, token) => sum + weightOf(token, knowledge), 0);
  const found = new Map<IndexedDocument<T>, { covered: number; matches: Map<string, string> }>();
  for (const token of tokens) {
    const isUnknown = knowledge.frequencyOf(token) + index.frequencyOf(token) === 0;
    const isLoose = isUnknown && (token.length > 1 || token === query);
    for (const { indexed, tokens: matched, strength } of index.find(token, isLoose)) {
      const state = found.get(indexed) ?? { covered: 0, matches: new Map<string, string>() };
      state.covered += strength * weightOf(token, knowledge);
      for (const each of matched) state.matches.set(each, token);
      found.set(indexed, state);
    }
  }
  const total = weightOfAll(tokens);
  const inOrder = [...found].sort(([a], [b]) => a.position - b.position);
  return inOrder.map(([{ document, titles, phrases }, { covered, matches }]) => {
    const similarities = phrases.map((phrase) => {
      const shared = phrase.filter((token) => matches.has(token));
      const asked = new Set(shared.flatMap((token) => matches.get(token) ?? []));
      return shared.length === 0
        ? 0
        : (weightOfAll(shared) / weightOfAll(phrase)) * (weightOfAll([...asked]) / total);
    });
    const bonus = PHRASE_BONUS * Math.max(...similarities) + (titles.includes(query) ? EXACT_TITLE_BONUS : 0);
    return { document, score: covered / total + bonus };
  });
}

/** Orders hits and splits them into answers and related ones. */
export function rank<T extends SearchDocument>(
  query: string,
  hits: readonly Hit<T>[],
  maxPerType: (type: DocumentType) => number = () => Number.POSITIVE_INFINITY,
): Results<T> {
  const wantsExplanation = isQuestion(query);
  const orderOf = ({ document, score }: Hit<T>) => score + intentBonus(document.type, wantsExplanation);
  const sorted = hits
    .filter(({ score }) => score >= MIN_RELATED_SCORE)
    .sort((a, b) => orderOf(b) - orderOf(a));
  // An exact title should not demote documents that also have every word.
  const best = Math.min(1 + PHRASE_BONUS, sorted[0]?.score ?? 0);
  const threshold = Math.max(MIN_ANSWER_SCORE, best * MIN_SHARE_OF_BEST);
  const counts = new Map<DocumentType, number>();
  const [answers, related]: [T[], T[]] = [[], []];
  for (const { document, score } of sorted) {
    const count = counts.get(document.type) ?? 0;
    if (count >= maxPerType(document.type) || score < best * MIN_RELATED_SHARE_OF_BEST) continue;
    counts.set(document.type, count + 1);
    (score >= threshold ? answers : related).push(document);
  }
  return { answers, related: related.slice(0, MAX_RELATED) };
}
