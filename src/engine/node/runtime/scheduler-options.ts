import { type LoadedOptions, loadOptions } from '../../../scheduling/config/load.ts';
import type { FileSystem } from '../../os/files/file-system.ts';
import { readAsGo } from '../../os/machine-disk.ts';
import type { Flags } from './component-flags.ts';

/** `notice` explains an error that a real scheduler might not have. */
export function readSchedulerOptions(
  flags: Flags,
  files: FileSystem,
): LoadedOptions | { readonly error: string; readonly notice?: string } {
  const path = flags.get('config');
  const text = path ? readAsGo(files, path) : undefined;
  const loaded = typeof text === 'object' ? text : loadOptions(flags, text);
  return 'error' in loaded && /Plugin ".*" does not exist$/.test(loaded.error)
    ? { ...loaded, notice: "only kube-scheduler's default plugins are simulated" }
    : loaded;
}
