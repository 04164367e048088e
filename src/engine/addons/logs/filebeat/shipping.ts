/**
 * Events on their way to Logstash: a window of them at a time on a connection that stays, the next when all of it has been acknowledged. What was under way when a
 * connection broke is sent once more. Models libbeat/outputs/logstash and libbeat/publisher/queue/memqueue.
 */
import type { Context, Delivery } from '../../../sim/part.ts';
import { handleLookup, lookupIdOf, lookUpName, type NameLookupStep } from '../../../os/net/name-lookup.ts';
import { DIAL_ERRORS, splitHostPort } from '../../../os/net/web-client.ts';
import { isBeatsAck, windowPayload } from '../../../wires/beats.ts';
import type { SocketEvent, Syscall } from '../../../wires/syscall.ts';
import { writeAgentLog } from './log.ts';
import { noteRegistry } from './reading.ts';
import type { AgentOptions, AgentState, Harvest } from './types.ts';

export const FLUSH_TIMER = 'flush';
export const CONNECT_TIMER = 'connect';
export const ACK_TIMER = 'ack-limit';

const BACKOFF_IN_US = 1_000_000;
const BACKOFF_MAX_IN_US = 60_000_000;
const LOGGER = 'publisher_pipeline_output';

function sendSyscall(
  { place }: AgentOptions,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
): void {
  context.send({ to: place.kernel, wire: 'syscall', verb, label, body, role: 'event', background: true });
}

const hostOf = ({ config, nextId }: AgentState): string => {
  const hosts = config?.hosts ?? [];
  return hosts[nextId % Math.max(1, hosts.length)] ?? '';
};

const isUnderWay = ({ queue, sentUntil }: AgentState): boolean => sentUntil > queue.first;

/** Whether a batch may leave: it is large enough, or its oldest event has waited long enough. */
function dueInUs({ queue, config }: AgentState, nowUs: number): number {
  const oldest = queue.at(queue.first);
  if (oldest === undefined || config === null) return Number.POSITIVE_INFINITY;
  return queue.size >= Math.min(config.flushCount, config.queueMax)
    ? 0
    : Math.max(0, oldest.readAtUs + config.flushInUs - nowUs);
}

/** Sends the next window, or sees to it that it leaves in time. */
export function ship(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const { config, link, queue } = state;
  if (config === null || isUnderWay(state) || (link.phase !== 'closed' && link.phase !== 'open'))
    return state;
  const afterInUs = dueInUs(state, context.nowUs);
  if (!Number.isFinite(afterInUs)) return state;
  if (afterInUs > 0) {
    context.timer({ name: FLUSH_TIMER, afterInUs, periodic: true, background: true });
    return state;
  }
  if (link.phase === 'closed') return connect(options, state, context);
  const until = Math.min(queue.end, queue.first + config.batchMax);
  const payload = windowPayload(queue.slice(queue.first, until).map(({ event }) => event));
  sendSyscall(
    options,
    { call: 'send', socket: link.socket, payload, ends: false },
    payload.verb,
    payload.label,
    context,
  );
  context.timer({ name: ACK_TIMER, afterInUs: config.timeoutInUs, periodic: true, background: true });
  return { ...state, sentUntil: until };
}

export function connect(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const [name] = splitHostPort(hostOf(state));
  const step = lookUpName(options.place, `beats/${state.nextId}`, name, context);
  return follow(options, state, step, context);
}

function follow(
  options: AgentOptions,
  state: AgentState,
  step: NameLookupStep,
  context: Context,
): AgentState {
  if ('error' in step) return rest(options, state, step.error, context);
  if (!('address' in step)) return { ...state, link: { phase: 'looking-up', lookup: step } };
  const port = splitHostPort(hostOf(state))[1];
  const { address } = step;
  const socket = `beats/${state.nextId}`;
  const to = `${address}:${port}`;
  const body: Syscall = {
    call: 'connect',
    socket,
    protocol: 'tcp',
    address: options.place.address,
    to: { address: address === '127.0.0.1' ? options.place.address : address, port },
    payload: null,
  };
  sendSyscall(options, body, 'connect', to, context);
  return { ...state, link: { phase: 'connecting', to, socket }, nextId: state.nextId + 1 };
}

