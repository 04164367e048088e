/** The few lines of etcd's log that are simulated: those about its data directory and its membership. */
import { microTimeText } from '../../../kube/notation/time.ts';
import type { Context } from '../../sim/part.ts';
import { encodeProgramOutput, OUTPUT_TIMER } from '../../wires/program.ts';
import type { Process } from './types.ts';

export type Level = 'info' | 'warn' | 'fatal' | 'panic';

export const logLine = (context: Context, level: Level, msg: string, fields: object = {}): string =>
  JSON.stringify({ level, ts: microTimeText(context.nowUs, context.epochSeconds), msg, ...fields });

export function writeLog({ log }: Pick<Process, 'log'>, lines: readonly string[], context: Context): void {
  if (log === null) return;
  const { runtime, container } = log;
  for (const text of lines)
    context.stir(
      runtime,
      // A timer replaces one of the same name.
      `${OUTPUT_TIMER}/${context.self}/${text}`,
      encodeProgramOutput({ container, by: context.self, stream: 'stderr', text }),
    );
}

/** Go exits with code 2 after a panic. */
export function panic(process: Pick<Process, 'log'>, message: string, context: Context): void {
  writeLog(process, [logLine(context, 'panic', message), `panic: ${message}`], context);
  context.comeForward();
  context.exit(2);
}
