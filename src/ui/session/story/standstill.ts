/** Why a Pod gets no further though nothing has failed: read from its object and its Events, as `kubectl describe` shows them. */
import { isConditionTrue } from '../../../kube/pod-status.ts';
import type { Event } from '../../../kube/types/event.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { containersOf } from '../pod-containers.ts';
import type { TraceWindow } from '../trace-window.ts';

/** The name of a text, and what it names besides the Pod and its node. */
export interface Standstill {
  readonly text: string;
  readonly params: Readonly<Record<string, string>>;
}

function beforeNode({ spec }: Pod): Standstill | undefined {
  const { schedulingGates = [], schedulerName = 'default-scheduler' } = spec;
  if (schedulingGates.length > 0)
    return { text: 'wait-gate', params: { gate: schedulingGates.map(({ name }) => name).join(', ') } };
  return schedulerName === 'default-scheduler'
    ? undefined
    : { text: 'wait-other-scheduler', params: { scheduler: schedulerName } };
}

/** The kubelet says what it cannot mount in an Event alone. */
function ofVolumes(trace: TraceWindow, { metadata }: Pod, us: number): Standstill | undefined {
  const failure = trace
    .objectsAt(us, `events/${metadata.namespace ?? ''}/${metadata.name ?? ''}.`)
    .map(({ object }) => object as Event)
    .findLast(
      ({ reason, involvedObject }) => reason === 'FailedMount' && involvedObject.uid === metadata.uid,
    );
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

/** Undefined where the Pod does not tell. */
export function standstillOf(trace: TraceWindow, key: string, us: number): Standstill | undefined {
  const pod = trace.objectAt(key, us)?.object as Pod | undefined;
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return undefined;
  if (!pod.spec.nodeName) return beforeNode(pod);
  if (trace.objectAt(`nodes/${pod.spec.nodeName}`, us)?.object === undefined)
    return { text: 'wait-no-node', params: {} };
  return isConditionTrue(pod.status, 'PodReadyToStartContainers')
    ? ofContainers(pod)
    : ofVolumes(trace, pod, us);
}
