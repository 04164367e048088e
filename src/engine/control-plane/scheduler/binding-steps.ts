/** The steps of a binding cycle that its own answers and its volumes have in common. Models bindingCycle and handleBindingCycleError. */
import { splitKey } from '../../../kube/json/value.ts';
import type { EventId } from '../../../protocol/ids.ts';
import { isFailure } from '../../../kube/api/status.ts';
import type { Context } from '../../sim/part.ts';
import { type ClientEvent, request } from '../../client-go/client.ts';
import { bindingCycleChart } from './binding-cycle.chart.ts';
import { forgetPod } from '../../../scheduling/framework/cache.ts';
import { armRetries, reportFailure } from './failure.ts';
import { putInBackoff, backoffUntilUs } from './queue.ts';
import { type BindingState, draftOf, type SchedulerState } from './types.ts';
import { requeueOnEvent } from './requeue.ts';

const BIND_IN_US = 60;

export type Outcome = Exclude<ClientEvent, { kind: 'reset' }> | 'lost';

export const isDone = (outcome: Outcome): boolean =>
  outcome !== 'lost' && outcome.kind === 'answer' && outcome.response.code < 300;

export function failureMessageOf(outcome: Outcome): string {
  const status =
    outcome !== 'lost' && outcome.kind === 'answer'
      ? (outcome.response.body as { readonly kind?: unknown } | null)
      : null;
  return (
    (status && isFailure(status) ? status.message : undefined) ?? 'the connection to the API server was lost'
  );
}

export function advance(
  binding: BindingState,
  event: 'NEXT' | 'FAILED',
  context: Context,
  blame?: EventId,
): BindingState {
  const { to } = bindingCycleChart.step(binding.value, event);
  const subject = `pods/${binding.queued.info.key}`;
  const cause = context.phase({
    chart: 'binding-cycle',
    subject,
    from: binding.value,
    to,
    cause: blame ?? context.cause,
  });
  const points = [...binding.points, { stage: to, atUs: context.nowUs }];
  return { queued: binding.queued, node: binding.node, value: to, points, cause };
}

/** The Pod may go to its node: the API server is told. */
export function postBinding(state: SchedulerState, reserved: BindingState, context: Context): SchedulerState {
  const { key, pod } = reserved.queued.info;
  const binding = advance(reserved, 'NEXT', context, reserved.queued.cause);
  const { namespace, name } = splitKey(key);
  const client = request(state.client, context, {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods/${name}/binding`,
    body: {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, namespace, uid: pod.metadata.uid },
      target: { kind: 'Node', name: reserved.node },
    },
    purpose: { for: 'bind', key },
    subject: `pods/${key}`,
    afterInUs: context.work(BIND_IN_US),
    cause: binding.cause,
  });
  const next = draftOf(state);
  next.client = client;
  next.binding = state.binding.with(key, binding);
  return next;
}

/** The binding failed: the room is given back, and the Pod tried again unless it is gone or bound by now. */
export function unreserve(
  state: SchedulerState,
  binding: BindingState,
  why: string,
  context: Context,
): SchedulerState {
  advance(advance(binding, 'FAILED', context), 'NEXT', context);
  const { key, pod } = binding.queued.info;
  const known = state.informers.informers.get('pods')?.store.get(key);
  const placed = state.cache.pods.get(key);
  const cache = placed?.assumed ? forgetPod(state.cache, key) : state.cache;
  const left = { ...pod, spec: { ...pod.spec, nodeName: binding.node } };
  const base = requeueOnEvent({ ...state, cache }, { on: 'pod', old: left, now: null }, context);
  if (
    known === undefined ||
    known.metadata.uid !== pod.metadata.uid ||
    (known['spec'] as { nodeName?: string }).nodeName
  )
    return base;
  const errors = binding.queued.errors + 1;
  const queued = {
    ...binding.queued,
    errors,
    sinceUs: context.nowUs,
    untilUs: backoffUntilUs(context.nowUs, errors),
    rejectors: [],
    reasons: [why],
  };
  const next = { ...base, queue: putInBackoff(base.queue, queued), failed: base.failed + 1 };
  return armRetries(reportFailure(next, queued, why, 'SchedulerError', context), context);
}
