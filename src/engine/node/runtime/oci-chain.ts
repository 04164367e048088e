/**
 * A runtime in a world that has the OCI tools as parts: how it handles their messages, how dockerd takes
 * requests, and which processes end together.
 */
import type { Context, Delivery } from '../../sim/part.ts';
import { noPendingCalls } from '../../os/pending-calls.ts';
import type { DockerRequest } from '../../wires/docker.ts';
import { TASK_EXIT, type TaskExit } from '../../wires/oci.ts';
import { answer, answerDone, answerError, randomId, withContainer } from './answers.ts';
import { handleOciResponse, type OciCallResult } from './oci-calls.ts';
import { startFailed } from './containers.ts';
import { answerCreated } from './docker-api.ts';
import { draftOfInfo, draftOfRecord, draftOfSandbox, withSandbox } from './draft.ts';
import { loseSandbox } from './pause.ts';
import { argvOf } from './programs.ts';
import { sandboxFailed } from './sandboxes.ts';
import { allTasksGone, stopAll, taskGone } from './shutdown.ts';
import { imageOfContainer } from './container-env.ts';
import type { OciChain, Reply, RuntimeConfig, RuntimeState, Timed } from './types.ts';

export const initialOciChain = ({ name, tools }: RuntimeConfig): { readonly below?: OciChain } =>
  tools === undefined
    ? {}
    : {
        below: {
          runtime: name,
          version: tools.version,
          tools,
          pendingCalls: noPendingCalls(),
          isClosing: false,
        },
      };

/** A new process with the state of the one before: pause containers may have ended meanwhile, and dockerd ends what has outlived a crash. */
export function recoverAfterRestart(
  disk: RuntimeState,
  config: RuntimeConfig,
  context: Context,
): RuntimeState {
  let state: RuntimeState = { ...disk, ...initialOciChain(config) };
  for (const sandbox of disk.sandboxes.values())
    if (sandbox.pause !== undefined && context.exitCodeOf(sandbox.pause) !== null)
      state = loseSandbox(state, sandbox, context);
  return config.name === 'dockerd' && config.liveRestore !== true ? stopAll(state, context) : state;
}

const NOT_RUNNING =
  'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';

/** A request over Docker's API; null: it has been answered. */
export function callOverHttp(
  { below, sandboxes }: RuntimeState,
  { from, exchange, body }: Extract<Delivery, { kind: 'message' }>,
  context: Context,
): { readonly call: NonNullable<DockerRequest['call']>; readonly http: number } | null {
  const { id: http, call, path } = body as DockerRequest;
  const reply = { to: from, exchange, id: call?.id ?? 0, subject: '', http };
  if (below?.isClosing === true) answerError(context, reply, 'Unknown', NOT_RUNNING);
  else if (call !== null) return { call, http };
  else if (path.startsWith('/containers/create')) answerCreated(context, reply, http, randomId(context));
  else {
    // A person ends a pause container: to Docker it is one like the others.
    const { pause } = sandboxes.get(path.split('/')[2] ?? '') ?? {};
    if (pause !== undefined && context.exitCodeOf(pause) === null) context.signalProcess(pause, 'SIGKILL');
    answerDone(context, reply, 1_000);
  }
  return null;
}

/** Whether a delivery is from below, or about someone there. */
export function isFromOciChain({ tools }: OciChain, delivery: Delivery): boolean {
  const isOne = (part: string) => part === tools.first || part === tools.runc;
  if (delivery.kind === 'message') return isOne(delivery.from);
  if (delivery.kind === 'refused') return isOne(delivery.to);
  return delivery.kind === 'reset' && isOne(delivery.peer);
}

type OnTimed = (state: RuntimeState, timed: Timed) => RuntimeState;

function failed(state: RuntimeState, { timed, error }: OciCallResult, context: Context): RuntimeState {
  if (timed.step === 'sandbox-created')
    return sandboxFailed(state, timed.sandbox, error, timed.reply, context);
  if (timed.step !== 'started' && timed.step !== 'created') return state;
  const record = state.containers.get(timed.container);
  if (record?.value === 'Starting') return startFailed(state, record, error, timed.reply, context);
  answerError(context, timed.reply, 'Unknown', error);
  return state;
}

function withPid(state: RuntimeState, { timed, pid }: OciCallResult): RuntimeState {
  if (timed.step === 'sandbox-created') {
    const sandbox = state.sandboxes.get(timed.sandbox);
    if (sandbox === undefined) return state;
    const next = draftOfSandbox(sandbox);
    next.pid = pid;
    return withSandbox(state, next);
  }
  const record = 'container' in timed ? state.containers.get(timed.container) : undefined;
  if (record === undefined) return state;
  const info = draftOfInfo(record.info);
  info.pid = pid;
  if (state.below?.runtime === 'dockerd')
    info.command = argvOf(record.spec, imageOfContainer(state, record)).join(' ');
  const next = draftOfRecord(record);
  next.info = info;
  return withContainer(state, next);
}

function goOn(state: RuntimeState, made: OciCallResult, onTimed: OnTimed, context: Context): RuntimeState {
  const { timed, error } = made;
  if (error !== '') return failed(state, made, context);
  const known = withPid(state, made);
  if (timed.step === 'created') {
    answerCreatedContainer(timed.container, timed.reply, context);
    return known;
  }
  // Stopped before it had begun.
  if (timed.step === 'started' && known.containers.get(timed.container)?.value !== 'Starting') return known;
  return onTimed(known, timed);
}

const answerCreatedContainer = (container: string, reply: Reply, context: Context): void =>
  answer(context, reply, { method: 'CreateContainer', id: reply.id, container });

/** What comes from below. `onTimed` goes on as if the time for it were over. */
export function onOciChainDelivery(
  state: RuntimeState,
  below: OciChain,
  delivery: Delivery,
  onTimed: OnTimed,
  context: Context,
): RuntimeState {
  if (delivery.kind === 'message' && delivery.verb === TASK_EXIT)
    return taskGone(state, (delivery.body as TaskExit).container, context);
  const heard = handleOciResponse(state, below, delivery, context);
  const next = heard.made.reduce((s, made) => goOn(s, made, onTimed, context), heard.state);
  // A shim's end is that of its containers; conmon only watches them.
  const isShimGone =
    delivery.kind === 'reset' && below.runtime === 'containerd' && delivery.peer === below.tools.first;
  return isShimGone ? allTasksGone(next, context) : next;
}