/** A try has failed: the next one comes later and later. */
function rest(options: AgentOptions, state: AgentState, why: string, context: Context): AgentState {
  const backoffInUs = Math.min(BACKOFF_MAX_IN_US, Math.max(BACKOFF_IN_US, state.backoffInUs * 2));
  const afterInUs = context.random.between(backoffInUs / 2, backoffInUs);
  context.timer({ name: CONNECT_TIMER, afterInUs, periodic: true, background: true });
  const message = `Failed to connect to backoff(async(tcp://${hostOf(state)})): ${why}`;
  return writeAgentLog(
    options,
    { ...state, link: { phase: 'resting' }, backoffInUs },
    'error',
    LOGGER,
    message,
    context,
  );
}

/** The connection is over: what was not acknowledged is sent again on the next. */
function broken(options: AgentOptions, state: AgentState, why: string, context: Context): AgentState {
  const { queue, sentUntil, counts } = state;
  context.cancel(ACK_TIMER);
  const resent = counts.resent + Math.max(0, sentUntil - queue.first);
  return rest(options, { ...state, sentUntil: queue.first, counts: { ...counts, resent } }, why, context);
}

/** So many events of the window have arrived: their places are safe, and there is room for others. */
function acknowledged(state: AgentState, count: number, context: Context): AgentState {
  const { queue, sentUntil, counts, config } = state;
  const until = Math.min(sentUntil, queue.first + count);
  let { files } = state;
  const places = new Map<number, { readonly offset: number; readonly count: number }>();
  for (const { inode, offset } of queue.slice(queue.first, until))
    places.set(inode, { offset, count: (places.get(inode)?.count ?? 0) + 1 });
  for (const [inode, place] of places) {
    const file = files.get(String(inode));
    if (file === undefined) continue;
    const waitingCount = file.waitingCount - place.count;
    // Behind the last event there may be lines that were dropped.
    const ackedOffset = waitingCount === 0 && file.partial === '' ? file.offset : place.offset;
    const now: Harvest = { ...file, waitingCount, ackedOffset };
    files = files.with(String(inode), now);
  }
  if (until === sentUntil) context.cancel(ACK_TIMER);
  else
    context.timer({ name: ACK_TIMER, afterInUs: config?.timeoutInUs ?? 0, periodic: true, background: true });
  const next: AgentState = {
    ...state,
    files,
    queue: queue.dropBefore(until),
    sentUntil,
    backoffInUs: 0,
    counts: { ...counts, acked: counts.acked + until - queue.first },
  };
  return count === 0 ? next : noteRegistry(next, context);
}

function onSocket(
  options: AgentOptions,
  state: AgentState,
  event: SocketEvent,
  context: Context,
): AgentState {
  const { link } = state;
  if (!('socket' in link) || event.socket !== link.socket) return state;
  if (event.event === 'closed') return broken(options, state, 'EOF', context);
  if (event.event === 'failed')
    return broken(options, state, `dial tcp ${link.to}: ${DIAL_ERRORS[event.why]}`, context);
  if (link.phase === 'connecting') {
    const open: AgentState = { ...state, link: { ...link, phase: 'open' } };
    const message = `Connection to backoff(async(tcp://${hostOf({ ...state, nextId: state.nextId - 1 })})) established`;
    return ship(options, writeAgentLog(options, open, 'info', LOGGER, message, context), context);
  }
  const { body } = event.payload;
  if (!isBeatsAck(body)) return state;
  const phase = body.acked === 0 ? 'held-up' : 'open';
  const heard = phase === link.phase ? state : { ...state, link: { ...link, phase } as const };
  return ship(options, acknowledged(heard, body.acked, context), context);
}

/** Hands over what the network says; null when it is for somebody else. */
export function onNetwork(
  options: AgentOptions,
  state: AgentState,
  delivery: Delivery,
  context: Context,
): AgentState | null {
  const id = lookupIdOf(delivery);
  if (id !== null) {
    const lookup = state.link.phase === 'looking-up' ? state.link.lookup : undefined;
    const step = handleLookup(lookup?.id === id ? lookup : undefined, options.place, delivery, context);
    return step === undefined ? state : follow(options, state, step, context);
  }
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall' || delivery.from !== options.place.kernel)
    return null;
  return onSocket(options, state, delivery.body as SocketEvent, context);
}

/** Nobody has acknowledged anything for too long. */
export function onAckTimeout(options: AgentOptions, state: AgentState, context: Context): AgentState {
  const { link } = state;
  if (link.phase !== 'open' && link.phase !== 'held-up') return state;
  sendSyscall(options, { call: 'close', socket: link.socket }, 'close', link.to, context);
  return broken(options, state, `read tcp ${options.place.address}->${link.to}: i/o timeout`, context);
}
