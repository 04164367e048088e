/** Shorthands over a container's file system that return errors as text. */
import { type Credentials, FileError, type FileSystem } from '../../os/files/file-system.ts';
import { makeDirectories, openFileSystem, orUndefined } from '../../os/files/open.ts';
import { isWithin } from '../../os/files/paths.ts';
import { type FileStore, mountOf, pathOnDisk } from '../../os/files/store.ts';
import { file } from '../../os/files/tree.ts';
import type { CriMount } from '../../wires/cri.ts';

/** A working copy of a container's files, and the user that its processes run as. */
export interface Files extends FileStore {
  readonly user?: Credentials;
}

export const openFiles = (files: Files, nowEpochSeconds?: number): FileSystem =>
  openFileSystem(files, files.user, nowEpochSeconds);

/** The error message of a file operation, or an empty string. */
function errorOf(operation: () => void): string {
  try {
    operation();
    return '';
  } catch (error) {
    if (error instanceof FileError) return error.message;
    throw error;
  }
}

/** A path's location on the node's disk; undefined if it is not in a volume. */
export function hostPathOf({ mounts }: Pick<Files, 'mounts'>, path: string): string | undefined {
  const mount = mountOf(mounts, path);
  return mount && pathOnDisk(mount, path);
}

export function readFile(files: Files, path: string): string | undefined {
  const system = openFiles(files);
  return system.stat(path)?.type === 'file' ? orUndefined(() => system.read(path)) : undefined;
}

/** The contents of a program that a package manager installed. */
const BINARY = '\u007FELF\n';

/** A program that came with the image. */
export const IMAGE_PROGRAM = file(`${BINARY}\0`, 0o755);

/** Whether a program of the image has been deleted or renamed. */
export function isRemoved(files: Files, name: string): boolean {
  const path = `/usr/bin/${name}`;
  return files.image.has(path) && openFiles(files).stat(path) === undefined;
}

/** Throws a `FileError`. */
export function installProgram(files: FileSystem, name: string): void {
  makeDirectories(files, '/usr/bin');
  files.write(`/usr/bin/${name}`, BINARY);
  files.chmod(`/usr/bin/${name}`, 0o755);
}

export function isInstalled(files: Files, name: string): boolean {
  return readFile(files, `/usr/bin/${name}`) === BINARY;
}

/** Undefined if the file is missing or is a binary. */
export function readScript(files: Files, path: string): string | undefined {
  const text = readFile(files, path);
  return text?.startsWith(BINARY) ? undefined : text;
}

export const exists = (files: Files, path: string): boolean => openFiles(files).stat(path) !== undefined;

/** A path that ends in a slash makes a directory. */
export function writeFile(files: Files, path: string, text: string): string {
  return errorOf(() =>
    path.endsWith('/') ? openFiles(files).makeDirectory(path) : openFiles(files).write(path, text),
  );
}

/** Whether a path on the node's disk is visible through one of the mounts. */
export function mountsHostPath(mounts: readonly CriMount[], path: string): boolean {
  return mounts.some((mount) => isWithin(path, mount.hostPath) || isWithin(mount.hostPath, path));
}
