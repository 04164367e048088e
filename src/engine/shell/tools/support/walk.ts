import type { FileInfo } from '../../../os/files/file-system.ts';
import type { Invocation } from './invocation.ts';
import { joinPath } from './paths.ts';

export interface Entry {
  /** The operand as typed, followed by the names below it. */
  readonly name: string;
  readonly info: FileInfo;
  readonly depth: number;
}

export interface Visitor {
  /** Returns false to skip what is in a directory. */
  readonly enter?: (entry: Entry) => boolean | void;
  readonly leave?: (entry: Entry) => void;
  /** Which symbolic links are followed; none by default. */
  readonly follows?: 'operand' | 'all' | undefined;
  /** The start of the error message for a file, with `%s` for its name. */
  readonly errorPrefix?: string;
}

/** Linux follows at most this many symbolic links in one path. */
export const LINKS_MAX = 40;

/** Visits a file and everything below it, depth first and in sorted order. */
export function walk(call: Invocation, name: string, visitor: Visitor, depth = 0): void {
  const { follows, errorPrefix = "cannot access '%s'" } = visitor;
  const prefix = errorPrefix.replace('%s', () => name);
  const followsLink = follows === 'all' || (follows === 'operand' && depth === 0);
  const info = call.attempt(prefix, () => call.stat(name, followsLink), name);
  if (info === undefined) return;
  const entry = { name, info, depth };
  if (visitor.enter?.(entry) !== false && info.type === 'directory')
    for (const child of call.attempt(prefix, () => call.files.list(call.path(name)), name) ?? [])
      walk(call, joinPath(name, child), visitor, depth + 1);
  visitor.leave?.(entry);
}
