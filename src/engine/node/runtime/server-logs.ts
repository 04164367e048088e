import { openFileSystem, orUndefined } from '../../os/files/open.ts';
import { ROOT } from '../../os/files/file-system.ts';
import type { Context } from '../../sim/part.ts';
import { filesOf } from './container-env.ts';
import { withFiles } from './execution.ts';
import type { ContainerRecord, RuntimeState } from './types.ts';

/** Writes a server's log line to a file. The server has opened it already, so permissions no longer matter. */
export function appendToLogFile(
  state: RuntimeState,
  record: ContainerRecord,
  path: string,
  line: string,
  context: Context,
): RuntimeState {
  const files = filesOf(state, record);
  const nowEpochSeconds = context.epochSeconds + context.nowUs / 1_000_000;
  orUndefined(() => openFileSystem(files, ROOT, nowEpochSeconds).append(path, `${line}\n`));
  return withFiles(state, record, files, context);
}
