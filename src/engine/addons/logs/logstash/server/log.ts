/** Logstash's own log, as log4j writes it. */
import { microTimeText } from '../../../../../kube/notation/time.ts';
import type { Context } from '../../../../sim/part.ts';
import { printOutput } from '../../../../os/container-output.ts';
import type { LogstashOptions, LogstashState } from './types.ts';

const LOGGER_WIDTH = 25;

/** `logger`: `logstash.agent`. */
export function writeLogLine(
  options: LogstashOptions,
  state: LogstashState,
  level: 'INFO' | 'WARN' | 'ERROR' | 'FATAL',
  logger: string,
  message: string,
  context: Context,
): LogstashState {
  const time = microTimeText(context.nowUs, context.epochSeconds).slice(0, 23).replace('.', ',');
  const name = logger.padEnd(LOGGER_WIDTH).slice(0, LOGGER_WIDTH);
  return print(options, state, `[${time}][${level.padEnd(5)}][${name}] ${message}`, context);
}

export function print(
  { place }: LogstashOptions,
  state: LogstashState,
  text: string,
  context: Context,
): LogstashState {
  printOutput(place, 'stdout', text, state.nextLine, context);
  return { ...state, nextLine: state.nextLine + 1 };
}
