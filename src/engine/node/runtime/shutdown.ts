/** What ends containers without anybody having asked for it: dockerd's own end, and that of a shim. */
import type { Context } from '../../sim/part.ts';
import { withContainer } from './answers.ts';
import { stopRunning } from './containers.ts';
import { draftOf } from './draft.ts';
import { endContainer } from './execution.ts';
import { loseSandbox } from './pause.ts';
import type { RuntimeState } from './types.ts';

/** A container without a time of its own gets this long between SIGTERM and SIGKILL (daemon/container defaultStopTimeout). */
const STOP_IN_SECONDS = 10;

const isLive = (value: string): boolean => value === 'Running' || value === 'Stopping';

export const hasStopped = (state: RuntimeState): boolean =>
  [...state.containers.values()].every(({ value }) => !isLive(value));

/** dockerd without `live-restore` takes its containers along: when it ends, and when it begins and finds some that have outlived a crash. */
export function stopAll(state: RuntimeState, context: Context): RuntimeState {
  let next = state;
  for (const { info } of state.containers.values()) {
    const record = next.containers.get(info.id);
    if (record?.value === 'Running')
      next = withContainer(next, stopRunning(next, record, STOP_IN_SECONDS, [], context));
  }
  for (const sandbox of state.sandboxes.values()) {
    const { pause } = sandbox;
    if (pause !== undefined && context.exitCodeOf(pause) === null) context.signalProcess(pause, 'SIGKILL');
    next = loseSandbox(next, sandbox, context);
  }
  return next;
}

/** Takes no calls from now on, and ends everything first. */
export function beginShutdown(state: RuntimeState, context: Context): RuntimeState {
  if (state.below === undefined) return state;
  const closing = draftOf(state);
  closing.below = { ...state.below, isClosing: true };
  return stopAll(closing, context);
}

const KILLED = 137;

/** The shim of these containers has gone, and its processes with it: a container, a pause container, or all there are. */
export function taskGone(state: RuntimeState, id: string, context: Context): RuntimeState {
  const sandbox = state.sandboxes.get(id);
  if (sandbox === undefined) return endContainer(state, id, KILLED, 'Error', context, false);
  const { pause } = sandbox;
  if (pause !== undefined && context.exitCodeOf(pause) === null) context.signalProcess(pause, 'SIGKILL');
  return loseSandbox(state, sandbox, context);
}

export function allTasksGone(state: RuntimeState, context: Context): RuntimeState {
  let next = state;
  for (const { info, value } of state.containers.values())
    if (isLive(value)) next = taskGone(next, info.id, context);
  for (const id of state.sandboxes.keys()) next = taskGone(next, id, context);
  return next;
}
