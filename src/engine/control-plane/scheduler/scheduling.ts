/** The scheduling cycle: takes a Pod from the queue and goes with it from extension point to extension point. */
import { lookupTable } from '../../../base/lookup.ts';
import { appended } from '../../../base/collections/appended.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Context } from '../../sim/part.ts';
import { allSynced, storeOf } from '../../client-go/informer.ts';
import { startBinding } from './binding.ts';
import { placePod, snapshotOf } from '../../../scheduling/framework/cache.ts';
import { listersWithAssumedVolumes } from './assumed-volumes.ts';
import { type DecisionRecord, schedulePod } from '../../../scheduling/framework/cycle.ts';
import { evict, victimsLeft } from './evictions.ts';
import { armRetries, reportFailure } from './failure.ts';
import { listersOf } from './informers.ts';
import { profileFor } from './profiles.ts';
import { nominate, nominatedByNode } from '../../../scheduling/framework/nominations.ts';
import { infoFor, podInfoOf } from '../../../scheduling/framework/pod-info.ts';
import {
  draftOfQueued,
  enqueue,
  popPod,
  putInBackoff,
  putInUnschedulable,
  type QueuedPod,
  requeue,
  backoffUntilUs,
} from './queue.ts';
import { eventMayHelp } from './queueing-hints.ts';
import { schedulingCycleChart } from './scheduling-cycle.chart.ts';
import { type CycleState, draftOf, isActive, type SchedulerState } from './types.ts';
import { scheduleWithPlugins } from './user-plugins/user-plugins.ts';
import { environmentOf, userPluginsOf } from './user-plugins/watch.ts';

export const CYCLE_TIMER = 'scheduling-cycle';

/** CPU time at each extension point: fixed, and for each node that is looked at. Sums to 0.2 ms with 3 nodes, 0.6 ms with 100. */
const COST_IN_US: Readonly<Record<string, readonly [number, number]>> = lookupTable({
  PreFilter: [30, 0],
  Filter: [40, 2],
  PreScore: [15, 0],
  Score: [30, 2],
  NormalizeScore: [10, 0],
  PostFilter: [60, 2],
  Reserve: [10, 0],
  Permit: [5, 0],
});

/** Begins a cycle when none is under way, it leads, its caches are filled and a Pod waits. */
export function scheduleNext(state: SchedulerState, context: Context): SchedulerState {
  if (state.cycle !== null || !isActive(state) || !allSynced(state.informers)) return state;
  const popped = popPod(state.queue);
  if (popped === null) return state;
  const queued = draftOfQueued(popped.queued);
  queued.attempts += 1;
  const input = {
    pod: queued.info,
    attempt: queued.attempts,
    snapshot: snapshotOf(state.cache, listersWithAssumedVolumes(state), nominatedByNode(state.nominations)),
    profile: profileFor(state, queued.info.pod),
    startIndex: state.startIndex,
    nowUs: context.nowUs,
    draw: () => context.random.next(),
  };
  const env = environmentOf(state, context);
  const decision = env === undefined ? schedulePod(input) : scheduleWithPlugins(input, env);
  const begun: CycleState = {
    queued,
    decision,
    value: 'queued',
    points: [{ stage: 'QueueSort', atUs: context.nowUs }],
    missed: [],
  };
  const cycle = advance(begun, context);
  const next = draftOf(state);
  next.queue = popped.queue;
  next.startIndex = decision.nextStartIndex;
  return onward(next, advance(cycle, context), context);
}

/** One step of the chart, with its phase in the trace. `victims` are those that have yet to be evicted. */
function advance(cycle: CycleState, context: Context, victims = 0): CycleState {
  const { feasible, preemption, user } = cycle.decision;
  const { to } = schedulingCycleChart.step(
    cycle.value,
    'NEXT',
    (guard) =>
      (guard === 'a plugin failed' && user?.failedAt === cycle.value.toLowerCase()) ||
      (guard === 'a node fits' && feasible.length > 0) ||
      (guard === 'several nodes fit' && feasible.length > 1) ||
      (guard === 'others can make room' && victims > 0) ||
      (guard === 'others are leaving' && Boolean(preemption?.chosen)),
  );
  const subject = `pods/${cycle.queued.info.key}`;
  const costs = COST_IN_US[to];
  const untilUs = costs ? context.nowUs + costOf(to, cycle.decision, context) : undefined;
  context.phase({
    chart: 'scheduling-cycle',
    subject,
    from: cycle.value,
    to,
    untilUs,
    cause: cycle.queued.cause,
  });
  const points =
    to === 'QueueSort' || costs === undefined
      ? cycle.points
      : appended(cycle.points, { stage: to, atUs: context.nowUs });
  const { queued, decision, missed } = cycle;
  return { queued, decision, value: to, points, missed };
}

function costOf(point: string, decision: DecisionRecord, context: Context): number {
  const [fixed, perNode] = COST_IN_US[point] ?? [0, 0];
  const nodes = point === 'Score' ? decision.feasible.length : decision.looked.length;
  return context.work(fixed + perNode * nodes + (decision.user?.delaysInUs[point.toLowerCase()] ?? 0));
}

/** Stays at the point that was reached for as long as its work takes. */
function onward(state: SchedulerState, cycle: CycleState, context: Context): SchedulerState {
  context.timer({ name: CYCLE_TIMER, afterInUs: costOf(cycle.value, cycle.decision, context) });
  const next = draftOf(state);
  next.cycle = cycle;
  return next;
}

