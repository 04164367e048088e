/** Filters a growing trace list, reading each entry before the frontier only once. */
import { countUpTo } from './sorted-index.ts';
import type { TraceWindow } from './trace-window.ts';

/**
 * Picks what is rare out of a list of the trace. Each entry before the frontier is looked at once, since none can come before it any more; the few behind it
 * are looked at again with every change. The same list is answered while the trace is the same.
 */
export function incrementalReader<E extends { readonly atUs: number }, T>(
  trace: TraceWindow,
  list: readonly E[],
  pick: (entry: E) => T | null,
): () => readonly T[] {
  let cuts = -1;
  let version = -1;
  let count = 0;
  let settled: T[] = [];
  let found: readonly T[] = [];
  const picked = (from: number, to: number): readonly T[] => {
    const some: T[] = [];
    for (let i = from; i < to; i += 1) {
      const one = pick(list[i] as E);
      if (one !== null) some.push(one);
    }
    return some;
  };
  return () => {
    if (version === trace.version) return found;
    if (cuts !== trace.cuts) {
      count = 0;
      settled = [];
    }
    cuts = trace.cuts;
    version = trace.version;
    const final = countUpTo(list, trace.frontierUs - 1, (entry) => entry.atUs);
    settled.push(...picked(count, final));
    count = Math.max(count, final);
    found = [...settled, ...picked(count, list.length)];
    return found;
  };
}
