import type { KeyRow } from './compare.ts';

/** One directory or key of the tree, as deep as it lies. */
export interface TreeLine {
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  /** Of the newest value; 0 = a directory. */
  readonly index: number;
}

/** The branches of the tree on which the keys hang that are still there. */
export function treeLines(rows: readonly KeyRow[]): readonly TreeLine[] {
  const lines: TreeLine[] = [];
  const drawn = new Set<string>();
  const there = rows.filter(({ index }) => index > 0).toSorted((a, b) => (a.key < b.key ? -1 : 1));
  for (const { key, index } of there) {
    const names = key.split('/').slice(1);
    for (const [depth, name] of names.entries()) {
      const path = names.slice(0, depth + 1).join('/');
      if (drawn.has(path)) continue;
      drawn.add(path);
      lines.push({ path, name, depth, index: depth === names.length - 1 ? index : 0 });
    }
  }
  return lines;
}
