/** The JavaScript files in the terminal's home directory, which the Code tab edits. */
import { isExtensionName } from '../../../protocol/addons/extensions.ts';
import { HOME, type SourceFile } from '../../../protocol/terminal.ts';
import { orUndefined } from '../../os/files/open.ts';
import { unobserved } from '../../os/files/read-observer.ts';
import { readOnlyView } from '../../os/machine-disk.ts';
import type { Disk } from './terminal/state.ts';

/** The view state is built after every message, and the disk rarely changes. */
const cache = new WeakMap<Disk, readonly SourceFile[]>();

function sourceFileAt(disk: Disk, path: string): SourceFile | undefined {
  const name = path.slice(`${HOME}/`.length, -'.js'.length);
  if (path !== `${HOME}/${name}.js` || !isExtensionName(name)) return undefined;
  const files = readOnlyView(disk);
  const text = unobserved(() => orUndefined(() => files.read(path)));
  if (text === undefined) return undefined;
  const modifiedAtEpochSeconds = files.stat(path)?.modifiedAtEpochSeconds ?? 0;
  return { name, text, modifiedAtEpochSeconds, isSupplied: disk.supplied.get(path) === text };
}

export function sourceFilesOf(disk: Disk | undefined): readonly SourceFile[] {
  if (disk === undefined) return [];
  const found =
    cache.get(disk) ?? Object.keys(disk.listing).flatMap((path) => sourceFileAt(disk, path) ?? []);
  cache.set(disk, found);
  return found;
}
