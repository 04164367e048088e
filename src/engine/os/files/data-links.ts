/**
 * A ConfigMap, Secret, downward API or projected volume as a container sees it: each name is a link through `..data`
 * to a dated directory. The disk holds only the plain files. Models pkg/volume/util/atomic_writer.go.
 */
import { fnv1a32 } from '../../../base/hashing/hash.ts';
import { entriesBelow, type FileTree, inodeOf } from './tree.ts';

export const DATA_LINK = '..data';

const knownNames = new WeakMap<FileTree, Map<string, string>>();

/** The name changes with the contents, as an update replaces the directory. */
export function datedDirectoryOf(disk: FileTree, hostPath: string, writtenAt: string): string {
  let hashes = knownNames.get(disk);
  if (hashes === undefined) knownNames.set(disk, (hashes = new Map()));
  let hash = hashes.get(hostPath);
  if (hash === undefined) {
    const texts = entriesBelow(disk, hostPath).map(([path, entry]) => path + inodeOf(entry ?? '').text);
    hashes.set(hostPath, (hash = String(fnv1a32(texts.join('\0')))));
  }
  return `..${writtenAt}.${hash}`;
}
