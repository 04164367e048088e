import { createWorld, type Timeline } from '../../../engine/world/world.ts';
import { advance, startRecorded, takeBatch } from '../../../host/worker/branch-window.ts';
import type { Action } from '../../../protocol/action.ts';
import { TraceWindow } from '../../trace/trace-window.ts';

export const SECOND = 1_000_000;

type Actions = readonly (readonly [second: number, action: Action])[];

/** The page's trace, with all view states, of a run with these actions. */
export const record = (preset: string, actions: Actions, seconds: number): TraceWindow =>
  recordRun(preset, actions, seconds).trace;

/** The same with the simulator, which has the details of events. */
export function recordRun(
  preset: string,
  actions: Actions,
  seconds: number,
): { readonly trace: TraceWindow; readonly simulator: Timeline['simulator'] } {
  const branch = startRecorded(createWorld(preset, 1), { storedMax: Infinity, windowMax: Infinity });
  for (const [second, action] of actions) {
    advance(branch, second * SECOND);
    branch.timeline.act(second * SECOND, action);
  }
  advance(branch, seconds * SECOND);
  const trace = new TraceWindow();
  trace.apply(takeBatch({ ...branch, id: 'main' }, -1));
  return { trace, simulator: branch.timeline.simulator };
}
