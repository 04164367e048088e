/** What Filebeat says of itself: a JSON object a line, in the fields of ECS. */
import { microTimeText } from '../../../../kube/notation/time.ts';
import type { Context } from '../../../sim/part.ts';
import { printOutput } from '../../../os/container-output.ts';
import type { AgentOptions, AgentState } from './types.ts';

export function writeAgentLog(
  { place }: AgentOptions,
  state: AgentState,
  level: 'info' | 'warn' | 'error',
  logger: string,
  message: string,
  context: Context,
): AgentState {
  const time = microTimeText(context.nowUs, context.epochSeconds).replace(/\d{3}Z$/, 'Z');
  const line = {
    'log.level': level,
    '@timestamp': time,
    ...(logger === '' ? {} : { 'log.logger': logger }),
    message,
    'service.name': 'filebeat',
    'ecs.version': '1.6.0',
  };
  printOutput(place, 'stderr', JSON.stringify(line), state.nextId, context);
  return { ...state, nextId: state.nextId + 1 };
}
