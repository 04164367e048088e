/** Files as immutable plain data, by absolute path. */
import { prefixEnd, type SortedMap } from '../../../base/collections/sorted-map.ts';
import type { FileTreeEntry, Inode } from '../../wires/files.ts';
import { prefixOf } from './paths.ts';

/** A directory that has no entry of its own exists as long as it has contents, and belongs to root. */
export type FileTree = SortedMap<FileTreeEntry>;

/** Read-only files beneath a tree. */
export type ImageFiles = ReadonlyMap<string, string | Inode>;

export function directory(mode = 0o755, uid = 0, gid = uid): Inode {
  return { type: 'directory', mode, uid, gid, text: '' };
}

export function file(text: string, mode = 0o644, uid = 0, gid = uid): Inode {
  return { type: 'file', mode, uid, gid, text };
}

/** Files whose contents the model lacks, and directories (with a final slash) whose entries it lacks. */
export function omitted(paths: string): Readonly<Record<string, Inode>> {
  const entries = paths
    .trim()
    .split(/\s+/)
    .map(
      (path) =>
        [
          path.replace(/\/$/, ''),
          { ...(path.endsWith('/') ? directory() : file('')), isPartial: true },
        ] as const,
    );
  return Object.fromEntries(entries);
}

export function symlink(target: string): Inode {
  return { type: 'symlink', mode: 0o777, uid: 0, gid: 0, text: target };
}

/** What `fsGroup` does to a file: the group gets access, and a directory passes the group on to new files. */
export function withFsGroup(inode: Inode, gid: number, isReadOnly: boolean): Inode {
  const mask = (isReadOnly ? 0o440 : 0o660) | (inode.type === 'directory' ? 0o2110 : 0);
  return { ...inode, gid, mode: inode.mode | mask };
}

export const inodeOf = (entry: string | Inode): Inode => (typeof entry === 'string' ? file(entry) : entry);

/** The length in UTF-8. A lone surrogate stands for one byte. */
export function byteLengthOf(text: string): number {
  if (!/[\u0080-\uffff]/.test(text)) return text.length;
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    if (code < 0x80 || (code >= 0xdc80 && code <= 0xdcff)) bytes += 1;
    else bytes += code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}

export function sizeOf(entry: FileTreeEntry): number {
  if (entry === null) return 0;
  return typeof entry === 'string'
    ? byteLengthOf(entry)
    : byteLengthOf(entry.text) + (entry.holeInBytes ?? 0);
}

/** Everything in a directory and its subdirectories. */
export function entriesBelow(tree: FileTree, path: string, limit?: number): [string, FileTreeEntry][] {
  const prefix = prefixOf(path);
  return tree.range(prefix, prefixEnd(prefix), limit);
}

/** The total size of a layer's files, or of those at or below one path, such as a volume on a node's disk. */
export function usedBytes(tree: FileTree, path = '/'): number {
  let bytes = sizeOf(tree.get(path) ?? null);
  for (const [, entry] of entriesBelow(tree, path)) bytes += sizeOf(entry);
  return bytes;
}
