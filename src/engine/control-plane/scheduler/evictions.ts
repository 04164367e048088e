/**
 * Makes room for a Pod: its victims are told by a condition and deleted, all but the last at once, the last one when the others are. Until then the Pod is
 * not tried again. Models framework/preemption executor.go prepareCandidateAsync.
 */
import type { ObjectReference } from '../../../kube/types/event.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { splitKey } from '../../../kube/json/value.ts';
import { schedulerNameOf } from '../../../protocol/scheduler-names.ts';
import type { Context } from '../../sim/part.ts';
import { type ClientEvent, type Purpose, request } from '../../client-go/client.ts';
import { recorderFor } from './profiles.ts';
import { referenceTo } from '../../client-go/event-recorder.ts';
import { recordInSeries } from '../../client-go/event-series-recorder.ts';
import { storeOf } from '../../client-go/informer.ts';
import { statusPatch, conditionPatch } from './pod-status.ts';
import { type PodInfo, priorityOf } from '../../../scheduling/framework/pod-info.ts';
import type { Victims } from '../../../scheduling/framework/preemption.ts';
import { enqueue, type QueuedPod } from './queue.ts';
import { schedulingCycleChart } from './scheduling-cycle.chart.ts';
import { draftOf, type Evictions, type SchedulerState } from './types.ts';

const podOf = (state: SchedulerState, key: string): Pod | undefined =>
  storeOf<Pod>(state.informers, 'pods').get(key);

/** Victims that nobody has begun to delete yet. */
export function victimsLeft(state: SchedulerState, { pods }: Victims): readonly PodInfo[] {
  return pods.filter(({ key }) => {
    const pod = podOf(state, key);
    return pod !== undefined && !pod.metadata.deletionTimestamp;
  });
}

/** A Pod whose victims are being evicted is held back, until the last of them is at least on its way out. */
export function isPreempting(state: SchedulerState, key: string): boolean {
  const own = state.evictions.get(key);
  if (own === undefined) return false;
  if (own.next !== '') return true;
  const last = podOf(state, own.last);
  return last !== undefined && !last.metadata.deletionTimestamp;
}

/** Begins to evict the victims of a Pod that could not be scheduled. */
export function evict(
  state: SchedulerState,
  queued: QueuedPod,
  node: string,
  victims: readonly PodInfo[],
  context: Context,
): SchedulerState {
  const keys = victims.map(({ key }) => key);
  const last = keys.at(-1) ?? '';
  const first = keys.length > 1 ? keys.slice(0, -1) : keys;
  const own: Evictions = {
    uid: queued.info.pod.metadata.uid ?? '',
    schedulerName: schedulerNameOf(queued.info.pod),
    node,
    underWay: first,
    next: keys.length > 1 ? last : '',
    last,
    failed: false,
    cause: context.cause,
  };
  let next = withdrawLesser(state, queued.info, node, context);
  next = withEvictions(next, queued.info.key, own);
  for (const key of first) next = markVictim(next, queued.info.key, key, context);
  return next;
}

function withEvictions(state: SchedulerState, key: string, own: Evictions | null): SchedulerState {
  const next = draftOf(state);
  next.evictions = own === null ? state.evictions.without(key) : state.evictions.with(key, own);
  return next;
}

/** Less important Pods that hoped for the same node may look for another one. */
function withdrawLesser(
  state: SchedulerState,
  { pod }: PodInfo,
  node: string,
  context: Context,
): SchedulerState {
  let { client } = state;
  for (const { node: other, info } of state.nominations.values()) {
    if (other !== node || priorityOf(info.pod) >= priorityOf(pod) || !info.pod.status?.nominatedNodeName)
      continue;
    const patch = statusPatch(info.pod, { nominatedNodeName: null });
    client = request(client, context, { ...patch, purpose: { for: 'nomination' } });
  }
  const next = draftOf(state);
  next.client = client;
  return next;
}

