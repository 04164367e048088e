/** Pathname expansion: `*.yaml`. */
import { FileError } from '../../os/files/file-system.ts';
import { resolvePath } from '../interpreter/paths.ts';
import { countSteps } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import { hasOption } from '../interpreter/variables.ts';
import { compileGlob, hasWildcards, matchesGlob, unescapeGlob } from './patterns.ts';

function namesIn(process: Process, directory: string): readonly string[] {
  try {
    return process.machine.host.files.list(resolvePath(process, directory));
  } catch (error) {
    if (error instanceof FileError) return [];
    throw error;
  }
}

function matchesIn(process: Process, directory: string, component: string): readonly string[] {
  if (!hasWildcards(component)) return [unescapeGlob(component)];
  const { machine } = process;
  const pattern = compileGlob(component);
  const showsHidden = component.startsWith('.') || hasOption(process, 'dotglob');
  const names = namesIn(process, directory);
  countSteps(machine, 1 + (names.length >> 2));
  return names.filter(
    (name) => (showsHidden || !name.startsWith('.')) && matchesGlob(machine, pattern, name),
  );
}

/** The existing paths that match, in order. */
export function expandPathname(process: Process, pattern: string): readonly string[] {
  const { files } = process.machine.host;
  const components = pattern.split('/');
  let paths = [''];
  for (const [i, component] of components.entries()) {
    const slash = i < components.length - 1 ? '/' : '';
    paths = paths.flatMap((path) => matchesIn(process, path, component).map((name) => path + name + slash));
  }
  return paths.filter((path) =>
    path.endsWith('/')
      ? files.stat(resolvePath(process, path))?.type === 'directory'
      : files.lstat(resolvePath(process, path)) !== undefined,
  );
}
