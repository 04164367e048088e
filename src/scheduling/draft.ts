/** Gives a Pod that is not stored yet the defaults that matter for scheduling. */
import type { KubeObject, ResourceList } from '../kube/json/value.ts';
import { withAffinityLabelKeys } from '../kube/schema/strategy/pod-affinity.ts';
import type { Container, Pod, PodSpec } from '../kube/types/pod.ts';
import { PRIORITY_CLASSES, type SchedulingCluster } from './cluster.ts';

interface LimitRangeItem {
  readonly type: string;
  readonly defaultRequest?: ResourceList;
  readonly min?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

export interface PriorityClass extends KubeObject {
  readonly value: number;
  readonly globalDefault?: boolean;
  readonly preemptionPolicy?: string;
}

interface RuntimeClass {
  readonly overhead?: { readonly podFixed?: ResourceList };
  readonly scheduling?: Pick<PodSpec, 'nodeSelector' | 'tolerations'>;
}

export const limitRangesIn = (
  { objects }: SchedulingCluster,
  namespace = 'default',
): readonly LimitRangeItem[] =>
  objects
    .list<{ spec?: { limits?: LimitRangeItem[] } }>('limitranges', namespace)
    .flatMap(({ object }) => object.spec?.limits ?? []);

export const priorityClassesIn = ({ objects }: SchedulingCluster): readonly PriorityClass[] =>
  objects.list<PriorityClass>(PRIORITY_CLASSES).map(({ object }) => object);

export const containersOf = ({ containers, initContainers = [] }: PodSpec): readonly Container[] => [
  ...containers,
  ...initContainers,
];

export const mapContainers = (spec: PodSpec, change: (container: Container) => Container): PodSpec => ({
  ...spec,
  containers: spec.containers.map(change),
  ...(spec.initContainers && { initContainers: spec.initContainers.map(change) }),
});

function withClasses(cluster: SchedulingCluster, spec: PodSpec): PodSpec {
  const name = spec.priorityClassName;
  const priority = priorityClassesIn(cluster).find((one) =>
    name ? one.metadata.name === name : one.globalDefault,
  );
  const { overhead, scheduling } =
    cluster.objects.get<RuntimeClass>(`runtimeclasses.node.k8s.io/${spec.runtimeClassName ?? ''}`) ?? {};
  return {
    ...(priority && { priority: priority.value, preemptionPolicy: priority.preemptionPolicy }),
    ...(overhead && { overhead: overhead.podFixed }),
    ...spec,
    ...(scheduling && {
      nodeSelector: { ...spec.nodeSelector, ...scheduling.nodeSelector },
      tolerations: [...(spec.tolerations ?? []), ...(scheduling.tolerations ?? [])],
    }),
  };
}

/** A stored Pod is returned as it is. Admission webhooks are not called. */
export function admitted(cluster: SchedulingCluster, pod: Pod): Pod {
  if (pod.metadata.uid !== undefined) return pod;
  const { namespace = 'default' } = pod.metadata;
  const ranges = limitRangesIn(cluster, namespace).filter(({ type }) => type === 'Container');
  const defaults = ranges.reduce<ResourceList>(
    (all, { defaultRequest }) => ({ ...defaultRequest, ...all }),
    {},
  );
  const spec = mapContainers(withClasses(cluster, pod.spec), ({ resources, ...container }) => ({
    ...container,
    ...(pod.spec.hostNetwork && {
      ports: container.ports?.map((port) => ({ ...port, hostPort: port.containerPort })),
    }),
    resources: { ...resources, requests: { ...defaults, ...resources?.limits, ...resources?.requests } },
  }));
  return withAffinityLabelKeys({ ...pod, metadata: { ...pod.metadata, namespace, uid: 'draft' }, spec });
}
