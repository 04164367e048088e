/** Models pkg/registry/core/pod/strategy.go. */
import { withFields } from '../../../base/collections/copy.ts';
import { put } from '../defaults/fill.ts';
import { qosClassOf } from '../../pods/pod-requests.ts';
import { isPodTerminal } from '../../pods/pod-status.ts';
import type { Pod, PodStatus } from '../../types/pod.ts';
import type { KubeObject } from '../../json/value.ts';
import type { Strategy } from './kind-strategy.ts';
import { withAffinityLabelKeys } from './pod-affinity.ts';

/** The deprecated name of serviceAccountName, which the API keeps filling in. */
function withServiceAccountAlias(pod: Pod): Pod {
  const name = pod.spec.serviceAccountName;
  return name && pod.spec.serviceAccount !== name
    ? put(pod, 'spec', put(pod.spec, 'serviceAccount', name))
    : pod;
}

/** A negative grace period is taken for the shortest. Models Convert_v1_Pod_To_core_Pod. */
function withGracePeriod(pod: Pod): Pod {
  return (pod.spec.terminationGracePeriodSeconds ?? 0) < 0
    ? put(pod, 'spec', put(pod.spec, 'terminationGracePeriodSeconds', 1))
    : pod;
}

function prepareForCreate(object: KubeObject): KubeObject {
  const pod = withAffinityLabelKeys(withGracePeriod(withServiceAccountAlias(object as Pod)));
  const status: PodStatus = { phase: 'Pending', qosClass: qosClassOf(pod) };
  if ((pod.spec.schedulingGates?.length ?? 0) === 0) return { ...pod, status };
  const gated = {
    type: 'PodScheduled',
    status: 'False',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
    lastProbeTime: null,
    lastTransitionTime: null,
  };
  return { ...pod, status: { ...status, conditions: [gated] } };
}

/** The kubelet may not touch owners, deletion or the class of quality; podIP follows the first of podIPs. */
function prepareStatus(next: KubeObject, old: KubeObject): KubeObject {
  const pod = next as Pod;
  const before = old as Pod;
  const { deletionTimestamp, deletionGracePeriodSeconds, ownerReferences } = before.metadata;
  let metadata = put(pod.metadata, 'deletionTimestamp', deletionTimestamp);
  metadata = put(metadata, 'deletionGracePeriodSeconds', deletionGracePeriodSeconds);
  metadata = put(metadata, 'ownerReferences', ownerReferences);
  let status = pod.status ?? {};
  if (before.status?.qosClass) status = put(status, 'qosClass', before.status.qosClass);
  const ips = status.podIPs ?? [];
  if (ips.length > 0 && ips[0]?.ip !== status.podIP) status = put(status, 'podIP', ips[0]?.ip);
  else if (ips.length === 0 && status.podIP) status = put(status, 'podIPs', [{ ip: status.podIP }]);
  return put(put(pod, 'metadata', metadata), 'status', status);
}

/** The period asked for, else the Pod's own; none for a Pod that no kubelet holds or that is done. Models CheckGracefulDelete. */
function gracePeriodSeconds(object: KubeObject, wanted: number | undefined): number {
  const pod = object as Pod;
  if (!pod.spec.nodeName || isPodTerminal(pod)) return 0;
  const period = wanted ?? pod.spec.terminationGracePeriodSeconds ?? 0;
  return period < 0 ? 1 : period;
}

export const podStrategy: Strategy = {
  prepareForCreate,
  prepareForUpdate: (next) => withServiceAccountAlias(next as Pod),
  prepareStatus,
  gracePeriodSeconds,
};

type StringMap = Readonly<Record<string, string>>;

/** A Pod bound to a node, as the binding subresource writes it: with the binding's annotations and labels. Models assignPod. */
export function bindPod(
  pod: Pod,
  nodeName: string,
  now: string,
  annotations?: StringMap,
  labels?: StringMap,
): Pod {
  const others = (pod.status?.conditions ?? []).filter((c) => c.type !== 'PodScheduled');
  const scheduled = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now };
  let { metadata } = pod;
  if (annotations !== undefined)
    metadata = { ...metadata, annotations: { ...metadata.annotations, ...annotations } };
  if (labels !== undefined) metadata = { ...metadata, labels: { ...metadata.labels, ...labels } };
  // A node that was only hoped for says nothing any more once there is one.
  const { nominatedNodeName: _hoped, ...status } = pod.status ?? {};
  return {
    ...pod,
    metadata,
    spec: withFields(pod.spec, { nodeName }),
    status: withFields(status, { conditions: [...others, scheduled] }),
  };
}
