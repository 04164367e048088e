/** kube-scheduler as the program of a container: its health endpoint, its log and its exit. */
import type { PartId } from '../../../protocol/ids.ts';
import type { SchedulerOptions } from '../../../scheduling/config/options.ts';
import { printOutput } from '../../os/container-output.ts';
import { klogPrefix } from '../../os/http-servers/http-text.ts';
import { answerWeb, incomingRequestOf, listenWeb } from '../../os/net/web-server.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../sim/part.ts';
import type { HttpMessage } from '../../wires/http.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../wires/program.ts';
import { createScheduler } from './scheduler.ts';
import { isActive, type SchedulerState } from './types.ts';

type LogLine = readonly [severity: 'I' | 'E', source: string, text: string];

function writeLog(place: ServerConfig, lines: readonly LogLine[], context: Context): void {
  for (const [i, [severity, source, text]] of lines.entries())
    printOutput(
      place,
      'stderr',
      `${klogPrefix(context, source, severity)} ${text}`,
      context.cause + i,
      context,
    );
}

const lockOf = (lease: string): string => `lock="${lease.includes('/') ? '' : 'kube-system/'}${lease}"`;

/** The log is the only place where a missing permission to watch, or to use the Lease, shows. */
function refusalLines({ informers, config }: SchedulerState, delivery: Delivery): readonly LogLine[] {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return [];
  const response = delivery.body as HttpMessage;
  if (response.kind !== 'response' || response.code !== 403) return [];
  const { message } = response.body as { readonly message: string };
  const error = `err=${JSON.stringify(message)}`;
  if ([...informers.informers.values()].some(({ stream }) => stream === response.id))
    return [['E', 'reflector.go:227', `"Failed to watch" ${error}`]];
  return config.lease !== null && message.startsWith('leases.')
    ? [['E', 'leaderelection.go:452', `"Error retrieving lease lock" ${error} ${lockOf(config.lease)}`]]
    : [];
}

function answerHealthCheck(place: ServerConfig, delivery: Delivery, context: Context): void {
  const incoming = incomingRequestOf(delivery);
  if (incoming === null) return;
  const response = /^\/(?:healthz|livez|readyz)\b/.test(incoming.request.path)
    ? { code: 200, body: 'ok' }
    : { code: 501, body: 'Kube Orrery simulates only /healthz, /livez and /readyz here.\n' };
  answerWeb(place, incoming, { ...response, headers: [['Content-Type', 'text/plain']] }, context);
}

export function createSchedulerInContainer(
  { id, config }: DynamicComponent,
  apiserver: PartId,
): Part<SchedulerState> {
  const place = config as ServerConfig;
  const options = place.options as SchedulerOptions;
  const { machine, hostname } = place;
  const part = createScheduler({ ...options, id, machine, hostname, apiserver, loadsUserPlugins: false });
  const leaseLines = (source: string, text: string): readonly LogLine[] =>
    options.lease === null ? [] : [['I', source, `"${text}" ${lockOf(options.lease)}`]];
  return {
    ...part,
    keeper: place.runtime,
    joinedTo: [{ peer: apiserver, wire: 'http' }],
    start: (disk, context) => {
      for (const { port } of place.listeners) listenWeb(place, port, context);
      const waiting = leaseLines('leaderelection.go:258', 'Attempting to acquire leader lease...');
      writeLog(place, [['I', 'server.go:183', '"Starting Kubernetes Scheduler"'], ...waiting], context);
      return part.start(disk, context);
    },
    handle: (state, delivery, context) => {
      if ('wire' in delivery && delivery.wire === 'syscall') {
        answerHealthCheck(place, delivery, context);
        return state;
      }
      writeLog(place, refusalLines(state, delivery), context);
      const isTerm = delivery.kind === 'timer' && delivery.name === PROGRAM_TIMERS.term;
      const next =
        isTerm && part.retire ? part.retire(state, context) : part.handle(state, delivery, context);
      if (isActive(next) && !isActive(state))
        writeLog(place, leaseLines('leaderelection.go:272', 'Successfully acquired lease'), context);
      if (next.election === null ? isTerm : part.hasRetired?.(next)) context.exit(0);
      return next;
    },
  };
}
