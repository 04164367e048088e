/** Applies the informers' changes to the cache and the queue. Models kube-scheduler eventhandlers.go. */
import { appended } from '../../../base/collections/appended.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { EXTENSIONS_NAMESPACE } from '../../../protocol/addons/extensions.ts';
import type { Context } from '../../sim/part.ts';
import { addInformer, type Change } from '../../client-go/informer.ts';
import { confirmPod, forgetPod, removeNode, setNode } from '../../../scheduling/framework/cache.ts';
import { isPreempting } from './evictions.ts';
import { listersOf, STORAGE } from './informers.ts';
import { renominate } from '../../../scheduling/framework/nominations.ts';
import { infoFor, type PodInfo, podInfoOf } from '../../../scheduling/framework/pod-info.ts';
import { abandonVolumes } from './pre-bind.ts';
import { profileFor, profileIndexOf } from './profiles.ts';
import {
  draftOfQueued,
  enqueue,
  findPod,
  GATES,
  isGated,
  newQueuedPod,
  type QueuedPod,
  removePod,
  requeue,
  type SchedulingQueue,
} from './queue.ts';
import { eventMayHelp } from './queueing-hints.ts';
import { schedulingCycleChart } from './scheduling-cycle.chart.ts';
import { draftOf, type SchedulerState } from './types.ts';
import { requeueOnEvent } from './requeue.ts';
import { PLUGIN_INFORMER, userPluginsOf } from './user-plugins/watch.ts';

type ObjectChange = Exclude<Change, { type: 'synced' }>;

export function onChange(state: SchedulerState, change: Change, context: Context): SchedulerState {
  if (change.type === 'synced') return state;
  if (change.informer === 'nodes') return onNode(state, change, context);
  if (change.informer !== 'pods') return onOther(state, change, context);
  const pod = change.object as unknown as Pod;
  return change.type === 'delete'
    ? onPodGone(state, change.key, pod, context)
    : onPod(state, change, pod, context);
}

/** What plugins look up when they need it: only Pods that wait for storage are told. */
function onOther(state: SchedulerState, change: ObjectChange, context: Context): SchedulerState {
  if (change.informer === PLUGIN_INFORMER.name) return retryAll(state, context);
  if (
    change.informer === 'namespaces' &&
    change.object.metadata.name === EXTENSIONS_NAMESPACE &&
    state.config.loadsUserPlugins
  )
    return { ...state, informers: addInformer(state.informers, PLUGIN_INFORMER, context) };
  const kind = STORAGE[change.informer];
  if (kind === undefined) return state;
  const gone = change.type === 'delete';
  const old = change.type === 'update' ? change.old : gone ? change.object : null;
  return requeueOnEvent(state, { on: 'storage', kind, old, now: gone ? null : change.object }, context);
}

/** A real scheduler restarts to change its plugins, and then tries every Pending Pod again. */
function retryAll(state: SchedulerState, context: Context): SchedulerState {
  let { queue } = state;
  for (const queued of [...queue.backoff.values(), ...queue.unschedulable.values()])
    if (!isGated(queued) && !isPreempting(state, queued.info.key))
      queue = enqueue(queue, { ...queued, errors: 0, cause: context.cause }, context.nowUs);
  return withQueue(state, queue);
}

function onNode(state: SchedulerState, change: ObjectChange, context: Context): SchedulerState {
  const node = change.object as unknown as Node;
  const old = change.type === 'update' ? (change.old as unknown as Node) : null;
  const next = draftOf(state);
  if (change.type === 'delete') {
    next.cache = removeNode(state.cache, node.metadata.name ?? '');
    return requeueOnEvent(next, { on: 'node', old: node, now: null }, context);
  }
  next.cache = setNode(state.cache, node);
  return old !== null && !matters(old, node) && !(userPluginsOf(state) && mattersToUser(old, node))
    ? next
    : requeueOnEvent(next, { on: 'node', old, now: node }, context);
}

/** Heartbeats change conditions only; plugins look at these. */
function matters(old: Node, node: Node): boolean {
  const looked = ({ spec, status, metadata }: Node) =>
    JSON.stringify([spec.unschedulable, spec.taints, status?.allocatable, metadata.labels]);
  return old.spec !== node.spec ||
    old.metadata.labels !== node.metadata.labels ||
    old.status?.allocatable !== node.status?.allocatable
    ? looked(old) !== looked(node)
    : false;
}

function mattersToUser(old: Node, node: Node): boolean {
  const looked = ({ status, metadata }: Node) =>
    JSON.stringify([metadata.annotations, status?.conditions?.map((condition) => condition.status)]);
  return looked(old) !== looked(node);
}

