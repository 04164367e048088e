/** The server's log: a line of JSON each, as its image writes them. */
import { OUTPUT_TIMER, encodeProgramOutput } from '../../../../wires/program.ts';
import { isoTime } from '../documents/iso-time.ts';
import type { Dispatch } from './dispatch.ts';

export function logLine(
  turn: Dispatch,
  level: 'INFO' | 'WARN' | 'ERROR',
  logger: string,
  message: string,
): void {
  const { options, context, nowMs } = turn;
  const { containerId: container, runtime } = options.place;
  const text = JSON.stringify({
    '@timestamp': isoTime(nowMs),
    'log.level': level,
    message,
    'ecs.version': '1.2.0',
    'service.name': 'ES_ECS',
    'event.dataset': 'elasticsearch.server',
    'log.logger': `org.elasticsearch.${logger}`,
    'elasticsearch.node.name': options.settings.name,
    'elasticsearch.cluster.name': options.settings.clusterName,
  });
  context.stir(
    runtime,
    `${OUTPUT_TIMER}/${context.self}/${text}`,
    encodeProgramOutput({ container, by: context.self, stream: 'stdout', text }),
  );
}
