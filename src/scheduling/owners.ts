/** The workloads above a Pod. */
import { groupBy } from '../base/collections/group-by.ts';
import { memoizeByIdentity } from '../base/collections/memo.ts';
import { controllerOf } from '../kube/api/owner-references.ts';
import { type KubeObject, parseApiVersion } from '../kube/json/value.ts';
import { isPodTerminal } from '../kube/pods/pod-status.ts';
import { sameTemplate } from '../kube/pods/rolling-update.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Pod, PodTemplateSpec } from '../kube/types/pod.ts';
import type { Deployment } from '../kube/types/workload.ts';

export function ownerOf(objects: ObjectIndex, object: KubeObject): KubeObject | undefined {
  const reference = controllerOf(object);
  if (reference === undefined) return undefined;
  const { group } = parseApiVersion(reference.apiVersion);
  if (!['', 'apps', 'batch'].includes(group)) return undefined;
  return objects.get(
    `${reference.kind.toLowerCase()}s${group && `.${group}`}/${object.metadata.namespace}/${reference.name}`,
  );
}

export const templateOf = (workload: KubeObject | undefined): PodTemplateSpec | undefined =>
  (workload?.['spec'] as { readonly template?: PodTemplateSpec } | undefined)?.template;

/** The Pod's Deployment, or else its controller, or else the Pod itself. */
export function workloadOf(objects: ObjectIndex, pod: Pod): KubeObject {
  const owner = ownerOf(objects, pod);
  if (owner === undefined || templateOf(owner) === undefined) return pod;
  const above = ownerOf(objects, owner);
  return above !== undefined && isDeployment(above) ? above : owner;
}

export const isDeployment = (workload: KubeObject): workload is Deployment => workload.kind === 'Deployment';

const podsByWorkload = memoizeByIdentity((objects: ObjectIndex) => {
  const pods = objects
    .list<Pod>('pods')
    .map(({ object }) => object)
    .filter((pod) => !isPodTerminal(pod));
  return groupBy(pods, (pod) => workloadOf(objects, pod));
});

/** The unfinished Pods of the Pod's workload, of all revisions. */
export const replicasAround = (objects: ObjectIndex, pod: Pod): readonly Pod[] =>
  podsByWorkload(objects).get(workloadOf(objects, pod)) ?? [pod];

export const hasSameController = (a: Pod, b: Pod): boolean => controllerOf(a)?.uid === controllerOf(b)?.uid;

/** The Pod's Deployment, if that is not paused and the Pod has its current template. */
export function activeDeploymentOf(objects: ObjectIndex, pod: Pod): Deployment | undefined {
  const workload = workloadOf(objects, pod);
  if (!isDeployment(workload) || workload.spec.paused) return undefined;
  return sameTemplate(workload.spec.template, templateOf(ownerOf(objects, pod))) ? workload : undefined;
}
