/** An overlay of an image, a writable layer and mounts. Paths here have no symbolic links, and no user. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Inode } from '../../wires/files.ts';
import { DATA_LINK, datedDirectoryOf } from './data-links.ts';
import { FileError } from './file-system.ts';
import { isWithin, parentOf, prefixOf } from './paths.ts';
import {
  directory,
  entriesBelow,
  type FileTree,
  type ImageFiles,
  inodeOf,
  sizeOf,
  symlink,
  usedBytes,
} from './tree.ts';

export interface Mount {
  readonly containerPath: string;
  readonly hostPath: string;
  readonly readOnly: boolean;
  /** The size of a tmpfs. A write beyond it fails. */
  readonly capacityInBytes?: number;
  /** Set for a volume whose files are shown behind `..data` links. */
  readonly writtenAt?: string;
}

/** Files on the node's disk that are computed when they are read: container logs. */
export interface MountedLogs {
  readonly read: (path: string) => string | undefined;
  /** The paths that start with a prefix. */
  readonly below: (prefix: string) => readonly string[];
}

/** A working copy. A write replaces `layer` or `disk`; the owner keeps them as its state, or drops them. */
export interface FileStore {
  layer: FileTree;
  /** The node's disk, to which the mounts lead. */
  disk: FileTree;
  readonly mounts: readonly Mount[];
  readonly image: ImageFiles;
  /** Files that the runtime puts over the image's, such as /etc/hosts. */
  readonly runtimeFiles?: ImageFiles;
  readonly isRootReadOnly?: boolean;
  /** The exceptions to a read-only root, such as the volumes that an image declares. */
  readonly writablePaths?: readonly string[];
  readonly logs?: MountedLogs | undefined;
}

/** A store without mounts: a home directory, a machine's disk or a test's files. */
export function createStore(image: ImageFiles = new Map(), layer: FileTree = SortedMap.empty()): FileStore {
  return { layer, disk: SortedMap.empty(), mounts: [], image };
}

const IMPLIED_DIRECTORY = directory();

export function mountOf(mounts: readonly Mount[], path: string): Mount | undefined {
  let found: Mount | undefined;
  for (const mount of mounts)
    if (
      isWithin(path, mount.containerPath) &&
      mount.containerPath.length > (found?.containerPath.length ?? 0)
    )
      found = mount;
  return found;
}

/** The first name of a path in a volume with `..data` links. */
const DATED_DIRECTORY = /^\/\.\.\d[\d_.]+(?=\/|$)/;

export function pathOnDisk(mount: Mount, path: string): string {
  const inner = path.slice(mount.containerPath.length);
  return mount.hostPath + (mount.writtenAt === undefined ? inner : inner.replace(DATED_DIRECTORY, '')) || '/';
}

/** The prefixes of all directories that hold a file of the image. */
const directoryPrefixesOf = memoizeByIdentity((image: ImageFiles): ReadonlySet<string> => {
  const prefixes = new Set<string>();
  for (const path of image.keys())
    for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1))
      prefixes.add(path.slice(0, at + 1));
  return prefixes;
});

function inImage({ image, runtimeFiles }: FileStore, path: string): string | Inode | undefined {
  const entry = runtimeFiles?.get(path) ?? image.get(path);
  if (entry !== undefined) return entry;
  const prefix = prefixOf(path);
  if (directoryPrefixesOf(image).has(prefix)) return IMPLIED_DIRECTORY;
  for (const key of runtimeFiles?.keys() ?? []) if (key.startsWith(prefix)) return IMPLIED_DIRECTORY;
  return undefined;
}

function inRoot(store: FileStore, path: string): string | Inode | undefined {
  const own = store.layer.get(path);
  if (own !== undefined) return own ?? undefined;
  const entry = inImage(store, path);
  if (entry !== undefined) return entry;
  return path === '/' || entriesBelow(store.layer, path, 1).length > 0 ? IMPLIED_DIRECTORY : undefined;
}

function inMount({ disk, logs }: FileStore, mount: Mount, path: string): string | Inode | undefined {
  const key = pathOnDisk(mount, path);
  const entry = disk.get(key) ?? logs?.read(key);
  if (entry !== undefined) return entry;
  const hasContents = entriesBelow(disk, key, 1).length > 0 || (logs?.below(prefixOf(key)).length ?? 0) > 0;
  return hasContents ? IMPLIED_DIRECTORY : undefined;
}

function inLinkedMount(
  store: FileStore,
  mount: Mount,
  writtenAt: string,
  path: string,
): string | Inode | undefined {
  const name = path.slice(mount.containerPath.length + 1);
  if (name === DATA_LINK) return symlink(datedDirectoryOf(store.disk, mount.hostPath, writtenAt));
  const entry = inMount(store, mount, path);
  if (name.includes('/') || name === '') return entry;
  if (name.startsWith('..'))
    return name === datedDirectoryOf(store.disk, mount.hostPath, writtenAt) ? IMPLIED_DIRECTORY : undefined;
  // A directory that holds another mount has to stay where that mount is.
  return entry === undefined || leadsToMount(store, path) ? entry : symlink(`${DATA_LINK}/${name}`);
}

