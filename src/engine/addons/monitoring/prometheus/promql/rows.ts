/**
 * Values of an expression over all steps of a query: a row a series, a column a step. One pass over such a table does what Prometheus does step by
 * step. Models Matrix and rangeEval of promql/engine.go.
 */
import { compareLabels, keyOf, type Labels } from '../labels.ts';

export interface Row {
  readonly labels: Labels;
  readonly values: Float64Array;
  /** 1 at steps that have a value. */
  readonly present: Uint8Array;
}

export type Value =
  | { readonly type: 'scalar'; readonly values: Float64Array }
  | { readonly type: 'vector'; readonly rows: readonly Row[] }
  | { readonly type: 'string'; readonly text: string };

/** Why an expression that can be read cannot be computed. */
export class QueryProblem extends Error {}

const SAME_LABELS = 'vector cannot contain metrics with the same labelset';

export function newRow(labels: Labels, steps: number): Row {
  return { labels, values: new Float64Array(steps), present: new Uint8Array(steps) };
}

/** Rows with the same labels become one; two values at one step are a mistake in the query. */
export function merged(rows: readonly Row[]): readonly Row[] {
  const byKey = new Map<string, Row>();
  for (const row of rows) {
    const key = keyOf(row.labels);
    const other = byKey.get(key);
    if (other === undefined) {
      byKey.set(key, row);
      continue;
    }
    const both = newRow(row.labels, row.values.length);
    for (let step = 0; step < both.values.length; step += 1) {
      if (row.present[step] === 1 && other.present[step] === 1) throw new QueryProblem(SAME_LABELS);
      const from = row.present[step] === 1 ? row : other;
      both.present[step] = from.present[step] as number;
      both.values[step] = from.values[step] as number;
    }
    byKey.set(key, both);
  }
  return byKey.size === rows.length ? rows : [...byKey.values()];
}

/** Rows that must all have labels of their own, even where their values never meet. */
export function distinct(rows: readonly Row[]): readonly Row[] {
  if (rows.length > 1 && new Set(rows.map(({ labels }) => keyOf(labels))).size < rows.length)
    throw new QueryProblem(SAME_LABELS);
  return rows;
}

export function sortedByLabels<T extends { readonly labels: Labels }>(rows: readonly T[]): readonly T[] {
  return [...rows].sort((a, b) => compareLabels(a.labels, b.labels));
}

/** Each row's values through `change`; the labels of the result through `relabel`. */
export function mapped(
  rows: readonly Row[],
  relabel: (labels: Labels) => Labels,
  change: (value: number, step: number) => number,
): readonly Row[] {
  return rows.map(({ labels, values, present }) => {
    const changed = new Float64Array(values.length);
    for (let step = 0; step < values.length; step += 1)
      if (present[step] === 1) changed[step] = change(values[step] as number, step);
    return { labels: relabel(labels), values: changed, present };
  });
}
