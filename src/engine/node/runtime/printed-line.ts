/** Finds a line that a container printed in the node's log files, for the page's view of the log pipeline. */
import type { PrintedLineOnNode } from '../../../protocol/addons/logs.ts';
import type { PrintedLineFinder } from '../../wires/files.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { storedLineOf } from './log-files.ts';
import { logFilesOn } from './log-paths.ts';
import type { RuntimeState } from './types.ts';

/** Bound to a simulator, because add-ons may not read a runtime's state themselves. */
export function printedLineFinderOf(simulator: Simulator): PrintedLineFinder {
  return (node, { pod, container, atUs, text }): PrintedLineOnNode | null => {
    const [number = -1] =
      simulator.present().find(([, part]) => part.kind === 'runtime' && part.machine === node) ?? [];
    const state = simulator.states[number] as RuntimeState | undefined;
    if (state === undefined) return null;
    const folder = `/var/log/pods/${pod.replace('/', '_')}_`;
    const files = [...logFilesOn(state)].filter(
      ({ path }) => path.startsWith(folder) && path.includes(`/${container}/`),
    );
    const stored = files.map(({ log }) => storedLineOf(log, atUs, text, state.epochSeconds)).find(Boolean);
    return {
      files: files.map(({ path, inode, sizeInBytes }) => ({
        path,
        sizeInBytes,
        hasLine: inode === stored?.inode,
      })),
      text: stored?.text ?? null,
    };
  };
}
