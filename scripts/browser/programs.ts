/** Finds programs on the PATH and the tools that npm installed, on Linux, macOS and Windows. */
import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix, win32 } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

/** The paths at which programs with these names could be, in search order. */
export function onPath(
  names: readonly string[],
  platform: NodeJS.Platform = process.platform,
  searchPath = process.env['PATH'] ?? '',
): string[] {
  const isWindows = platform === 'win32';
  const path = isWindows ? win32 : posix;
  const folders = searchPath
    .split(path.delimiter)
    .map((folder) => (isWindows ? folder.replaceAll('"', '') : folder))
    .filter((folder) => folder !== '');
  // Only .exe: Node cannot start a .cmd or .bat file without a shell.
  return names.flatMap((name) =>
    folders.map((folder) => path.join(folder, isWindows ? `${name}.exe` : name)),
  );
}

export function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** The program at `named` if there is one, otherwise the first of `names` on the PATH. */
export function findProgram(names: readonly string[], named = ''): string | undefined {
  return [named, ...onPath(names)].find(isProgram);
}

interface Manifest {
  readonly bin?: string | Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

function readManifest(folder: string): Manifest {
  const file = join(folder, 'package.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Manifest) : {};
}

/**
 * The script behind a tool such as `tsc`, to be run with `process.execPath`. The entries of node_modules/.bin
 * will not do: on Windows they are .cmd files, which need a shell.
 */
export function toolScript(tool: string): string {
  for (const name of Object.keys(readManifest(ROOT).devDependencies ?? {})) {
    const folder = join(ROOT, 'node_modules', name);
    const { bin = {} } = readManifest(folder);
    const script = (typeof bin === 'string' ? { [posix.basename(name)]: bin } : bin)[tool];
    if (script !== undefined) return join(folder, script);
  }
  throw new Error(`No installed package provides "${tool}". Run: npm install`);
}