/** Whether a path is a mount point, or a directory above one. */
export const leadsToMount = ({ mounts }: FileStore, path: string): boolean =>
  mounts.some(({ containerPath }) => isWithin(containerPath, path));

export function lookUp(store: FileStore, path: string): Inode | undefined {
  const mount = mountOf(store.mounts, path);
  const linked = mount?.writtenAt;
  const entry = !mount
    ? inRoot(store, path)
    : linked === undefined
      ? inMount(store, mount, path)
      : inLinkedMount(store, mount, linked, path);
  if (entry !== undefined) return inodeOf(entry);
  return leadsToMount(store, path) ? IMPLIED_DIRECTORY : undefined;
}

export function namesIn(store: FileStore, path: string): readonly string[] {
  const names = new Set<string>();
  const add = (keys: Iterable<string>, prefix: string) => {
    for (const key of keys)
      if (key.startsWith(prefix)) names.add(key.slice(prefix.length).split('/', 1)[0] ?? '');
  };
  const keysBelow = (tree: FileTree, at: string) => entriesBelow(tree, at).map(([key]) => key);
  const prefix = prefixOf(path);
  const mount = mountOf(store.mounts, path);
  if (mount) {
    const key = pathOnDisk(mount, path);
    add([...keysBelow(store.disk, key), ...(store.logs?.below(prefixOf(key)) ?? [])], prefixOf(key));
    if (mount.writtenAt !== undefined && path === mount.containerPath)
      names.add(DATA_LINK).add(datedDirectoryOf(store.disk, mount.hostPath, mount.writtenAt));
  } else {
    add(
      [...store.image.keys(), ...(store.runtimeFiles?.keys() ?? []), ...keysBelow(store.layer, path)],
      prefix,
    );
    for (const name of names) if (store.layer.get(prefix + name) === null) names.delete(name);
  }
  add(
    store.mounts.map(({ containerPath }) => containerPath),
    prefix,
  );
  names.delete('');
  return [...names].sort();
}

export function isReadOnly(store: FileStore, path: string): boolean {
  const mount = mountOf(store.mounts, path);
  if (mount !== undefined) return mount.readOnly;
  // The runtime mounts a tmpfs on /dev, which stays writable under a read-only root.
  return (
    store.isRootReadOnly === true &&
    !['/dev', ...(store.writablePaths ?? [])].some((at) => isWithin(path, at))
  );
}

/** The layer and each volume count as separate file systems. Holes take no memory, so they do not count. */
function checkLimits(entries: Iterable<readonly [string, string | Inode | null]>, key: string, text: string) {
  const full = (limit: number, what: string) => new FileError('ENOSPC', describeLimit(limit, what));
  if (text.length > LIMITS.fileSizeInBytes) throw full(LIMITS.fileSizeInBytes, 'bytes per file');
  let [count, size] = [1, text.length];
  for (const [other, entry] of entries) {
    if (other === key || entry === null) continue;
    count += 1;
    size += other.length + (typeof entry === 'string' ? entry : entry.text).length;
  }
  if (count > LIMITS.filesPerFileSystem) throw full(LIMITS.filesPerFileSystem, 'files per file system');
  if (size > LIMITS.fileSystemSizeInBytes) throw full(LIMITS.fileSystemSizeInBytes, 'bytes per file system');
}

export function put(store: FileStore, path: string, inode: Inode): void {
  const mount = mountOf(store.mounts, path);
  if (mount === undefined) {
    checkLimits(store.layer, path, inode.text);
    store.layer = store.layer.with(path, inode);
    return;
  }
  const [key, volume] = [pathOnDisk(mount, path), mount.hostPath || '/'];
  checkLimits(entriesBelow(store.disk, volume), key, inode.text);
  const disk = store.disk.with(key, inode);
  const grows = sizeOf(inode) > sizeOf(store.disk.get(key) ?? null);
  if (grows && mount.capacityInBytes !== undefined && usedBytes(disk, volume) > mount.capacityInBytes)
    throw new FileError('ENOSPC');
  store.disk = disk;
}

/** Removes one entry. An implied parent directory gets an entry of its own, so that it stays. */
export function drop(store: FileStore, path: string): void {
  const mount = mountOf(store.mounts, path);
  if (mount) store.disk = store.disk.without(pathOnDisk(mount, path));
  else
    store.layer =
      inImage(store, path) === undefined ? store.layer.without(path) : store.layer.with(path, null);
  const parent = parentOf(path);
  if (lookUp(store, parent) === undefined) put(store, parent, IMPLIED_DIRECTORY);
}
