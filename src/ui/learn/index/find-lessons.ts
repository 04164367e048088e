import MiniSearch from 'minisearch';
import english from '../../kit/i18n/en/lessons-index.json';
import chinese from '../../kit/i18n/zh-CN/lessons-index.json';
import type { BuiltInCard, LessonOutline } from '../../../lessons/format/lesson.ts';

export interface LessonIndexEntry {
  readonly card: BuiltInCard;
  readonly outline: LessonOutline;
}

/** Words of questions that say nothing of what is asked for. */
const EMPTY_WORDS = new Set([english, chinese].flatMap((texts) => texts['index.emptyWords'].split(' ')));

/** Words, and pairs of Chinese characters, which have no blanks between them. */
function tokensOf(text: string): string[] {
  return [...text.toLowerCase().matchAll(/\p{Script=Han}+|[\p{L}\p{N}]+/gu)].flatMap(([run]) => {
    if (!/\p{Script=Han}/u.test(run) || run.length === 1) return [run];
    return Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2));
  });
}

/** What is this much less like what was typed than the best is no answer. */
const SHARE_OF_BEST = 0.4;

export type FindLessons = (typed: string) => readonly LessonIndexEntry[];

/** Finds lessons by title, question or term, in both languages at once; the best first. */
export function createLessonFinder(entries: readonly LessonIndexEntry[]): FindLessons {
  const index = new MiniSearch<Record<string, string | number>>({
    fields: ['title', 'asks', 'terms', 'line', 'number'],
    tokenize: tokensOf,
    processTerm: (term) => (EMPTY_WORDS.has(term) ? null : term),
    searchOptions: {
      boost: { title: 3, asks: 2, terms: 2 },
      prefix: (term) => /^\p{Script=Han}$|^[^\p{Script=Han}]{2}/u.test(term),
      fuzzy: (term) => (/^\p{Script=Latin}{5}/u.test(term) ? 0.2 : false),
    },
  });
  index.addAll(
    entries.map(({ card, outline }, id) => ({
      id,
      title: Object.values(card.title).join(' '),
      asks: Object.values(outline.asks).flat().join(' '),
      terms: card.keywords,
      line: Object.values(card.line).join(' '),
      number: card.number,
    })),
  );
  return (typed) => {
    const found = index.search(typed);
    const best = found[0]?.score ?? 0;
    return found
      .filter(({ score }) => score >= best * SHARE_OF_BEST)
      .flatMap(({ id }) => entries[id as number] ?? []);
  };
}
