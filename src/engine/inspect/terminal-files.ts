import type { TerminalState } from '../cli/kubectl/terminal/state.ts';
import { orUndefined } from '../os/files/open.ts';
import { readOnlyView } from '../os/machine-disk.ts';
import type { Simulator } from '../sim/simulator.ts';

export { observingReads } from '../os/files/read-observer.ts';

const terminalOf = (simulator: Simulator) => simulator.states[simulator.indexOf('kubectl')] as TerminalState;

/** Whether a line or a background job may still read a file. */
export function isTerminalBusy(simulator: Simulator): boolean {
  const { sessions, shells, jobs } = terminalOf(simulator);
  return (
    jobs.size > 0 ||
    [...sessions.values()].some(({ running }) => running) ||
    [...shells.values()].some(({ pause }) => pause?.kind === 'prompt' && Number.isFinite(pause.wakeAtUs))
  );
}

/** Files on the terminal's own disk, by absolute path. Without `paths`, all YAML and JSON files. */
export function terminalFilesOf(
  simulator: Simulator,
  paths?: readonly string[],
): Readonly<Record<string, string>> {
  const disk = terminalOf(simulator).disks.get('');
  if (disk === undefined) return {};
  const files = readOnlyView(disk);
  const wanted = paths ?? Object.keys(disk.listing).filter((path) => /\.(?:ya?ml|json)$/.test(path));
  return Object.fromEntries(
    wanted.flatMap((path) => {
      const text = orUndefined(() => files.read(path));
      return text === undefined ? [] : [[path, text]];
    }),
  );
}
