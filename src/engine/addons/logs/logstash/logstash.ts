/** Logstash as a program in a container: events come from Beats, go through the filters of its pipeline, and on to Elasticsearch. */
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { handleWeb } from '../../../os/net/web-client.ts';
import { answerWeb, incomingRequestOf } from '../../../os/net/web-server.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../../wires/program.ts';
import { answerApi } from './server/api.ts';
import { logstashViewState } from './server/view-state.ts';
import { onFiles, quit, reload, RELOAD_TIMER, exitIfDrained, start } from './server/lifecycle.ts';
import { KEEP_ALIVE_TIMER, keepAlive, onBeats } from './server/receiving.ts';
import { onBulkAnswered, RETRY_TIMER } from './server/sending.ts';
import type { LogstashOptions, LogstashState } from './server/types.ts';
import { BATCH_TIMER, assignBatches, onFiltered, sendNext, WORK_TIMER } from './server/workers.ts';

function onTimer(
  options: LogstashOptions,
  state: LogstashState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): LogstashState {
  if (name.startsWith(WORK_TIMER)) return onFiltered(options, state, data as number, context);
  if (name.startsWith(RETRY_TIMER)) return sendNext(options, state, data as number, context);
  switch (name) {
    case BATCH_TIMER:
      return assignBatches(options, state, context, true);
    case KEEP_ALIVE_TIMER:
      keepAlive(options, state, context);
      return state;
    case RELOAD_TIMER:
      return reload(options, state, context);
    case PROGRAM_TIMERS.changed:
      return onFiles(
        state,
        (JSON.parse(data as string) as { readonly files: LogstashState['files'] }).files,
        context,
      );
    case PROGRAM_TIMERS.term:
      return quit(options, state, context);
    default:
      return state;
  }
}

function dispatch(
  options: LogstashOptions,
  state: LogstashState,
  delivery: Delivery,
  context: Context,
): LogstashState {
  const { client, mine, result } = handleWeb(state.web, options.place, delivery, context);
  const next = client === state.web ? state : { ...state, web: client };
  if (result !== null) {
    const answered = onBulkAnswered(options, next, result, context);
    return answered.isDone ? sendNext(options, answered.state, answered.worker, context) : answered.state;
  }
  if (mine) return next;
  const asked = incomingRequestOf(delivery);
  if (asked !== null) {
    answerWeb(options.place, asked, answerApi(next, asked.request, options.place.hostname), context);
    return next;
  }
  const heard = onBeats(next, delivery);
  if (heard !== undefined) return assignBatches(options, heard, context);
  return delivery.kind === 'timer' ? onTimer(options, next, delivery, context) : next;
}

export function createLogstashInContainer({ id, kind, config }: DynamicComponent): Part<LogstashState> {
  const place = config as ServerConfig;
  const options: LogstashOptions = { id, kind, place };
  return {
    id,
    kind,
    title: 'Logstash',
    machine: place.machine,
    keeper: place.runtime,
    start: (_disk, context) => start(options, context),
    handle: (state, delivery, context) =>
      state.phase === 'ended'
        ? state
        : exitIfDrained(options, dispatch(options, state, delivery, context), context),
    retire: (state, context) => quit(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: () => undefined,
    viewState: (state) => logstashViewState(options, state),
  };
}
