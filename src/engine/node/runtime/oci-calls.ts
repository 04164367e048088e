/**
 * Calls from a runtime to the OCI tools below it, in worlds where those are parts: Docker's containerd, a
 * shim, conmon, runc.
 */
import type { Context, Delivery, TimerRequest } from '../../sim/part.ts';
import { type CallSpec, beginPendingCall, handlePendingCalls } from '../../os/pending-calls.ts';
import { runcCall } from '../../os/runc-call.ts';
import type { ToolAnswer, ToolRequest, ToolStep } from '../../wires/oci.ts';
import { containerSubjectOf } from './answers.ts';
import { bundleOf, containerConfig, pauseConfig } from './bundle.ts';
import { draftOf } from './draft.ts';
import type { OciChain, ContainerRecord, RuntimeState, Sandbox, Timed } from './types.ts';

/** A step in the words of the service that is asked. */
const METHODS: Readonly<Record<'dockerd' | 'containerd', Readonly<Record<ToolStep, string>>>> = {
  dockerd: {
    prepare: 'Containers/Create',
    create: 'Tasks/Create',
    start: 'Tasks/Start',
    kill: 'Tasks/Kill',
    delete: 'Tasks/Delete',
  },
  containerd: {
    prepare: '',
    create: 'Task/Create',
    start: 'Task/Start',
    kill: 'Task/Kill',
    delete: 'Task/Delete',
  },
};

/** Which steps each moment needs. CRI-O has a container created at once, the others only when it is to start; without a pause container it has nothing to make for a sandbox. */
const STEPS: Readonly<Record<OciChain['runtime'], Readonly<Record<string, readonly ToolStep[]>>>> = {
  dockerd: { 'sandbox-created': ['prepare', 'create', 'start'], started: ['prepare', 'create', 'start'] },
  containerd: { 'sandbox-created': ['create', 'start'], started: ['create', 'start'] },
  'cri-o': { created: ['create'], started: ['start'] },
};

const WORK_IN_US = 4_000;

function callOf({ runtime, tools }: OciChain, request: ToolRequest): Omit<CallSpec, 'afterInUs'> {
  if (runtime !== 'cri-o') {
    const verb = METHODS[runtime][request.step];
    return { to: tools.first, wire: 'task', verb, label: request.name, body: request };
  }
  if (request.step !== 'create') return runcCall(request, tools.runc);
  const { container, bundle = '' } = request;
  const argv = ['conmon', '-c', container, '-b', bundle, '-r', '/usr/bin/runc'];
  const body = { ...request, argv };
  return { to: tools.first, wire: 'exec', verb: 'conmon', label: argv.slice(1).join(' '), body };
}

const isContainer = (what: ContainerRecord | Sandbox): what is ContainerRecord => 'info' in what;

function requestOf(
  state: RuntimeState,
  below: OciChain,
  what: ContainerRecord | Sandbox,
): Omit<ToolRequest, 'step'> {
  const { runtime } = below;
  if (!isContainer(what)) {
    const name = `${what.namespace}/${what.name}/POD`;
    const config = pauseConfig(runtime, what);
    return { id: 0, container: what.id, name, bundle: bundleOf(runtime, what.id), config };
  }
  const { id, sandbox } = what.info;
  const place = state.sandboxes.get(sandbox);
  const request = {
    id: 0,
    container: id,
    name: containerSubjectOf(state, what),
    bundle: bundleOf(runtime, id),
  };
  return place === undefined ? request : { ...request, config: containerConfig(state, runtime, what, place) };
}

/** Only who creates a container reads its bundle. */
function stepOf(whole: Omit<ToolRequest, 'step'>, step: ToolStep): ToolRequest {
  if (step === 'create') return { ...whole, step };
  const { id, container, name } = whole;
  return { id, container, name, step };
}

const withBelow = (state: RuntimeState, below: OciChain): RuntimeState => {
  const next = draftOf(state);
  next.below = below;
  return next;
};

export function callOciTool(
  state: RuntimeState,
  below: OciChain,
  what: ContainerRecord | Sandbox,
  timer: TimerRequest & { readonly data: Timed },
  context: Context,
): RuntimeState {
  const steps = STEPS[below.runtime][timer.data.step] ?? [];
  if (steps.length === 0) {
    context.timer(timer);
    return state;
  }
  const whole = requestOf(state, below, what);
  const asks = steps.map((step) => ({ ...callOf(below, stepOf(whole, step)), afterInUs: WORK_IN_US }));
  const subject = `pods/${whole.name.split('/', 2).join('/')}`;
  return withBelow(state, {
    ...below,
    pendingCalls: beginPendingCall(below.pendingCalls, asks, subject, timer.data, context),
  });
}

export function notifyOciTool(
  state: RuntimeState,
  below: OciChain,
  container: string,
  step: ToolStep,
  context: Context,
  signal?: number,
): void {
  const record = state.containers.get(container);
  const sandbox = state.sandboxes.get(container);
  const name = record ? containerSubjectOf(state, record) : `${sandbox?.namespace}/${sandbox?.name}/POD`;
  const request = { id: 0, container, name, step, ...(signal === undefined ? {} : { signal }) };
  context.send({ ...callOf(below, request), role: 'event', subject: `pods/${name.split('/', 2).join('/')}` });
}

const isWell = (answer: unknown): boolean => (answer as ToolAnswer).error === '';

/** One thing that is done, or could not be. */
export interface OciCallResult {
  readonly timed: Timed;
  readonly pid: number;
  /** Empty: it went well. */
  readonly error: string;
}

/** An answer from below, a refusal, or the end of one of them. */
export function handleOciResponse(
  state: RuntimeState,
  below: OciChain,
  delivery: Delivery,
  context: Context,
): { readonly state: RuntimeState; readonly made: readonly OciCallResult[] } {
  const { pendingCalls, over } = handlePendingCalls(below.pendingCalls, delivery, isWell, context);
  const made = over.map(({ then, answer }) => {
    const { pid, error } = (answer as ToolAnswer | null) ?? { pid: 0, error: nobodyThere(below) };
    return { timed: then, pid, error };
  });
  return {
    state: pendingCalls === below.pendingCalls ? state : withBelow(state, { ...below, pendingCalls }),
    made,
  };
}

const nobodyThere = ({ tools }: OciChain): string =>
  `failed to create task for container: ${tools.first.split('/', 1)[0]} does not answer`;
