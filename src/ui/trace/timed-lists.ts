/** Helpers for lists that are sorted by time, and for maps of such lists. */

export function listOf<K, T>(map: Map<K, T[]>, key: K): T[] {
  const known = map.get(key);
  if (known !== undefined) return known;
  const list: T[] = [];
  map.set(key, list);
  return list;
}

/** Most lists get one or two entries, and `push` would make room for sixteen more at once. */
export function addTo<K, T>(map: Map<K, T[]>, key: K, entry: T): void {
  const known = map.get(key);
  if (known === undefined) map.set(key, [entry]);
  else if (known.length === 1) map.set(key, [known[0] as T, entry]);
  else known.push(entry);
}

/** Entries strictly before `us`. */
export function keptCount(list: readonly { readonly atUs: number }[], us: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle] as { readonly atUs: number }).atUs < us) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function cutLists<K, T extends { readonly atUs: number }>(map: Map<K, T[]>, us: number): void {
  for (const [key, list] of map) {
    list.length = keptCount(list, us);
    if (list.length === 0) map.delete(key);
  }
}
