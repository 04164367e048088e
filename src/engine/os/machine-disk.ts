/** The files of a machine as `ssh` shows them. The terminal holds them, from the first login on. */
import { type MachineDisk, TERMINAL, type TerminalDisks } from '../wires/machine.ts';
import type { Context } from '../sim/part.ts';
import type { FileSystem } from './files/file-system.ts';
import { openFileSystem, orUndefined } from './files/open.ts';
import { createStore } from './files/store.ts';

/** Undefined if nobody has logged in to the machine, which then has the files that it began with. */
export function machineDiskOf(context: Context, machine: string): MachineDisk | undefined {
  if (!context.isThere(TERMINAL)) return undefined;
  return (context.diskOf(TERMINAL) as TerminalDisks | undefined)?.get(machine);
}

/** Changes made through it are dropped. */
export const readOnlyView = ({ image, layer }: MachineDisk): FileSystem =>
  openFileSystem(createStore(image, layer));

/** A file's text, or Go's error for `open`. */
export function readAsGo(files: FileSystem, path: string): string | { readonly error: string } {
  const full = path.startsWith('/') ? path : `/${path}`;
  if (files.stat(full)?.type === 'directory') return { error: `read ${path}: is a directory` };
  return orUndefined(() => files.read(full)) ?? { error: `open ${path}: no such file or directory` };
}
