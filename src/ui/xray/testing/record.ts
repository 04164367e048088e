import { createWorld } from '../../../engine/world/world.ts';
import { advance, startRecorded, takeBatch } from '../../../host/worker/branch-window.ts';
import type { Action } from '../../../protocol/action.ts';
import { TraceWindow } from '../../trace/trace-window.ts';

export const SECOND = 1_000_000;

/** The page's trace, with all view states, of a run with these actions. */
export function record(
  preset: string,
  actions: readonly (readonly [second: number, action: Action])[],
  seconds: number,
): TraceWindow {
  const branch = startRecorded(createWorld(preset, 1), { storedMax: Infinity, windowMax: Infinity });
  for (const [second, action] of actions) {
    advance(branch, second * SECOND);
    branch.timeline.act(second * SECOND, action);
  }
  advance(branch, seconds * SECOND);
  const trace = new TraceWindow();
  trace.apply(takeBatch({ ...branch, id: 'main' }, -1));
  return trace;
}
