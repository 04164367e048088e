/**
 * Starts and signals container processes, the work of shims and runc. In most worlds these are not parts and
 * their work only takes the runtime's time; in some they are called (oci-calls.ts), and only those worlds
 * load them.
 */
import type { Context, TimerRequest } from '../../sim/part.ts';
import type { ToolStep } from '../../wires/oci.ts';
import { callOciTool, notifyOciTool } from './oci-calls.ts';
import type { ContainerRecord, RuntimeState, Sandbox, Timed } from './types.ts';

/** `timer` stands for the work where nobody is asked; its data come in any case when it is done. */
export function launchProcess(
  state: RuntimeState,
  what: ContainerRecord | Sandbox,
  timer: TimerRequest & { readonly data: Timed },
  context: Context,
): RuntimeState {
  if (state.below !== undefined) return callOciTool(state, state.below, what, timer, context);
  context.timer(timer);
  return state;
}

/** Passes a signal on, or the end of a container; nobody waits for an answer. */
export function forwardToOciTool(
  state: RuntimeState,
  container: string,
  step: ToolStep,
  context: Context,
  signal?: number,
): void {
  if (state.below !== undefined) notifyOciTool(state, state.below, container, step, context, signal);
}
