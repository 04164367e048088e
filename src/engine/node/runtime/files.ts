/**
 * What a container's processes see of files: the image's own below, the container's layer above it, and mounts that lead to the node's disk. Only
 * text is kept; a directory is there when something is in it, or when it was made (`path/`).
 */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { CriMount } from '../../wires/cri.ts';

/** Files that a container wrote by path; null = taken away from the image. */
export type Layer = SortedMap<string | null>;

/** Log files of containers, by their paths on the node. They can be read, and nothing else. */
export interface MountedLogs {
  readonly read: (path: string) => string | undefined;
  /** Paths of all files that begin so. */
  readonly below: (folder: string) => readonly string[];
}

export interface Files {
  layer: Layer;
  /** The node's disk under the kubelet's directories, by path. */
  disk: SortedMap<string>;
  readonly mounts: readonly CriMount[];
  readonly image: ReadonlyMap<string, string>;
  readonly logs?: MountedLogs | undefined;
}

const DIRECTORIES =
  '/bin /dev /etc /home /lib /mnt /opt /proc /root /run /sbin /srv /sys /tmp /usr /usr/bin /usr/share /var /var/lib /var/log /var/run'.split(
    ' ',
  );

/** An absolute path without `.`, `..` and double slashes. */
export function absolute(path: string, cwd: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

const isWithin = (path: string, directory: string) => path === directory || path.startsWith(`${directory}/`);

function mountOf(files: Pick<Files, 'mounts'>, path: string): CriMount | undefined {
  let found: CriMount | undefined;
  for (const mount of files.mounts)
    if (
      isWithin(path, mount.containerPath) &&
      mount.containerPath.length > (found?.containerPath.length ?? 0)
    )
      found = mount;
  return found;
}

const onDisk = (mount: CriMount, path: string) => mount.hostPath + path.slice(mount.containerPath.length);

/** Where a path lies on the node's disk; undefined where no volume is mounted. */
export function hostPathOf(files: Pick<Files, 'mounts'>, path: string): string | undefined {
  const mount = mountOf(files, path);
  return mount && onDisk(mount, path);
}

/** A file's text; undefined when there is none. */
export function readFile(files: Files, path: string): string | undefined {
  const mount = mountOf(files, path);
  if (mount) return files.disk.get(onDisk(mount, path)) ?? files.logs?.read(onDisk(mount, path));
  const own = files.layer.get(path);
  return own === undefined ? files.image.get(path) : (own ?? undefined);
}

/** What stands in the file of a program that a package manager installed. */
const BINARY = '\u007FELF\n';

/** Puts a program there, as `apk add` does. */
export function installProgram(files: Files, name: string): void {
  writeFile(files, `/usr/bin/${name}`, BINARY);
}

export function isInstalled(files: Files, name: string): boolean {
  return readFile(files, `/usr/bin/${name}`) === BINARY;
}

/** The text of a script; undefined when there is none, or a program that is no text. */
export function readScript(files: Files, path: string): string | undefined {
  const text = readFile(files, path);
  return text === BINARY ? undefined : text;
}

/** Names right below a directory, in order. */
export function listDirectory(files: Files, path: string): readonly string[] {
  const below = path === '/' ? '/' : `${path}/`;
  const names = new Set<string>();
  const add = (full: string) => {
    const name = full.slice(below.length).split('/', 1)[0];
    if (full.startsWith(below) && name) names.add(name);
  };
  const mount = mountOf(files, path);
  if (mount) {
    const root = `${onDisk(mount, path)}/`;
    for (const [key] of files.disk.range(root, `${root}\uffff`)) add(below + key.slice(root.length));
    for (const key of files.logs?.below(root) ?? []) add(below + key.slice(root.length));
  } else {
    for (const directory of DIRECTORIES) add(directory);
    for (const [key] of files.image) if (files.layer.get(key) !== null) add(key);
    for (const [key, text] of files.layer.range(below, `${below}\uffff`)) if (text !== null) add(key);
  }
  for (const { containerPath } of files.mounts) add(containerPath);
  return [...names].sort();
}

export function isDirectory(files: Files, path: string): boolean {
  if (path === '/' || DIRECTORIES.includes(path)) return true;
  const mount = mountOf(files, path);
  // A mount point is a directory, unless it is a file of a volume that was mounted alone (subPath).
  if (mount?.containerPath === path) return files.disk.get(mount.hostPath) === undefined;
  if (readFile(files, `${path}/`) !== undefined) return true;
  return readFile(files, path) === undefined && listDirectory(files, path).length > 0;
}

export const exists = (files: Files, path: string) =>
  readFile(files, path) !== undefined || isDirectory(files, path);

export const isDevice = (path: string): boolean =>
  path !== '/dev/termination-log' && (path.startsWith('/dev/') || path.startsWith('/proc/'));

export const NO_SPACE = 'No space left on device';

/** The limit that a write would exceed. The container's layer and each volume are separate file systems. */
function exceededLimit(files: Files, path: string, text: string): string | undefined {
  if (text.length > LIMITS.fileSizeInBytes) return describeLimit(LIMITS.fileSizeInBytes, 'bytes per file');
  const mount = mountOf(files, path);
  const key = mount ? onDisk(mount, path) : path;
  const stored = mount ? files.disk.range(`${mount.hostPath}/`, `${mount.hostPath}/\uffff`) : files.layer;
  let [count, size] = [1, text.length];
  for (const [other, content] of stored) {
    if (other === key) continue;
    count += 1;
    size += other.length + (content?.length ?? 0);
  }
  if (count > LIMITS.filesPerFileSystem)
    return describeLimit(LIMITS.filesPerFileSystem, 'files per file system');
  return size > LIMITS.fileSystemSizeInBytes
    ? describeLimit(LIMITS.fileSystemSizeInBytes, 'bytes per file system')
    : undefined;
}

/** Linux's PATH_MAX. */
const PATH_MAX = 4096;

/** Writes a file. Returns the kernel's error message, or an empty string. */
export function writeFile(files: Files, path: string, text: string): string {
  if (path.length >= PATH_MAX) return 'File name too long';
  const parent = path.slice(0, Math.max(1, path.lastIndexOf('/', path.length - 2)));
  if (!isDirectory(files, parent)) return 'No such file or directory';
  if (!path.endsWith('/') && isDirectory(files, path)) return 'Is a directory';
  const mount = mountOf(files, path);
  if (mount?.readOnly) return 'Read-only file system';
  const limit = exceededLimit(files, path, text);
  if (limit !== undefined) return `${NO_SPACE} (${limit})`;
  if (mount) files.disk = files.disk.with(onDisk(mount, path), text);
  else files.layer = files.layer.with(path, text);
  return '';
}

/** Takes a file away, or a directory with all that is in it. */
export function removeFile(files: Files, path: string): string {
  const mount = mountOf(files, path);
  if (mount?.readOnly) return 'Read-only file system';
  if (mount) {
    const key = onDisk(mount, path);
    let disk = files.disk.without(key);
    for (const [below] of disk.range(`${key}/`, `${key}/\uffff`)) disk = disk.without(below);
    files.disk = disk;
    return '';
  }
  const { image } = files;
  const gone = (layer: Layer, key: string) => (image.has(key) ? layer.with(key, null) : layer.without(key));
  let layer = gone(files.layer, path);
  for (const [below] of layer.range(`${path}/`, `${path}/\uffff`)) layer = gone(layer, below);
  for (const [below] of image) if (below.startsWith(`${path}/`)) layer = layer.with(below, null);
  files.layer = layer;
  return '';
}

/** Whether one of the mounts leads to this path of the node's disk. */
export function mountsHostPath(mounts: readonly CriMount[], path: string): boolean {
  return mounts.some((mount) => isWithin(path, mount.hostPath) || isWithin(mount.hostPath, path));
}
