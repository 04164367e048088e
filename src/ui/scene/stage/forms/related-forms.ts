/** The forms that the user can open from an object. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { FormName } from '../../../../protocol/step-view.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { claimNameOf } from '../../cluster/model/volumes.ts';
import { Snapshot } from '../story/snapshot.ts';
import { cpuTargetOf } from './autoscaler.ts';
import type { HorizontalPodAutoscaler } from '../../../../kube/types/autoscaling.ts';

export interface RelatedForm {
  readonly name: FormName;
  readonly key: string;
}

function formsOfPod(cluster: Snapshot, key: string, { metadata, spec }: Pod): readonly RelatedForm[] {
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  const claim = spec.volumes?.map(claimNameOf).find(Boolean);
  const hasPolicy = cluster.index
    .list('networkpolicies.networking.k8s.io')
    .some(({ object }) => object.metadata.namespace === metadata.namespace);
  const keys: Partial<Record<FormName, string | false | undefined>> = {
    pod: spec.nodeName !== undefined && key,
    probes: spec.containers.some((one) => one.readinessProbe ?? one.livenessProbe) && key,
    selector: owner && `replicasets.apps/${metadata.namespace}/${owner.name}`,
    storage: claim && `persistentvolumeclaims/${metadata.namespace}/${claim}`,
    policy: hasPolicy && key,
  };
  return Object.entries(keys).flatMap(([name, own]) => (own ? { name: name as FormName, key: own } : []));
}

function formsOfWorkload(
  cluster: Snapshot,
  key: string,
  { kind, metadata }: KubeObject,
): readonly RelatedForm[] {
  const autoscaler = cluster.index
    .list<HorizontalPodAutoscaler>('horizontalpodautoscalers.autoscaling')
    .find(
      ({ object }) =>
        object.metadata.namespace === metadata.namespace &&
        object.spec.scaleTargetRef.kind === kind &&
        object.spec.scaleTargetRef.name === metadata.name &&
        cpuTargetOf(object) !== undefined,
    );
  return [
    ...(kind === 'Deployment' ? [{ name: 'rollout', key } as const] : []),
    ...(autoscaler ? [{ name: 'autoscaler', key: autoscaler.key } as const] : []),
  ];
}

/** `workloadKey` is the topmost owner of the object, or the object itself. */
export function relatedForms(
  trace: TraceWindow,
  us: number,
  key: string,
  workloadKey: string,
): readonly RelatedForm[] {
  if (key.startsWith('nodes/'))
    return [
      { name: 'memory', key },
      { name: 'runtimes', key },
    ];
  const cluster = new Snapshot(trace, us, [], new Set());
  const [object, workload] = [cluster.get(key), cluster.get(workloadKey)];
  return [
    ...(object?.kind === 'Pod' ? formsOfPod(cluster, key, object as Pod) : []),
    ...(workload ? formsOfWorkload(cluster, workloadKey, workload) : []),
  ];
}
