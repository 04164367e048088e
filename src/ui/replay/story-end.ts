/** Where the story of an action ends. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { commandSteps } from '../narration/replay-steps.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { commandEndOf, QUIET_IN_US } from './ending/command-end.ts';
import { incidentOf } from './fault/incident.ts';

export const SETTLE_IN_US = QUIET_IN_US;

/** Infinite while the trace does not show yet where the story ends. */
export function storyEndOf(trace: TraceWindow, action: NoteEvent): number {
  if (action.code === 'root.fault') return incidentOf(trace, action).endUs;
  const prompt = trace
    .effectsOf(action.id)
    .find((event) => event.kind === 'log' && event.stream === 'prompt');
  if (prompt?.kind === 'log') return commandEndOf(trace, action, prompt);
  // An action outside the terminal has no exit code. The narrator knows when its goals are reached.
  const { steps, isComplete } = commandSteps(trace, 1, action.id);
  const isOver = isComplete || steps.length === 0;
  return isOver ? (steps.at(-1)?.standUs ?? action.atUs) + SETTLE_IN_US : Number.POSITIVE_INFINITY;
}
