type Compare<T> = (a: T, b: T) => number;

/** The items at the start that are already in order, or in strictly reverse order. Returns them in order. */
function leadingRunOf<T>(items: readonly T[], compare: Compare<T>): T[] {
  const descendsAt = (i: number): boolean => compare(items[i] as T, items[i - 1] as T) < 0;
  if (items.length < 2) return [...items];
  const isDescending = descendsAt(1);
  let length = 2;
  while (length < items.length && descendsAt(length) === isDescending) length += 1;
  const run = items.slice(0, length);
  return isDescending ? run.reverse() : run;
}

/**
 * A stable sort for a comparison that is not transitive, for which `Array.sort` differs between JavaScript engines.
 * Below 64 items it makes the same comparisons as V8 up to Node 24, which saved runs depend on.
 */
export function insertionSort<T>(items: readonly T[], compare: Compare<T>): readonly T[] {
  const sorted = leadingRunOf(items, compare);
  for (const item of items.slice(sorted.length)) {
    let low = 0;
    let high = sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(item, sorted[middle] as T) < 0) high = middle;
      else low = middle + 1;
    }
    sorted.splice(low, 0, item);
  }
  return sorted;
}
