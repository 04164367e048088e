/** An index of documents in both languages. It finds the documents that contain one token. */
import MiniSearch from 'minisearch';
import { editDistance } from '../../base/edit-distance.ts';
import { type Translate, translatorFor } from '../kit/i18n.ts';
import { compoundTokensOf, isChinese, literalWordsOf, normalize, tokensOf } from './tokens.ts';

export type Localized = (t: Translate) => string;

export type DocumentType =
  | 'problem'
  | 'object'
  | 'kind'
  | 'component'
  | 'command'
  | 'preset'
  | 'fault'
  | 'kubectl'
  | 'lesson'
  | 'lab'
  | 'term';

export interface SearchDocument {
  readonly type: DocumentType;
  /** Unique within its type. */
  readonly id: string;
  readonly title: Localized;
  /** Shown below the title. A match here alone is too weak to make the document an answer. */
  readonly detail?: Localized;
  readonly keywords?: Localized;
  /** Questions that the document answers, in any language. */
  readonly questions?: readonly string[];
}

/** How much a match counts in each field. */
const FIELD_WEIGHTS: Readonly<Record<string, number>> = {
  title: 1,
  keywords: 0.95,
  questions: 0.9,
  fragments: 0.8,
  detail: 0.5,
};
const PREFIX_WEIGHT = 0.9;
const TYPO_WEIGHT = 0.85;

export const TRANSLATORS: readonly Translate[] = [translatorFor('en'), translatorFor('zh-CN')];

const inBothLanguages = (text: Localized | undefined): readonly string[] =>
  text === undefined ? [] : [...new Set(TRANSLATORS.map(text))];

export interface IndexedDocument<T> {
  readonly document: T;
  /** Its place in the index, which breaks ties. */
  readonly position: number;
  readonly titles: readonly string[];
  /** The tokens of each title and question. */
  readonly phrases: readonly (readonly string[])[];
}

export interface TokenMatch<T> {
  readonly indexed: IndexedDocument<T>;
  /** The tokens of the document that matched. */
  readonly tokens: readonly string[];
  /** From 0 to 1. */
  readonly strength: number;
}

const MIN_LENGTH_FOR_TYPO = 5;
const MIN_LENGTH_FOR_TWO_TYPOS = 9;
const sortedLetters = (word: string) => word.split('').sort().join('');

/** Of the words within two edits, most are other words: "increase" is not "Ingress". */
const isLikelyTypo = (typed: string, word: string) =>
  word.startsWith(typed.slice(0, 2)) &&
  (typed.length >= MIN_LENGTH_FOR_TWO_TYPOS ||
    editDistance(typed, word) <= 1 ||
    sortedLetters(typed) === sortedLetters(word));

export class SearchIndex<T extends SearchDocument = SearchDocument> {
  readonly #documents: IndexedDocument<T>[] = [];
  readonly #frequencies = new Map<string, number>();
  readonly #index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: (text) => text.split(' '),
  });

  constructor(documents: readonly T[]) {
    for (const document of documents) this.#add(document);
  }

  /** The number of documents with this token. */
  frequencyOf(token: string): number {
    return this.#frequencies.get(token) ?? 0;
  }

  /** With `isLoose`, also finds tokens that start with this one or differ by a typo. */
  find(token: string, isLoose: boolean): readonly TokenMatch<T>[] {
    const canBeLoose = isLoose && !/^\d+$/.test(token);
    const fuzzy = canBeLoose && !isChinese(token) && token.length >= MIN_LENGTH_FOR_TYPO && 2;
    return this.#index.search(token, { prefix: canBeLoose, fuzzy }).flatMap(({ id, match }) => {
      const indexed = this.#documents[id as number];
      const tokens = Object.keys(match).filter(
        (found) => found.startsWith(token) || isLikelyTypo(token, found),
      );
      const strengths = tokens.flatMap((found) => {
        const closeness = found === token ? 1 : found.startsWith(token) ? PREFIX_WEIGHT : TYPO_WEIGHT;
        return (match[found] ?? []).map((field) => closeness * (FIELD_WEIGHTS[field] ?? 0));
      });
      return indexed && tokens.length > 0 ? [{ indexed, tokens, strength: Math.max(...strengths) }] : [];
    });
  }

  #add(document: T): void {
    const titles = inBothLanguages(document.title);
    const keywords = inBothLanguages(document.keywords).join(', ');
    const titleTokens = titles.map(tokensOf);
    const questionTokens = (document.questions ?? []).map(tokensOf);
    const names = `${titles.join(', ')}, ${keywords}`;
    const fields = {
      title: titleTokens.flat(),
      keywords: tokensOf(keywords),
      questions: questionTokens.flat(),
      fragments: [...compoundTokensOf(names), ...literalWordsOf(names)],
      detail: tokensOf(inBothLanguages(document.detail).join(', ')),
    };
    for (const token of new Set([...fields.title, ...fields.keywords, ...fields.questions, ...fields.detail]))
      this.#frequencies.set(token, this.frequencyOf(token) + 1);
    const joined = Object.entries(fields).map(([field, tokens]) => [field, tokens.join(' ')]);
    this.#index.add({ id: this.#documents.length, ...Object.fromEntries(joined) });
    this.#documents.push({
      document,
      position: this.#documents.length,
      titles: titles.map(normalize),
      phrases: [...titleTokens, ...questionTokens],
    });
  }
}