/** The condition comes first, so that whoever sees the Pod go knows why. */
function markVictim(state: SchedulerState, preemptor: string, key: string, context: Context): SchedulerState {
  const victim = podOf(state, key);
  if (victim === undefined) return finished(state, preemptor, key, true, context);
  const status = conditionPatch(
    victim,
    {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: `${state.evictions.get(preemptor)?.schedulerName}: preempting to accommodate a higher priority pod`,
    },
    context,
  );
  const regarding = referenceTo(victim);
  if (Object.keys(status).length === 0) return deleteVictim(state, preemptor, key, regarding, context);
  const next = draftOf(state);
  next.client = request(state.client, context, {
    ...statusPatch(victim, status),
    purpose: { for: 'evict', step: 'tell', preemptor, victim: key, regarding },
    cause: state.evictions.get(preemptor)?.cause,
  });
  return next;
}

function deleteVictim(
  state: SchedulerState,
  preemptor: string,
  key: string,
  regarding: ObjectReference,
  context: Context,
): SchedulerState {
  const { namespace, name } = splitKey(key);
  const next = draftOf(state);
  next.client = request(state.client, context, {
    method: 'DELETE',
    path: `/api/v1/namespaces/${namespace}/pods/${name}`,
    body: { kind: 'DeleteOptions', apiVersion: 'v1' },
    purpose: { for: 'evict', step: 'delete', preemptor, victim: key, regarding },
    subject: `pods/${key}`,
  });
  return next;
}

type Outcome = Exclude<ClientEvent, { kind: 'reset' }> | 'lost';

/** The API server answered one step of an eviction, or did not. */
export function evictionAnswered(
  state: SchedulerState,
  purpose: Purpose,
  outcome: Outcome,
  context: Context,
): SchedulerState {
  const { step, preemptor, victim, regarding } = purpose as Purpose & {
    readonly step: string;
    readonly preemptor: string;
    readonly victim: string;
    readonly regarding: ObjectReference;
  };
  const own = state.evictions.get(preemptor);
  if (own === undefined) return state;
  const code = outcome !== 'lost' && outcome.kind === 'answer' ? outcome.response.code : 0;
  // Somebody else was quicker.
  if (code === 404) return finished(state, preemptor, victim, true, context);
  if (code < 200 || code > 299) return finished(state, preemptor, victim, false, context);
  if (step === 'tell') return deleteVictim(state, preemptor, victim, regarding, context);
  const told = recordInSeries(
    recorderFor(state, own.schedulerName),
    state.eventClient,
    {
      regarding,
      type: 'Normal',
      reason: 'Preempted',
      action: 'Preempting',
      note: `Preempted by pod ${own.uid} on node ${own.node}`,
    },
    context,
  );
  const next = draftOf(state);
  next.recorder = told.recorder;
  next.eventClient = told.client;
  return finished(next, preemptor, victim, true, context);
}

/** One victim is done with: the last one follows the others, and then the Pod may be tried again as soon as there is room. */
function finished(
  state: SchedulerState,
  preemptor: string,
  victim: string,
  ok: boolean,
  context: Context,
): SchedulerState {
  const before = state.evictions.get(preemptor);
  if (before === undefined) return state;
  const underWay = before.underWay.filter((key) => key !== victim);
  const failed = before.failed || !ok;
  if (underWay.length > 0) return withEvictions(state, preemptor, { ...before, underWay, failed });
  if (before.next !== '' && !failed) {
    const own = { ...before, underWay: [before.next], next: '', failed };
    return markVictim(withEvictions(state, preemptor, own), preemptor, before.next, context);
  }
  const { to } = schedulingCycleChart.step('preempting', 'NEXT');
  context.phase({ chart: 'scheduling-cycle', subject: `pods/${preemptor}`, from: 'preempting', to });
  const next = draftOf(withEvictions(state, preemptor, null));
  const waiting = state.queue.unschedulable.get(preemptor);
  // Nothing may come that would wake it: it is tried again at once.
  if (failed && waiting !== undefined) next.queue = enqueue(state.queue, waiting, context.nowUs);
  return next;
}
