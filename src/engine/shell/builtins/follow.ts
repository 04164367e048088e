/** `tail -f`. The tool prints what the files hold now, and the shell then checks them once a second. */
import { getopt } from '../../../base/getopt.ts';
import { FileError } from '../../os/files/file-system.ts';
import { readFile, resolvePath } from '../interpreter/paths.ts';
import type { FollowFrame, Process } from '../interpreter/state.ts';
import { startTool } from '../interpreter/streaming.ts';
import { print, printError } from '../interpreter/streams.ts';
import type { Tool } from '../tool.ts';
import { TOOLS } from '../tools/tools.ts';
import { type Builtin, fail } from './options.ts';

const POLL_INTERVAL_IN_US = 1_000_000;
const LONG_OPTIONS = { follow: 'follow::', retry: 'retry', lines: 'n:', bytes: 'c:', quiet: 'q' };

function contentOf(process: Process, name: string): string | undefined {
  try {
    return readFile(process, name);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

function scheduleCheck(process: Process, frame: FollowFrame): void {
  const { host } = process.machine;
  // `tail -f /dev/null` only keeps a container alive, and needs no timer.
  const canChange = frame.files.some(
    ({ name }) => host.files.stat(resolvePath(process, name))?.type !== 'device',
  );
  const untilUs = canChange ? host.nowUs + POLL_INTERVAL_IN_US : Number.POSITIVE_INFINITY;
  process.frames.push(frame, { kind: 'sleep', untilUs, status: 0 });
}

export function continueFollowing(process: Process, frame: FollowFrame): void {
  let { shown } = frame;
  const files = frame.files.map(({ name, length }) => {
    const text = contentOf(process, name);
    if (text === undefined) return { name, length: undefined };
    if (length === undefined) printError(process, `tail: ${name} has appeared; following end of new file\n`);
    const fresh = text.slice(length !== undefined && length <= text.length ? length : 0);
    if (fresh !== '' && shown !== undefined && shown !== name)
      print(process, `\n==> ${(shown = name)} <==\n`);
    print(process, fresh);
    return { name, length: text.length };
  });
  scheduleCheck(process, { kind: 'follow', files, shown });
}

export const tail: Builtin = (process, args, name) => {
  startTool(process, TOOLS[name] as Tool, [name, ...args]);
  const { values, operands, unknown } = getopt(args, 'n:c:s:qvfF', LONG_OPTIONS, 'n');
  const follows = ['f', 'F', 'follow'].some((flag) => values.has(flag));
  if (!follows || unknown !== undefined || operands.length === 0) return undefined;
  const retries = values.has('F') || values.has('retry');
  const files = operands
    .map((operand) => ({ name: operand, length: contentOf(process, operand)?.length }))
    .filter(({ length }) => retries || length !== undefined);
  if (files.length === 0)
    return fail(process, `tail: no files${process.machine.host.flavor === 'gnu' ? ' remaining' : ''}`);
  const shown = operands.length > 1 && !values.has('q') ? operands.at(-1) : undefined;
  scheduleCheck(process, { kind: 'follow', files, shown });
  return undefined;
};
