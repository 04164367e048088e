/** Where the story of a command or a fault ends. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { isKubeletUnreachable } from '../cluster-model/components/part-fault.ts';
import { writesOf } from '../cluster-model/objects/writes.ts';
import { commandSteps } from '../narration/replay-steps.ts';
import type { StoryStep } from '../narration/story-step.ts';
import { consumerOf } from '../story/motions/copies.ts';
import { notesOfCommand } from '../trace/command-notes.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** kube-proxy changes its rules at most once a second. */
export const SETTLE_IN_US = 1_900_000;

/** The node monitor's grace period, the default toleration, and the start of the replacements. */
const NODE_FAILURE_IN_US = 380_000_000;

/** The kubelet syncs each Pod every 60 to 90 seconds. */
const POD_SYNC_IN_US = 95_000_000;

/** Long enough for a rollout, a short Job, or the first run of a CronJob or an autoscaler. */
const NEXT_RUN_IN_US = 65_000_000;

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
  const { steps, isComplete } = commandSteps(trace, 1, action.id);
  return isComplete ? commandEndOf(trace, action, steps) : Number.POSITIVE_INFINITY;
}

function commandEndOf(trace: TraceWindow, action: NoteEvent, steps: readonly StoryStep[]): number {
  const { subject = '', ending, standUs = action.atUs } = steps.at(-1) ?? {};
  const endUs = standUs + SETTLE_IN_US;
  // The narrator follows neither a save in the editor nor a download that comes late.
  const resumed = notesOfCommand(trace, action.id, 'editor').findLast(
    ({ cause, atUs }) => cause === 0 || atUs > standUs,
  );
  if (resumed) return Math.max(endUs, resumed.atUs + NEXT_RUN_IN_US);

  const isTimed =
    /^(?:cronjobs|horizontalpodautoscalers)\./.test(subject) ||
    (subject.startsWith('jobs.') && ending === 'waits');
  if (isTimed && trace.objectAt(subject, endUs)) return endUs + NEXT_RUN_IN_US;
  const [write, other] = steps.some((step) => step.subject.startsWith('configmaps/'))
    ? writesOf(trace, action, endUs, [])
    : [];
  return write && !other && consumerOf(trace, write)?.copies.some(({ source }) => source)
    ? endUs + POD_SYNC_IN_US
    : endUs;
}
