/** Carries out what a script waits for: sockets of the kernel below, and timers. */
import { SmallMap } from '../../../base/collections/small-map.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import type { ProgramEnvironment } from '../../wires/program.ts';
import { isLoopbackAddress, type Payload } from '../../wires/packet.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { isWebRequest } from '../../wires/web.ts';
import {
  ioResultOf,
  replayScript,
  type IoResult,
  type Script,
  type IoRequest,
} from '../../os/clients/script.ts';

export interface Task {
  /** Begins the names of its sockets and timers. */
  readonly name: string;
  readonly rounds: readonly (readonly IoResult[])[];
  /** What the round under way has heard, by the number of the wish. */
  readonly heard: SmallMap<number, IoResult>;
  readonly waitsFor: number;
  /** Who connects to this port is answered so; null while nobody is awaited. */
  readonly accepts: { readonly subject: string; readonly port: number; readonly payload: Payload } | null;
  /** What it heard may differ next time even if nothing changes in its Pod. */
  readonly isVolatile?: true;
}

/** A task that goes on, or what came of it. */
export type TaskStep<T> = { readonly task: Task } | { readonly result: T; readonly isVolatile: boolean };

export function call(
  place: ProgramEnvironment,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
): void {
  context.send({ to: place.kernel, wire: 'syscall', verb, label, body, role: 'event' });
}

const socketOf = ({ name, rounds }: Task, wish: number) => `${name}.${rounds.length}.${wish}`;
const TIMER = 'late/';

function carryOut(place: ProgramEnvironment, task: Task, wish: IoRequest, i: number, context: Context): void {
  const socket = socketOf(task, i);
  if (wish.do === 'accept') {
    const listen: Syscall = {
      call: 'listen',
      protocol: 'tcp',
      address: place.address,
      port: wish.port,
      socket,
    };
    call(place, listen, 'listen', `:${wish.port}`, context);
    return;
  }
  if (wish.do === 'rest') {
    context.timer({ name: TIMER + socket, afterInUs: wish.inUs, data: '' });
    return;
  }
  const { protocol, payload, connectInUs, withinUs } = wish;
  const isLoopback = isLoopbackAddress(wish.to.address);
  const to = isLoopback ? { ...wish.to, address: place.address } : wish.to;
  const timeout = Math.min(connectInUs ?? Number.POSITIVE_INFINITY, withinUs ?? Number.POSITIVE_INFINITY);
  const body: Syscall = {
    call: 'connect',
    socket,
    protocol,
    address: place.address,
    to,
    payload,
    ...(isLoopback ? { isLoopback } : {}),
    ...(Number.isFinite(timeout) && protocol === 'tcp' ? { timeoutInUs: timeout } : {}),
  };
  call(place, body, payload?.verb ?? 'connect', payload?.label ?? `${to.address}:${to.port}`, context);
  if (withinUs !== undefined)
    // The kernel's word on a connection that never came about is to come first.
    context.timer({ name: TIMER + socket, afterInUs: withinUs + 2_000, data: '' });
}

function isVolatile(place: ProgramEnvironment, wish: IoRequest): boolean {
  if (wish.do !== 'talk') return wish.do === 'accept';
  const { to, payload } = wish;
  const isStateless = payload === null || isWebRequest(payload.body) || /^(ping|login)$/i.test(payload.verb);
  return !isStateless || !(isLoopbackAddress(to.address) || to.address === place.address);
}

/** Begins a task; `isNew` is false for one that goes on with another round. */
function next<T>(
  place: ProgramEnvironment,
  task: Task,
  script: () => Script<T>,
  context: Context,
): TaskStep<T> {
  const step = replayScript(script(), task.rounds);
  if (step.isDone) return { result: step.result, isVolatile: task.isVolatile === true };
  step.wishes.forEach((wish, i) => carryOut(place, task, wish, i, context));
  const accepted = step.wishes.findIndex((wish) => wish.do === 'accept');
  const wish = step.wishes[accepted];
  const waiting: Task = {
    ...task,
    heard: SmallMap.empty(),
    waitsFor: step.wishes.length,
    accepts:
      wish?.do === 'accept'
        ? { subject: socketOf(task, accepted), port: wish.port, payload: wish.payload }
        : null,
    ...(step.wishes.some((one) => isVolatile(place, one)) && { isVolatile: true }),
  };
  return step.wishes.length > 0 ? { task: waiting } : next(place, withRound(waiting), script, context);
}

const withRound = (task: Task): Task => ({
  ...task,
  rounds: [...task.rounds, Array.from({ length: task.waitsFor }, (_, i) => task.heard.get(i) as IoResult)],
});

export function beginTask<T>(
  place: ProgramEnvironment,
  name: string,
  script: () => Script<T>,
  context: Context,
): TaskStep<T> {
  return next(
    place,
    { name, rounds: [], heard: SmallMap.empty(), waitsFor: 0, accepts: null },
    script,
    context,
  );
}

/** The socket or timer of a task that a delivery is about; undefined when it is about none. */
export function subjectOf(delivery: Delivery): string | undefined {
  if (delivery.kind === 'timer')
    return delivery.name.startsWith(TIMER) ? delivery.name.slice(TIMER.length) : undefined;
  if (delivery.kind !== 'message') return undefined;
  const { socket } = delivery.body as SocketEvent;
  return /^[^:]+\.\d+\.\d+$/.test(socket) ? socket : undefined;
}

/** Somebody has spoken to a port at which a task waits: it is answered, and the task hears of it under this name. */
export function acceptFor(
  place: ProgramEnvironment,
  { accepts }: Task,
  delivery: Delivery,
  context: Context,
): string | undefined {
  if (accepts === null || delivery.kind !== 'message') return undefined;
  const event = delivery.body as SocketEvent;
  if (event.event !== 'data' || event.to.port !== accepts.port) return undefined;
  const { payload, subject } = accepts;
  const body: Syscall = { call: 'send', socket: event.socket, payload, ends: true };
  context.send({
    to: place.kernel,
    wire: 'syscall',
    verb: payload.verb,
    label: payload.label,
    body,
    role: 'event',
    exchange: delivery.exchange,
  });
  return subject;
}

export const taskNameOf = (subject: string): string => subject.slice(0, subject.indexOf('.'));

function heardOf(delivery: Delivery, atUs: number): IoResult {
  return delivery.kind === 'message'
    ? ioResultOf(delivery.body as SocketEvent, atUs)
    : { heard: 'nothing', atUs };
}

/** Something that a task waits for has come about. */
export function continueTask<T>(
  place: ProgramEnvironment,
  task: Task,
  subject: string,
  delivery: Delivery,
  script: () => Script<T>,
  context: Context,
): TaskStep<T> {
  const [, round, wish] = subject.split('.').map(Number);
  if (round !== task.rounds.length || wish === undefined || task.heard.has(wish)) return { task };
  if (delivery.kind === 'message') context.cancel(TIMER + subject);
  const event = delivery.kind === 'message' ? (delivery.body as SocketEvent) : null;
  const isOpen = event === null ? delivery.kind === 'timer' : event.event === 'data' && !event.ended;
  if (isOpen && task.accepts?.subject !== subject)
    call(place, { call: 'close', socket: subject }, 'close', '', context);
  const known = { ...task, heard: task.heard.with(wish, heardOf(delivery, context.nowUs)) };
  return known.heard.size < task.waitsFor ? { task: known } : next(place, withRound(known), script, context);
}