function onPod(
  state: SchedulerState,
  change: Exclude<ObjectChange, { type: 'delete' }>,
  pod: Pod,
  context: Context,
): SchedulerState {
  const { key } = change;
  const nodeName = pod.spec.nodeName ?? '';
  if (nodeName === '') return onWaitingPod(state, change, pod, context);
  const queue = removePod(state.queue, key);
  const cache = confirmPod(state.cache, key, pod, nodeName);
  if (queue === state.queue && cache === state.cache && !userPluginsOf(state)) return state;
  const next = draftOf(state);
  next.queue = queue;
  next.cache = cache;
  next.nominations = state.nominations.without(key);
  const before = change.type === 'update' ? (change.old as unknown as Pod) : null;
  const old = before?.spec.nodeName ? before : null;
  return requeueOnEvent(next, { on: 'pod', old, now: pod }, context);
}

function onWaitingPod(
  state: SchedulerState,
  change: Exclude<ObjectChange, { type: 'delete' }>,
  pod: Pod,
  context: Context,
): SchedulerState {
  const { key } = change;
  if (profileIndexOf(state, pod) < 0) return state;
  if (pod.metadata.deletionTimestamp) return withQueue(state, removePod(state.queue, key));
  const old = change.type === 'update' ? (change.old as unknown as Pod) : null;
  if (state.cycle?.queued.info.key === key) return duringCycle(state, old, pod);
  if (state.binding.has(key) || state.cache.pods.get(key)?.assumed) return state;
  const known = findPod(state.queue, key);
  if (known === undefined || known.info.pod.metadata.uid !== pod.metadata.uid) {
    const queued = newQueuedPod(podInfoOf(pod), context.nowUs, context.cause);
    return arrive(withNomination(state, old, queued.info), queued, context);
  }
  const info = known.info.pod.spec === pod.spec ? infoFor(known.info, pod) : podInfoOf(pod);
  return onQueuedPod(withNomination(state, old, info), known, old, info, context);
}

/** A Pod that waits has changed: it stays where it is, unless that may help. */
function onQueuedPod(
  state: SchedulerState,
  known: QueuedPod,
  old: Pod | null,
  info: PodInfo,
  context: Context,
): SchedulerState {
  const { key, pod } = info;
  const changed = draftOfQueued(known);
  changed.info = info;
  if (state.queue.unschedulable.has(key)) {
    const event = { on: 'itself', old: old ?? known.info.pod, now: pod } as const;
    if (eventMayHelp(profileFor(state, pod), changed, event, listersOf(state.informers)))
      return arrive(state, changed, context);
    return withQueue(state, {
      ...state.queue,
      unschedulable: state.queue.unschedulable.with(key, changed),
    });
  }
  if (state.queue.backoff.has(key))
    return withQueue(state, { ...state.queue, backoff: state.queue.backoff.with(key, changed) });
  const sortKey = state.queue.sortKeys.get(key) as string;
  return withQueue(state, { ...state.queue, active: state.queue.active.with(sortKey, changed) });
}

function withNomination(state: SchedulerState, old: Pod | null, info: PodInfo): SchedulerState {
  const nominations = renominate(state.nominations, old, info);
  if (nominations === state.nominations) return state;
  const next = draftOf(state);
  next.nominations = nominations;
  return next;
}

/** A Pod that changes in its cycle is asked afterwards whether that helps. */
function duringCycle(state: SchedulerState, old: Pod | null, now: Pod): SchedulerState {
  if (old === null || state.cycle === null) return state;
  const next = draftOf(state);
  next.cycle = { ...state.cycle, missed: appended(state.cycle.missed, { on: 'itself', old, now }) };
  return next;
}

function withQueue(state: SchedulerState, queue: SchedulingQueue): SchedulerState {
  const next = draftOf(state);
  next.queue = queue;
  return next;
}

/** PreEnqueue: a gated Pod is held, any other goes where it may be tried, now or when its rest is over. */
function arrive(state: SchedulerState, queued: QueuedPod, context: Context): SchedulerState {
  const { to } = schedulingCycleChart.step(
    'PreEnqueue',
    'NEXT',
    (guard) => guard === 'gated' && isGated(queued),
  );
  const chart = 'scheduling-cycle';
  const subject = `pods/${queued.info.key}`;
  // Its last gate is gone.
  if (queued.rejectors.includes(GATES) && to !== 'gated')
    context.phase({ chart, subject, from: 'gated', to: schedulingCycleChart.step('gated', 'NEXT').to });
  const cause = context.phase({ chart, subject, from: 'PreEnqueue', to });
  const arriving = draftOfQueued(queued);
  arriving.cause = cause;
  if (to !== 'gated') {
    arriving.rejectors = [];
    arriving.reasons = [];
  }
  return withQueue(state, requeue(state.queue, arriving, context.nowUs));
}

function onPodGone(state: SchedulerState, key: string, pod: Pod, context: Context): SchedulerState {
  const placed = state.cache.pods.get(key);
  const queue = removePod(state.queue, key);
  const next = draftOf(abandonVolumes(state, key, context));
  next.nominations = state.nominations.without(key);
  next.evictions = state.evictions.without(key);
  if (placed === undefined) {
    next.queue = queue;
    return next;
  }
  next.queue = queue;
  next.cache = forgetPod(state.cache, key);
  return requeueOnEvent(next, { on: 'pod', old: pod, now: null }, context);
}
