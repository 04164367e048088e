/** Where the story of a command or a fault ends. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { isKubeletUnreachable } from '../cluster-model/components/part-fault.ts';
import { commandSteps } from '../narration/replay-steps.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { commandEndOf, QUIET_IN_US } from './ending/command-end.ts';

export const SETTLE_IN_US = QUIET_IN_US;

/** The node monitor's grace period, the default toleration, and the start of the replacements. */
const NODE_FAILURE_IN_US = 380_000_000;

/** The node whose kubelet a fault cuts off. */
export function lostNodeOf(trace: TraceWindow, { code, atUs }: NoteEvent): string | undefined {
  const isLost = (name: string, us: number) => isKubeletUnreachable(trace, us, `kubelet/${name}`);
  const names =
    code === 'root.fault' ? trace.objectsAt(atUs, 'nodes/').map(({ key }) => key.slice('nodes/'.length)) : [];
  return names.find((name) => isLost(name, atUs) && !isLost(name, atUs - 1));
}

/** Infinite while the trace does not show yet where the story ends. */
export function storyEndOf(trace: TraceWindow, action: NoteEvent): number {
  const node = lostNodeOf(trace, action);
  if (node !== undefined) {
    const healed = trace.faultHistory.find(
      ({ atUs }) => atUs > action.atUs && !isKubeletUnreachable(trace, atUs, `kubelet/${node}`),
    );
    return Math.min(action.atUs + NODE_FAILURE_IN_US, healed?.atUs ?? Number.POSITIVE_INFINITY);
  }
  const prompt = trace
    .effectsOf(action.id)
    .find((event) => event.kind === 'log' && event.stream === 'prompt');
  if (prompt?.kind === 'log') return commandEndOf(trace, action, prompt);
  // The narrator tells the story of every other fault, and of an action outside the terminal.
  const { steps, isComplete } = commandSteps(trace, 1, action.id);
  return isComplete ? (steps.at(-1)?.standUs ?? action.atUs) + SETTLE_IN_US : Number.POSITIVE_INFINITY;
}
