/**
 * Windows of events from Beats: they go into the queue as far as there is room, and are acknowledged when all of them are there. The queue is in memory: what is in it was
 * acknowledged, and is lost with the process. Models logstash-input-beats org/logstash/beats/{BeatsHandler,KeepAliveHandler}.java.
 */
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { Context, Delivery } from '../../../../sim/part.ts';
import { ackPayload, isBeatsWindow } from '../../../../wires/beats.ts';
import type { SocketEvent, Syscall } from '../../../../wires/syscall.ts';
import { type Pipeline, pipelineOf } from '../config/pipeline.ts';
import { type Event, withTag, withValue } from '../event.ts';
import type { Incoming, LogstashOptions, LogstashState } from './types.ts';

export const KEEP_ALIVE_TIMER = 'keep-alive';
const KEEP_ALIVE_IN_US = 5_000_000;

export const queueCapacityOf = ({ settings }: LogstashState): number =>
  settings.workerCount * settings.batchMax;

/** The pipeline in force: it was made once already, so there is one. */
export function runningPipeline({ pipeline }: LogstashState): Pipeline {
  const made = pipelineOf(pipeline);
  if ('error' in made) throw new Error(made.error);
  return made;
}

function acknowledge(
  { place }: LogstashOptions,
  { socket, exchange }: Incoming,
  count: number,
  context: Context,
): void {
  const payload = ackPayload(count);
  const body: Syscall = { call: 'send', socket, payload, ends: false };
  const { verb, label } = payload;
  context.send({
    to: place.kernel,
    wire: 'syscall',
    verb,
    label,
    body,
    role: 'event',
    exchange,
    background: true,
  });
}

/** An event as the input makes it of what a Beat has sent. */
function received(event: JsonObject): Event {
  const sent = event as Event;
  const original = sent['message'];
  const whole = original === undefined ? sent : withValue(sent, ['event', 'original'], original);
  return withTag({ ...whole, '@version': '1' }, 'beats_input_codec_plain_applied');
}

/** Takes what waits into the queue, as far as there is room. */
export function fillQueue(options: LogstashOptions, state: LogstashState, context: Context): LogstashState {
  if (state.incoming.length === 0) return state;
  const { inputs } = runningPipeline(state);
  let { queue, counts } = state;
  const waiting: Incoming[] = [];
  for (const window of state.incoming) {
    const room = queueCapacityOf(state) - queue.size;
    const fresh =
      waiting.length > 0 ? [] : window.events.slice(window.taken, window.taken + Math.max(0, room));
    const decorate = inputs.find(({ port }) => port === window.port)?.decorate ?? ((event: Event) => event);
    for (const event of fresh) queue = queue.append(decorate(received(event)));
    const taken = window.taken + fresh.length;
    counts = { ...counts, in: counts.in + fresh.length };
    if (taken === window.events.length) acknowledge(options, window, taken, context);
    else waiting.push({ ...window, taken });
  }
  if (waiting.length > 0)
    context.timer({ name: KEEP_ALIVE_TIMER, afterInUs: KEEP_ALIVE_IN_US, periodic: true, background: true });
  return { ...state, queue, counts, incoming: waiting };
}

/** Whoever waits is told that somebody is there: it would give the connection up, and send all of it again. */
export function keepAlive(options: LogstashOptions, state: LogstashState, context: Context): void {
  if (state.incoming.length === 0) return;
  for (const window of state.incoming) acknowledge(options, window, 0, context);
  context.timer({ name: KEEP_ALIVE_TIMER, afterInUs: KEEP_ALIVE_IN_US, periodic: true, background: true });
}

/** Undefined when the delivery is no Beat's. */
export function onBeats(state: LogstashState, delivery: Delivery): LogstashState | undefined {
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall') return undefined;
  const event = delivery.body as SocketEvent;
  if (event.event !== 'data') {
    const incoming = state.incoming.filter(({ socket }) => socket !== event.socket);
    return incoming.length === state.incoming.length ? undefined : { ...state, incoming };
  }
  const { body } = event.payload;
  if (!isBeatsWindow(body)) return undefined;
  // Who is ending takes nothing more: its sender keeps it.
  if (state.phase !== 'running') return state;
  const { exchange } = delivery;
  const window = { socket: event.socket, exchange, port: event.to.port, events: body.events, taken: 0 };
  return { ...state, incoming: [...state.incoming, window] };
}
