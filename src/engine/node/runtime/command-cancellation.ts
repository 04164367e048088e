/** Ends commands that run beside a container's program early, together with the programs they have called. */
import type { Context } from '../../sim/part.ts';
import { answer } from './answers.ts';
import { dropCallers } from './callers.ts';
import { draftOf } from './draft.ts';
import type { Output } from '../../shell/host.ts';
import type { Reply, RunningCommand, RuntimeState } from './types.ts';

const KILLED = 137;

export function outputTextOf(output: readonly Output[], stream?: Output['stream']): string {
  return output.map((piece) => (stream === undefined || piece.stream === stream ? piece.text : '')).join('');
}

export const commandKeyOf = ({ to, exchange, id }: Reply) => `${to}/${exchange}/${id}`;
export const commandTimerOf = (key: string) => `command/${key}`;
export const flushTimerOf = (key: string) => `flush/${key}`;

export function withCommand(state: RuntimeState, key: string, command: RunningCommand | null): RuntimeState {
  const next = draftOf(state);
  next.commands = command === null ? state.commands.without(key) : state.commands.with(key, command);
  return next;
}

/** Ctrl-C, or nobody there any more who would hear of the commands of which `isMeant` tells: what they have called ends with them. */
export function dropCommands(
  state: RuntimeState,
  isMeant: (command: RunningCommand) => boolean,
  context: Context,
): RuntimeState {
  let next = state;
  for (const [key, command] of state.commands) {
    if (!isMeant(command)) continue;
    context.cancel(commandTimerOf(key));
    context.cancel(flushTimerOf(key));
    next = dropCallers(withCommand(next, key, null), (caller) => caller.command === key, context);
  }
  return next;
}

/** The container has ended, and every process in it. */
export function killCommands(state: RuntimeState, container: string, context: Context): RuntimeState {
  if (state.commands.size === 0) return state;
  const isIn = (command: RunningCommand) => command.container === container;
  for (const command of state.commands.values()) {
    if (!isIn(command)) continue;
    const { reply, output } = command;
    const [stdout, stderr] = [outputTextOf(output, 'stdout'), outputTextOf(output, 'stderr')];
    answer(context, reply, { method: 'ExecSync', id: reply.id, stdout, stderr, exitCode: KILLED });
  }
  return dropCommands(state, isIn, context);
}
