import { absolute } from '../../os/files/paths.ts';
import type { Process } from './state.ts';

export const resolvePath = (process: Process, path: string): string => absolute(path, process.scope.cwd);

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Throws a `FileError`. Includes the files of `<(…)`. */
export function readFile(process: Process, path: string): string {
  return process.scope.inputFiles?.get(path) ?? process.machine.host.files.read(resolvePath(process, path));
}
