/** The binding cycle: tells the API server which node a Pod got, while the next Pod is being scheduled already. */
import { schedulerNameOf } from '../../../protocol/scheduler-names.ts';
import type { Context } from '../../sim/part.ts';
import type { Purpose } from '../../client-go/client.ts';
import { referenceTo } from '../../client-go/event-recorder.ts';
import { recordInSeries } from '../../client-go/event-series-recorder.ts';
import { bindingCycleChart } from './binding-cycle.chart.ts';
import { advance, isDone, type Outcome, postBinding, unreserve, failureMessageOf } from './binding-steps.ts';
import { bindVolumes } from './pre-bind.ts';
import { profileIndexOf, recorderFor } from './profiles.ts';
import type { QueuedPod } from './queue.ts';
import { type BindingState, draftOf, type SchedulerState } from './types.ts';

/** From Permit to the POST of the Binding, or to PreBind if volumes have to be bound first: nothing else holds a Pod in the default profile. */
export function startBinding(
  state: SchedulerState,
  queued: QueuedPod,
  node: string,
  context: Context,
): SchedulerState {
  let binding: BindingState = {
    queued,
    node,
    value: bindingCycleChart.initial.to,
    points: [],
    cause: queued.cause,
  };
  while (binding.value !== 'PreBind') binding = advance(binding, 'NEXT', context, queued.cause);
  return bindVolumes(state, binding, context) ?? postBinding(state, binding, context);
}

/** The API server answered a Binding, or did not. */
export function bindingAnswered(
  state: SchedulerState,
  purpose: Purpose,
  outcome: Outcome,
  context: Context,
): SchedulerState {
  const key = purpose['key'] as string;
  const binding = state.binding.get(key);
  if (binding === undefined) return state;
  const base = draftOf(state);
  base.binding = state.binding.without(key);
  if (!isDone(outcome))
    return unreserve(
      base,
      binding,
      `running Bind plugin "DefaultBinder": ${failureMessageOf(outcome)}`,
      context,
    );
  advance(advance(binding, 'NEXT', context), 'NEXT', context);
  const { pod } = binding.queued.info;
  const recorded = recordInSeries(
    recorderFor(state, schedulerNameOf(pod)),
    base.eventClient,
    {
      regarding: referenceTo(pod),
      type: 'Normal',
      reason: 'Scheduled',
      action: 'Binding',
      note: `Successfully assigned ${key} to ${binding.node}`,
    },
    context,
  );
  base.recorder = recorded.recorder;
  base.eventClient = recorded.client;
  const profile = profileIndexOf(state, pod);
  base.scheduled = state.scheduled.map((count, i) => (i === profile ? count + 1 : count));
  return base;
}
