/** Readline's reverse incremental search, which Ctrl+R starts. */
import { applyInput } from './line-editor.ts';

export const CTRL_R = '\x12';

export interface HistorySearch {
  readonly query: string;
  /** The index of the last match, or the history's length before the first. */
  readonly index: number;
  readonly hasFailed: boolean;
  /** What had been typed before, which Ctrl+G restores. */
  readonly original: string;
}

export const searchPrompt = ({ query, hasFailed }: HistorySearch): string =>
  `(${hasFailed ? 'failed ' : ''}reverse-i-search)\`${query}': `;

/** Null if the key ends the search. Ctrl+R with an empty query repeats `lastQuery`. */
export function continueSearch(
  search: HistorySearch,
  data: string,
  history: readonly string[],
  lastQuery: string,
): HistorySearch | null {
  const find = (query: string, from: number, skipped?: string) => {
    if (query === '') return { ...search, query, index: history.length, hasFailed: false };
    const index = history.findLastIndex((line, i) => i <= from && line !== skipped && line.includes(query));
    return { ...search, query, index: index < 0 ? search.index : index, hasFailed: index < 0 };
  };
  const { query, index } = search;
  if (data === CTRL_R) return find(query || lastQuery, index, history[index]);
  if (data < ' ' && data !== '\b') return null;
  const edited = applyInput({ text: query, cursor: query.length }, data);
  return edited.kind === 'line' ? find(edited.line.text, index) : null;
}
