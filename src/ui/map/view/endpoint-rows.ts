interface EndpointRow {
  readonly pod: string;
  readonly isReady: boolean;
  readonly answers: number;
}

/**
 * Splits a Service's endpoints into those with a row and those that share the last row. The Pod that the
 * caption is about, one that gets most requests, and unready ones are never folded away first.
 */
export function foldEndpoints<Row extends EndpointRow>(
  rows: readonly Row[],
  rowsMax: number,
  captionFocus: string,
): { readonly shown: readonly Row[]; readonly rest: readonly Row[] } {
  if (rows.length <= rowsMax) return { shown: rows, rest: [] };
  const total = rows.reduce((sum, { answers }) => sum + answers, 0);
  // Only a majority counts as busy. Ranking by count would make the rows flicker under an even load.
  const importance = ({ pod, isReady, answers }: Row) =>
    (pod === captionFocus ? 4 : 0) + (answers * 2 > total ? 2 : 0) + (isReady ? 0 : 1);
  const kept = new Set(rows.toSorted((a, b) => importance(b) - importance(a)).slice(0, rowsMax - 1));
  return { shown: rows.filter((row) => kept.has(row)), rest: rows.filter((row) => !kept.has(row)) };
}
