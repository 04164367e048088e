/** Which watches hear of a key. Models the interval tree of etcd's watcherGroup (server/storage/mvcc/watcher_group.go). */
import { isIn } from './mvcc/store.ts';
import type { EtcdState, Watch } from './types.ts';

type Watches = EtcdState['watches'];

interface Ranges {
  /** By the first key of their range. */
  readonly sorted: readonly Watch[];
  /** For each place the furthest end of the ranges up to there. */
  readonly reach: readonly string[];
}

/** Behind every key that etcd's clients use. */
const LAST = '\uFFFF';

/** A pure function with a memory: watches come and go seldom, and every write asks. */
const known = new WeakMap<Watches, Ranges>();

function rangesOf(watches: Watches): Ranges {
  const before = known.get(watches);
  if (before !== undefined) return before;
  const sorted = [...watches.values()].sort((a, b) => (a.key < b.key ? -1 : a.key === b.key ? 0 : 1));
  const reach: string[] = [];
  let furthest = '';
  for (const { key, end } of sorted) {
    const to = end === '' ? `${key}\0` : end === '\0' ? LAST : end;
    if (to > furthest) furthest = to;
    reach.push(furthest);
  }
  const ranges = { sorted, reach };
  known.set(watches, ranges);
  return ranges;
}

/** The watches whose range holds `key`. */
export function watchesOf(watches: Watches, key: string): readonly Watch[] {
  const { sorted, reach } = rangesOf(watches);
  let from = 0;
  let to = sorted.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((sorted[middle] as Watch).key <= key) from = middle + 1;
    else to = middle;
  }
  const found: Watch[] = [];
  for (let i = from - 1; i >= 0 && (reach[i] as string) > key; i -= 1) {
    const watch = sorted[i] as Watch;
    if (isIn(key, watch.key, watch.end)) found.push(watch);
  }
  return found;
}
