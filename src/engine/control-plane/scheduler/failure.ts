/** What follows from a failure: the Event, the Pod's condition, and the timers for another try. */
import { schedulerNameOf } from '../../../protocol/scheduler-names.ts';
import type { Context } from '../../sim/part.ts';
import { request } from '../../client-go/client.ts';
import { referenceTo } from '../../client-go/event-recorder.ts';
import { recordInSeries } from '../../client-go/event-series-recorder.ts';
import { conditionPatch, statusPatch } from './pod-status.ts';
import { recorderFor } from './profiles.ts';
import type { QueuedPod } from './queue.ts';
import type { SchedulerState } from './types.ts';

const NOTE_MAX = 1024;

/** Kubernetes' limit for the note of an Event. */
function truncated(message: string): string {
  return message.length <= NOTE_MAX ? message : `${message.slice(0, NOTE_MAX - 4)} ...`;
}

/** The FailedScheduling Event and the Pod's condition. `nominated` is the node where room is being made; empty = nowhere any more, null = as it was. */
export function reportFailure(
  state: SchedulerState,
  queued: QueuedPod,
  message: string,
  reason: string,
  context: Context,
  nominated: string | null = null,
): SchedulerState {
  const { pod } = queued.info;
  const recorded = recordInSeries(
    recorderFor(state, schedulerNameOf(pod)),
    state.eventClient,
    {
      regarding: referenceTo(pod),
      type: 'Warning',
      reason: 'FailedScheduling',
      action: 'Scheduling',
      note: truncated(message),
      cause: queued.cause,
    },
    context,
  );
  const next = { ...state, recorder: recorded.recorder, eventClient: recorded.client };
  const before = pod.status?.nominatedNodeName ?? '';
  const status = {
    ...(nominated === null || nominated === before ? {} : { nominatedNodeName: nominated || null }),
    ...conditionPatch(pod, { type: 'PodScheduled', status: 'False', reason, message }, context),
  };
  if (Object.keys(status).length === 0) return next;
  const client = request(next.client, context, {
    ...statusPatch(pod, status),
    purpose: { for: 'condition' },
    cause: queued.cause,
  });
  return { ...next, client };
}

export const BACKOFF_TIMER = 'scheduling-backoff';
export const FLUSH_TIMER = 'scheduling-flush';

/** Arms the timers for the Pods that rest and for those that have waited too long. */
export function armRetries(state: SchedulerState, context: Context): SchedulerState {
  let first = Number.POSITIVE_INFINITY;
  for (const { untilUs } of state.queue.backoff.values()) if (untilUs < first) first = untilUs;
  if (first !== Number.POSITIVE_INFINITY)
    context.timer({ name: BACKOFF_TIMER, afterInUs: Math.max(0, first - context.nowUs) });
  if (state.queue.unschedulable.size > 0)
    context.timer({ name: FLUSH_TIMER, afterInUs: 30_000_000, periodic: true, background: true });
  return state;
}
