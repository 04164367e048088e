/** What containerd under Docker, the shims, conmon and runc have in common: asked for a step of a container's life, each does its part of it and asks the next below. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import { beginPendingCall, handlePendingCalls, noPendingCalls } from '../../os/pending-calls.ts';
import {
  TASK_EXIT,
  TASK_LIST,
  type TaskExit,
  type TaskList,
  type ToolAnswer,
  type ToolRequest,
  type ToolStep,
} from '../../wires/oci.ts';
import { toolViewState } from './view-state.ts';
import type { ToolConfig, ToolBehavior, TrackedContainer, Asked, ToolState } from './types.ts';

const FIRST_PID = 2_400;
/** Numbers that other processes of the node get in the meantime. */
const PIDS_BETWEEN = 17;
const KILLED = 137;

/** `default/web/nginx` → `pods/default/web` */
const subjectOf = ({ name }: ToolRequest): string => `pods/${name.split('/', 2).join('/')}`;

function reply(asked: Asked, pid: number, error: string, afterInUs: number, context: Context): void {
  const { from, exchange, wire, request } = asked;
  if (request.id === 0) return;
  const body: ToolAnswer = { id: request.id, pid, error };
  context.send({
    to: from,
    wire,
    verb: error === '' ? 'ok' : 'error',
    label: error,
    body,
    role: 'answer',
    exchange,
    subject: subjectOf(request),
    afterInUs: context.work(afterInUs),
  });
}

const STATUS: Readonly<Partial<Record<ToolStep, TrackedContainer['status']>>> = {
  prepare: 'prepared',
  create: 'created',
  start: 'running',
};

/** The step is done, here and below. */
function done(
  state: ToolState,
  craft: ToolBehavior,
  asked: Asked,
  pidBelow: number,
  ownInUs: number,
  context: Context,
): ToolState {
  const { container, name, step } = asked.request;
  const isNew = step === 'create' && craft.givesPids;
  const pid = isNew ? state.nextPid : pidBelow || (state.containers.get(container)?.pid ?? 0);
  reply(asked, pid, '', ownInUs, context);
  const { containers } = state;
  if (step === 'delete') return { ...state, containers: containers.without(container) };
  const status = STATUS[step];
  if (status === undefined) return state;
  const nextPid = isNew ? state.nextPid + context.random.between(1, PIDS_BETWEEN) : state.nextPid;
  return { ...state, nextPid, containers: containers.with(container, { name, status, pid }) };
}

function take(
  state: ToolState,
  { below }: ToolConfig,
  craft: ToolBehavior,
  asked: Asked,
  context: Context,
): ToolState {
  const { request } = asked;
  const next = craft.asks(request, below);
  const afterInUs = craft.workInUs[request.step];
  if (next === null) return done(state, craft, asked, 0, afterInUs, context);
  const subject = subjectOf(request);
  if (request.id > 0)
    return {
      ...state,
      pendingCalls: beginPendingCall(state.pendingCalls, [{ ...next, afterInUs }], subject, asked, context),
    };
  // Nobody waits for what a signal does.
  context.send({
    ...next,
    body: { ...next.body, id: 0 },
    role: 'event',
    afterInUs: context.work(afterInUs),
    subject,
  });
  return done(state, craft, asked, 0, 0, context);
}

function reportExit(container: string, { above = '' }: ToolConfig, context: Context): void {
  const body: TaskExit = { container, exitStatus: KILLED };
  if (above !== '')
    context.send({ to: above, wire: 'task', verb: TASK_EXIT, label: container, body, role: 'event' });
}

/** Who keeps the processes has ended, and they with it: containerd clears up behind a shim and tells whoever wants to know. */
function keeperGone(state: ToolState, config: ToolConfig, context: Context): ToolState {
  for (const [container, { status }] of state.containers)
    if (status === 'running') reportExit(container, config, context);
  return { ...state, containers: SortedMap.empty() };
}

function listTasks(
  { containers }: ToolState,
  { from: to, exchange, body: asked }: Extract<Delivery, { kind: 'message' }>,
  context: Context,
): void {
  const tasks = [...containers].map(([container, { status, pid }]) => ({ container, status, pid }));
  const body: TaskList = { id: (asked as Pick<TaskList, 'id'>).id, tasks };
  context.send({ to, wire: 'task', verb: 'ok', label: '', body, role: 'answer', exchange });
}

function handle(
  state: ToolState,
  delivery: Delivery,
  config: ToolConfig,
  craft: ToolBehavior,
  context: Context,
): ToolState {
  if (delivery.kind === 'message' && delivery.verb === TASK_LIST) {
    listTasks(state, delivery, context);
    return state;
  }
  if (delivery.kind === 'message' && delivery.from !== config.below) {
    const { from, exchange, wire, body } = delivery;
    const asked: Asked = { from, exchange, wire: wire as Asked['wire'], request: body as ToolRequest };
    return take(state, config, craft, asked, context);
  }
  const { pendingCalls, over } = handlePendingCalls(state.pendingCalls, delivery, isSuccess, context);
  let next: ToolState = pendingCalls === state.pendingCalls ? state : { ...state, pendingCalls };
  for (const { then, answer } of over) {
    const { pid, error } = (answer ?? nobodyThere(config.below)) as ToolAnswer;
    if (error === '') next = done(next, craft, then, pid, 0, context);
    else reply(then, 0, error, 0, context);
  }
  const isKeeperGone =
    delivery.kind === 'reset' && delivery.peer === config.below && craft.kind === 'containerd';
  return isKeeperGone ? keeperGone(next, config, context) : next;
}

export const isSuccess = (answer: unknown): boolean => (answer as ToolAnswer).error === '';

/** What whoever asks finds out when there is no such program, or it ended before it had answered. */
const nobodyThere = (part: PartId): ToolAnswer => ({
  id: 0,
  pid: 0,
  error: `${part.split('/', 1)[0]}: no such process`,
});

export function createTool(config: ToolConfig, craft: ToolBehavior): Part<ToolState> {
  return {
    id: config.id,
    kind: craft.kind,
    title: craft.title,
    machine: config.machine,
    start: (disk) =>
      (disk as ToolState | undefined) ?? {
        containers: SortedMap.empty(),
        pendingCalls: noPendingCalls(),
        nextPid: FIRST_PID,
      },
    handle: (state, delivery, context) => handle(state, delivery, config, craft, context),
    survive: (state) => (craft.remembers ? { ...state, pendingCalls: noPendingCalls() } : undefined),
    afterPowerCut: () => undefined,
    viewState: (state) => toolViewState(config, craft, state),
  };
}