/** How a cycle ends in which no node fits. */
const FAILED: ReadonlySet<string> = new Set(['unschedulable', 'preempting', 'nominated', 'error']);

/** The timer of the cycle: the work at an extension point is done. */
export function cycleTimer(state: SchedulerState, context: Context): SchedulerState {
  if (state.cycle === null) return state;
  const room = state.cycle.decision.preemption?.chosen;
  const cycle = advance(state.cycle, context, room ? victimsLeft(state, room).length : 0);
  if (cycle.value === 'assumed')
    return scheduleNext(
      startBinding(withoutCycle(state), cycle.queued, cycle.decision.chosen, context),
      context,
    );
  if (FAILED.has(cycle.value)) return scheduleNext(fail(state, cycle, context), context);
  if (cycle.value === 'Reserve') {
    // Assumed from here on: the next cycle reckons with this Pod before the API server knows.
    const next = draftOf(state);
    next.cache = placePod(state.cache, cycle.queued.info, cycle.decision.chosen, true);
    next.nominations = state.nominations.without(cycle.queued.info.key);
    next.decision = cycle.decision;
    return onward(next, cycle, context);
  }
  if (cycle.value !== 'PostFilter') return onward(state, cycle, context);
  const next = draftOf(state);
  next.decision = cycle.decision;
  return onward(next, cycle, context);
}

function withoutCycle(state: SchedulerState): SchedulerState {
  const next = draftOf(state);
  next.cycle = null;
  return next;
}

function reasonsOf(decision: DecisionRecord): readonly string[] {
  const reasons = new Set<string>();
  for (const refusal of decision.refusals) for (const reason of refusal?.reasons ?? []) reasons.add(reason);
  return [...reasons];
}

/** No node fits: tell the world, and wait until something changes. Models handleSchedulingFailure. */
function fail(state: SchedulerState, cycle: CycleState, context: Context): SchedulerState {
  const { decision } = cycle;
  const next = draftOf(state);
  next.cycle = null;
  next.failed += 1;
  next.decision = decision;
  const { key, pod: before } = cycle.queued.info;
  const pod = storeOf<Pod>(state.informers, 'pods').get(key);
  // Gone, or another one of the same name, or bound by somebody else: nothing is left to wait for.
  if (pod === undefined || pod.metadata.uid !== before.metadata.uid || pod.spec.nodeName) return next;
  const info = pod.spec === before.spec ? infoFor(cycle.queued.info, pod) : podInfoOf(pod);
  if (cycle.value === 'error') return retryAfterError(next, { ...cycle.queued, info }, decision, context);
  const unschedulableCount = cycle.queued.unschedulableCount + 1;
  const queued: QueuedPod = {
    ...cycle.queued,
    info,
    unschedulableCount,
    errors: 0,
    rejectors: decision.rejectors,
    reasons: reasonsOf(decision),
    sinceUs: context.nowUs,
    untilUs: backoffUntilUs(context.nowUs, unschedulableCount),
  };
  const chosen = decision.preemption?.chosen ?? null;
  const victims = chosen === null ? [] : victimsLeft(state, chosen);
  next.queue =
    victims.length === 0 && wasHelped(state, cycle, queued)
      ? requeue(state.queue, queued, context.nowUs)
      : putInUnschedulable(state.queue, queued);
  const nominated = nominationOf(decision);
  if (nominated !== null) next.nominations = nominate(state.nominations, queued.info, nominated);
  const told = reportFailure(next, queued, decision.message, 'Unschedulable', context, nominated);
  return armRetries(
    chosen === null || victims.length === 0 ? told : evict(told, queued, chosen.node, victims, context),
    context,
  );
}

/** No event is needed after an error: the Pod loses its nomination, and is retried when its backoff ends. */
function retryAfterError(
  state: SchedulerState,
  failed: QueuedPod,
  { message, user }: DecisionRecord,
  context: Context,
): SchedulerState {
  const errors = failed.errors + 1;
  const untilUs = backoffUntilUs(context.nowUs, errors);
  const queued = { ...failed, errors, rejectors: [], reasons: [message], sinceUs: context.nowUs, untilUs };
  const isOutdated = user?.env.configMaps !== userPluginsOf(state);
  const next = {
    ...state,
    queue: isOutdated ? enqueue(state.queue, queued, context.nowUs) : putInBackoff(state.queue, queued),
    nominations: state.nominations.without(queued.info.key),
  };
  return armRetries(reportFailure(next, queued, message, 'SchedulerError', context, ''), context);
}

/** Something that the cycle did not see has changed and may help. */
function wasHelped(state: SchedulerState, { missed, decision }: CycleState, queued: QueuedPod): boolean {
  if (decision.user?.env.configMaps !== userPluginsOf(state)) return true;
  const profile = profileFor(state, queued.info.pod);
  const listers = listersOf(state.informers);
  return missed.some((event) => eventMayHelp(profile, queued, event, listers));
}

/** Where the Pod may hope for room from now on: empty = nowhere, null = as before. */
function nominationOf({ preemption }: DecisionRecord): string | null {
  if (preemption === null || preemption.ineligible !== '') return null;
  return preemption.chosen?.node ?? '';
}
