import type { TerminalState } from '../cli/kubectl/terminal/state.ts';
import { orUndefined } from '../os/files/open.ts';
import { readOnlyView } from '../os/machine-disk.ts';
import type { Simulator } from '../sim/simulator.ts';

/** The YAML and JSON files on the terminal's own disk, by absolute path. */
export function manifestFilesOf(simulator: Simulator): Readonly<Record<string, string>> {
  const disk = (simulator.states[simulator.indexOf('kubectl')] as TerminalState).disks.get('');
  if (disk === undefined) return {};
  const files = readOnlyView(disk);
  return Object.fromEntries(
    Object.keys(disk.listing).flatMap((path) => {
      const text = /\.(?:ya?ml|json)$/.test(path) ? orUndefined(() => files.read(path)) : undefined;
      return text === undefined ? [] : [[path, text]];
    }),
  );
}
