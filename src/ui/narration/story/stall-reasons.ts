/**
 * Why a Pod or workload makes no progress although no container has failed. Read from objects and their
 * Events, as `kubectl describe` shows them.
 */
import { conditionOf, isConditionTrue } from '../../../kube/pods/pod-status.ts';
import type { Event } from '../../../kube/types/event.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import { containersOf } from '../../trace/pod-containers.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { StoryClusterState } from './cluster-state.ts';
import { fieldOf } from './fields.ts';

/** The name of a text, and what it names besides the object and its node. */
interface Standstill {
  readonly text: string;
  readonly params: Readonly<Record<string, string>>;
}

/** `0/3 nodes are available: pod has unbound …. preemption: …` → what stands in the middle. */
export const schedulingReasonsIn = (message: string): string =>
  /available: (.+?)\.(?: |$)/.exec(message)?.[1] ?? '';

function beforeNode({ spec, status }: Pod): Standstill | undefined {
  const { schedulingGates = [], schedulerName = 'default-scheduler' } = spec;
  if (schedulingGates.length > 0)
    return { text: 'wait-gate', params: { gate: schedulingGates.map(({ name }) => name).join(', ') } };
  if (schedulerName !== 'default-scheduler')
    return { text: 'wait-other-scheduler', params: { scheduler: schedulerName } };
  const reasons = schedulingReasonsIn(conditionOf(status, 'PodScheduled')?.message ?? '');
  return reasons === '' ? undefined : { text: 'wait-fit', params: { reasons } };
}

/** The newest Event of an object with this reason. */
function eventOf(
  trace: TraceWindow,
  { metadata }: Pick<KubeObject, 'metadata'>,
  reason: string,
  us: number,
): Event | undefined {
  return trace
    .objectsAt(us, `events/${metadata.namespace ?? ''}/${metadata.name ?? ''}.`)
    .map(({ object }) => object as Event)
    .findLast((event) => event.reason === reason && event.involvedObject.uid === metadata.uid);
}

/** That a probe has ended a container, the kubelet says in an Event alone. */
export function isKilledByProbe(trace: TraceWindow, key: string, us: number): boolean {
  const pod = trace.objectAt(key, us)?.object as Pod | undefined;
  return pod !== undefined && eventOf(trace, pod, 'Killing', us)?.message?.includes(' probe') === true;
}

/** The kubelet says what it cannot mount in an Event alone. */
function ofVolumes(trace: TraceWindow, pod: Pod, us: number): Standstill | undefined {
  const failure = eventOf(trace, pod, 'FailedMount', us);
  return failure && { text: 'wait-volume', params: { reason: failure.message ?? '' } };
}

function ofContainers(pod: Pod): Standstill | undefined {
  for (const { role, spec, status } of containersOf(pod)) {
    if (status?.state?.running === undefined) continue;
    const container = spec.name;
    if (role === 'init') return { text: 'wait-init', params: { container } };
    const probe = status.started === false ? 'startupProbe' : 'readinessProbe';
    if (!status.ready && spec[probe] !== undefined)
      return { text: 'wait-probe', params: { container, probe } };
  }
  const gate = pod.spec.readinessGates?.find(
    ({ conditionType }) => !isConditionTrue(pod.status, conditionType),
  );
  return gate && isConditionTrue(pod.status, 'ContainersReady')
    ? { text: 'wait-readiness-gate', params: { gate: gate.conditionType } }
    : undefined;
}

function ofPod(trace: TraceWindow, key: string, us: number): Standstill | undefined {
  const pod = trace.objectAt(key, us)?.object as Pod | undefined;
  if (pod === undefined) return undefined;
  const { deletionGracePeriodSeconds: seconds } = pod.metadata;
  if (typeof seconds === 'number')
    return seconds > 0 ? { text: 'wait-grace', params: { seconds: String(seconds) } } : undefined;
  if (!pod.spec.nodeName) return beforeNode(pod);
  if (trace.objectAt(`nodes/${pod.spec.nodeName}`, us)?.object === undefined)
    return { text: pod.status?.startTime === undefined ? 'wait-no-node' : 'wait-orphan', params: {} };
  return isConditionTrue(pod.status, 'PodReadyToStartContainers')
    ? ofContainers(pod)
    : ofVolumes(trace, pod, us);
}

/** What kube-apiserver said to a Pod, without the Pod's name and the list of all that PodSecurity found. */
const refusalIn = (message: string): string =>
  message.replace(/^.*? is forbidden: /, '').replace(/^(violates PodSecurity "[^"]+"):.*/s, '$1');

function ofWorkload(
  trace: TraceWindow,
  cluster: StoryClusterState,
  key: string,
  object: KubeObject,
  us: number,
): Standstill | undefined {
  const workload = cluster.workload(key);
  if (workload === undefined || workload.isSettled) return undefined;
  if (fieldOf(object, 'spec', 'paused') === true) return { text: 'wait-paused', params: {} };
  if (fieldOf(object, 'spec', 'suspend') === true) return { text: 'wait-suspended', params: {} };
  const { staying, ready } = cluster.crewOf(key);
  const status = object['status'] as { readonly conditions?: readonly Condition[] } | undefined;
  // Only Deployments and ReplicaSets have a condition for it.
  const refusal =
    conditionOf(status, 'ReplicaFailure') ??
    (staying < workload.wanted ? eventOf(trace, object, 'FailedCreate', us) : undefined);
  if (refusal !== undefined)
    return { text: 'wait-refused', params: { reason: refusalIn(refusal.message ?? '') } };
  return workload.job !== undefined && ready > 0 ? { text: 'wait-job', params: {} } : undefined;
}

/** Of an object that a run waits for; `subject` is the key of what is held up, which may be one of its Pods. Undefined where the objects do not tell. */
export function stallReasonOf(
  trace: TraceWindow,
  cluster: StoryClusterState,
  key: string,
  us: number,
): (Standstill & { readonly subject: string }) | undefined {
  const object = trace.objectAt(key, us)?.object as KubeObject | undefined;
  if (object === undefined) return undefined;
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (deletionTimestamp !== undefined && finalizers.length > 0)
    return { text: 'wait-finalizer', params: { finalizer: finalizers.join(', ') }, subject: key };
  const pod = cluster.pod(key) ?? cluster.unfinishedOf(key);
  const ofItsPod = pod && ofPod(trace, pod.key, us);
  if (pod !== undefined && ofItsPod !== undefined) return { ...ofItsPod, subject: pod.key };
  const own = ofWorkload(trace, cluster, key, object, us);
  return own && { ...own, subject: key };
}
