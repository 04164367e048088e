/** The files that a figure reads and writes on the user's disk. */
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, parse, relative, resolve, sep } from 'node:path';
import { LIMITS } from '../../../src/base/limits.ts';
import { readTextFile } from '../../../src/host/node/text-file.ts';
import { type FileWrite, targetOf, writeFiles } from '../../../src/host/node/write-files.ts';
import { SVG_START } from '../../../src/ui/figure/svg-document.ts';
import type { RunParameters } from '../../../src/ui/storage/link/run-link.ts';
import { ignoreRulesOf } from '../../../src/ui/storage/privacy/private-files.ts';
import { InputError } from './failure.ts';

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

/** Follows symbolic links. What does not exist yet is judged by the folder that it would be in. */
export function confined(folder: string, path: string): string {
  const whole = resolve(folder, path);
  let present = whole;
  while (!lstatSync(present, { throwIfNoEntry: false }) && present !== dirname(present))
    present = dirname(present);
  const target = statSync(present, { throwIfNoEntry: false })
    ? realpathSync.native(present)
    : targetOf(present);
  if (!isWithin(realpathSync.native(folder), target))
    throw new InputError(`"${path}" is outside the document's folder.`);
  return whole;
}

/** In a folder, hidden entries and symbolic links are left out. */
function pathsIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? pathsIn(path) : entry.isFile() ? path : [];
    })
    .toSorted();
}

function textOf(path: string, name: string): string {
  if (statSync(path).size > LIMITS.fileSizeInBytes)
    throw new InputError(`"${name}" is larger than ${LIMITS.fileSizeInBytes} bytes.`);
  try {
    return readTextFile(path);
  } catch (error) {
    throw new InputError((error as Error).message);
  }
}

export interface GivenFiles {
  readonly files: RunParameters['files'];
  /** The files that were named one by one. A link has them even if no command reads them. */
  readonly named: readonly string[];
  /** The files that a `.gitignore` excludes. */
  readonly ignored: readonly string[];
}

/** The folders whose `.gitignore` applies to a path, up to the top of its repository. */
function foldersAbove(path: string): readonly string[] {
  const folder = dirname(path);
  return folder === dirname(folder) || existsSync(join(folder, '.git'))
    ? [folder]
    : [folder, ...foldersAbove(folder)];
}

function ignoredAmong(paths: readonly string[]): ReadonlySet<string> {
  const fromRoot = (path: string) => relative(parse(path).root, path).replaceAll(sep, '/');
  const gitignores = [...new Set(paths.flatMap(foldersAbove))]
    .map((folder) => join(folder, '.gitignore'))
    .filter((path) => existsSync(path))
    .map((path) => ({ path: fromRoot(path), text: readFileSync(path, 'utf8') }));
  const isIgnored = ignoreRulesOf(gitignores);
  return new Set(paths.filter((path) => isIgnored(fromRoot(path))));
}

/** The commands find a file by its path from `folder`. One from elsewhere has only its own name. */
export function readFiles(folder: string, paths: readonly string[]): GivenFiles {
  const found = paths.flatMap((given) => {
    const path = resolve(folder, given);
    if (!existsSync(path)) throw new InputError(`There is no file "${given}".`);
    const all = statSync(path).isDirectory() ? pathsIn(path) : [path];
    if (all.length > LIMITS.filesPerFileSystem)
      throw new InputError(`"${given}" has more than ${LIMITS.filesPerFileSystem} files.`);
    const base = isWithin(folder, path) ? folder : dirname(path);
    return all.map((one) => {
      const name = relative(base, one).replaceAll(sep, '/');
      return { name, path: one, text: textOf(one, name), isNamed: one === path };
    });
  });
  const ignored = ignoredAmong(found.map(({ path }) => path));
  return {
    files: found.map(({ name, text }) => [name, text]),
    named: found.flatMap(({ name, isNamed }) => (isNamed ? name : [])),
    ignored: found.flatMap(({ name, path }) => (ignored.has(path) ? name : [])),
  };
}

/** Git may have changed the line endings of a figure. */
export const holdsFigure = (bytes: Buffer | null, content: string): boolean =>
  bytes?.toString().replaceAll('\r\n', '\n') === content;

/** For a path that the user has not typed on the command line, such as a logo that has the same name. */
export function checkReplaceable(path: string, bytes: Buffer | null): void {
  if (existsSync(path) && !bytes?.toString().startsWith(SVG_START))
    throw new InputError(`${basename(path)} exists and is not a figure of Kube Orrery. Choose another name.`);
}

export function writeWithFolders(files: readonly FileWrite[]): void {
  for (const { path } of files) mkdirSync(dirname(path), { recursive: true });
  writeFiles(files);
}
