/** Collects what a command writes, and sends it in chunks while a streamed command runs. */
import { LIMITS } from '../../../base/limits.ts';
import type { Output } from '../../shell/host.ts';
import type { Context } from '../../sim/part.ts';
import type { ExecChunk } from '../../wires/cri.ts';
import { answer, withContainer } from './answers.ts';
import { commandKeyOf, flushTimerOf, outputTextOf, withCommand } from './command-cancellation.ts';
import { noticeText, outputLinesOf, writeLog } from './execution.ts';
import { truncateOutput } from './pacing.ts';
import type { RunningCommand, RuntimeState } from './types.ts';

/** Output waits this long, so that a quick command needs one message and a tight loop only a few a second. */
const FLUSH_IN_US = 200_000;

/** Joins consecutive writes to a stream, so that an endless loop does not pile them up. */
export function withOutput(
  command: RunningCommand,
  fresh: readonly Output[],
): Pick<RunningCommand, 'output' | 'isOutputFull'> {
  if (command.isOutputFull) return { output: command.output, isOutputFull: true };
  const all = [...command.output];
  for (const { stream, text } of fresh) {
    // Only an attached shell's log shows how the two streams interleave.
    const at = command.isAttached ? all.length - 1 : all.findIndex((earlier) => earlier.stream === stream);
    if (all[at]?.stream === stream) all[at] = { stream, text: all[at].text + text };
    else all.push({ stream, text });
  }
  const output = truncateOutput(all, LIMITS.shellTextInBytes, command.sent?.length);
  return { output, isOutputFull: output !== all };
}

export function unsentOutputOf({ output, notices, sent }: RunningCommand): ExecChunk {
  const gaps = notices.slice(sent?.noticeCount).map((notice) => `${noticeText(notice)}\n`);
  return { stdout: outputTextOf(output, 'stdout'), stderr: outputTextOf(output, 'stderr') + gaps.join('') };
}

/** Sets the timer for the next chunk if there is something to send, unless it is set already. */
export function scheduleFlush(command: RunningCommand, context: Context): RunningCommand {
  const { sent, output, notices, reply } = command;
  if (sent === undefined || sent.isFlushDue) return command;
  if (output.length === 0 && notices.length === sent.noticeCount) return command;
  const key = commandKeyOf(reply);
  context.timer({ name: flushTimerOf(key), afterInUs: FLUSH_IN_US, data: { step: 'flush', command: key } });
  return { ...command, sent: { ...sent, isFlushDue: true } };
}

export function flushOutput(state: RuntimeState, key: string, context: Context): RuntimeState {
  const command = state.commands.get(key);
  const record = state.containers.get(command?.container ?? '');
  if (command?.sent === undefined || record === undefined) return state;
  const { reply, output, notices, isAttached } = command;
  answer(context, reply, { method: 'ExecOutput', id: reply.id, chunk: unsentOutputOf(command) }, 0, 'event');
  const sent = { length: command.sent.length + outputTextOf(output).length, noticeCount: notices.length };
  const next = withCommand(state, key, { ...command, output: [], sent });
  return isAttached ? withContainer(next, writeLog(next, record, outputLinesOf(output), context)) : next;
}
