/**
 * `list` with `item` at its end, in an array of just that length: hot lists are copied with every message. A literal `[...list, item]` takes room for sixteen
 * more, and `concat` takes ten times as long.
 */
export function appended<T>(list: readonly T[], item: T): readonly T[] {
  switch (list.length) {
    case 0:
      return [item];
    case 1:
      return [list[0] as T, item];
    case 2:
      return [list[0] as T, list[1] as T, item];
    case 3:
      return [list[0] as T, list[1] as T, list[2] as T, item];
    default:
      return list.toSpliced(list.length, 0, item);
  }
}
