/** Sets of completion indexes as ordered intervals, written `0,2-4`. Models job/indexed_job_utils.go orderedIntervals. */
import type { ObjectMeta } from '../../../../kube/json/value.ts';

export const INDEX_KEY = 'batch.kubernetes.io/job-completion-index';

interface Interval {
  readonly first: number;
  readonly last: number;
}

export type Indexes = readonly Interval[];

export const NO_INDEXES: Indexes = [];

/** The completion index that a Pod carries, or undefined. */
export function indexOf({ metadata }: { readonly metadata: ObjectMeta }): number | undefined {
  const text = metadata.annotations?.[INDEX_KEY];
  return text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

/** Both sets together. */
export function union(a: Indexes, b: Indexes): Indexes {
  const out: { first: number; last: number }[] = [];
  for (const { first, last } of [...a, ...b].sort((x, y) => x.first - y.first)) {
    const before = out.at(-1);
    if (before === undefined || first > before.last + 1) out.push({ first, last });
    else before.last = Math.max(before.last, last);
  }
  return out;
}

export function withIndexes(set: Indexes, more: Iterable<number>): Indexes {
  return union(
    set,
    [...more].map((index) => ({ first: index, last: index })),
  );
}

export function totalOf(set: Indexes): number {
  return set.reduce((sum, { first, last }) => sum + last - first + 1, 0);
}

export function hasIndex(set: Indexes, index: number): boolean {
  return set.some(({ first, last }) => first <= index && index <= last);
}

/** How many indexes are in both sets. */
export function sharedCount(a: Indexes, b: Indexes): number {
  let count = 0;
  for (const x of a)
    for (const y of b) count += Math.max(0, Math.min(x.last, y.last) - Math.max(x.first, y.first) + 1);
  return count;
}

/** `0,2-4`; two neighbours are written apart, as upstream does. */
export function indexesText(set: Indexes): string {
  return set
    .map(({ first, last }) =>
      last === first ? String(first) : `${first}${last === first + 1 ? ',' : '-'}${last}`,
    )
    .join(',');
}

/** Reads what `indexesText` wrote, or what a person did; pieces that are no numbers are passed over, indexes from `completions` on are cut off. */
export function parseIndexes(text: string | undefined, completions: number): Indexes {
  let set = NO_INDEXES;
  for (const piece of text ? text.split(',') : []) {
    const [from = '', to = from] = piece.split('-');
    const first = Number(from || Number.NaN);
    const last = Math.min(Number(to || Number.NaN), completions - 1);
    if (first <= last) set = union(set, [{ first, last }]);
  }
  return set;
}

/** The first `count` indexes below `completions` that are not in `taken`. */
export function firstFree(taken: Indexes, count: number, completions: number): readonly number[] {
  const free: number[] = [];
  let candidate = 0;
  for (const { first, last } of [...taken, { first: completions, last: completions }]) {
    for (; candidate < Math.min(first, completions) && free.length < count; candidate += 1)
      free.push(candidate);
    candidate = Math.max(candidate, last + 1);
  }
  return free;
}
