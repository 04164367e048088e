/**
 * The only code of the command line that writes files. write-file-atomic cannot replace it: when the disk fills
 * up, its synchronous form renames a partly written file and reports success.
 */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  openSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { getSystemErrorMap } from 'node:util';

export interface FileWrite {
  readonly path: string;
  readonly content: string | Uint8Array;
  /** What `currentBytes` returned earlier. If the file has changed since, no file is written. */
  readonly expected?: Uint8Array | null;
  /** For a new file. An existing file keeps its own. */
  readonly mode?: number;
}

/** Its message names the file and the cause. */
export class WriteError extends Error {}

/** Where `/dev/stdout` leads. It stands for an open descriptor, even if the shell redirected that to a file. */
const DESCRIPTOR = /^\/(?:dev|proc\/\d+)\/fd\/\d+$/;

const statsOf = (path: string): Stats | undefined => statSync(path, { throwIfNoEntry: false });

/** Null unless there is a regular file. */
export const currentBytes = (path: string): Buffer | null =>
  statsOf(path)?.isFile() ? readFileSync(path) : null;

/** Follows symbolic links, also to a file that does not exist yet. They must not form a loop. */
export function targetOf(path: string): string {
  const folder = realpathSync.native(dirname(path));
  const real = join(folder, basename(path));
  if (DESCRIPTOR.test(real) || !lstatSync(real, { throwIfNoEntry: false })?.isSymbolicLink()) return real;
  const link = readlinkSync(real);
  // `join` would drop a `..` together with the linked folder before it.
  return targetOf(isAbsolute(link) ? link : `${folder}${sep}${link}`);
}

function withWriteError<T>(path: string, step: () => T, prefix = ''): T {
  try {
    return step();
  } catch (cause) {
    const reason = getSystemErrorMap().get((cause as NodeJS.ErrnoException).errno ?? 0)?.[1];
    if (reason === undefined) throw cause;
    throw new WriteError(`cannot write ${path}: ${prefix}${reason}`, { cause });
  }
}

function copyOwnerAndMode(descriptor: number, { uid, gid, mode }: Stats): void {
  for (const step of [
    () => fchownSync(descriptor, -1, gid),
    () => fchownSync(descriptor, uid, -1),
    () => fchmodSync(descriptor, mode & 0o7777),
  ])
    try {
      step();
    } catch {
      // Only root may change the owner, and some file systems have no owners or modes.
    }
}

/** Writes the content to a temporary file, which it adds to `temporaries`. Returns the step that completes the write. */
function prepare({ path, content, mode = 0o666 }: FileWrite, temporaries: string[]): () => void {
  // This also refuses a loop of links.
  const stats = statsOf(path);
  const target = targetOf(path);
  if (stats?.isDirectory()) throw new WriteError(`cannot write ${path}: it is a folder`);
  // A device or a pipe cannot be replaced.
  if (stats?.isFile() === false || DESCRIPTOR.test(target)) return () => writeFileSync(path, content);
  // A rename would ignore that the file is read-only.
  if (stats) accessSync(target, constants.W_OK);
  const temporary = join(dirname(target), `.kube-orrery-${randomUUID()}.tmp`);
  const create = () => openSync(temporary, 'wx', stats ? stats.mode & 0o777 : mode);
  const descriptor = withWriteError(path, create, 'no file can be created in its folder: ');
  temporaries.push(temporary);
  try {
    writeFileSync(descriptor, content);
    if (stats) copyOwnerAndMode(descriptor, stats);
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  return () => renameSync(temporary, target);
}

function checkUnchanged({ path, content, expected }: FileWrite): void {
  if (expected === undefined) return;
  const current = currentBytes(path);
  if (expected === null ? current === null : current?.equals(expected)) return;
  // Another run may have written the same content.
  if (current?.equals(Buffer.from(content))) return;
  throw new WriteError(`${path} changed while the command ran, so nothing was written. Run it again.`);
}

/** Replaces each file atomically, and none before all are on the disk. Throws a WriteError. */
export function writeFiles(files: readonly FileWrite[]): void {
  const temporaries: string[] = [];
  try {
    const steps = files.map((file) => ({
      path: file.path,
      complete: withWriteError(file.path, () => prepare(file, temporaries)),
    }));
    for (const file of files) withWriteError(file.path, () => checkUnchanged(file));
    for (const { path, complete } of steps) withWriteError(path, complete);
  } finally {
    for (const temporary of temporaries) rmSync(temporary, { force: true });
  }
}
