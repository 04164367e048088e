/** The controllers whose desired and actual state the view can draw. */
import {
  compareAutoscaler,
  compareBinding,
  compareNode,
  compareOwners,
  compareService,
} from './compare-cluster.ts';
import {
  compareCronJob,
  compareDaemonSet,
  compareDeployment,
  compareJob,
  compareReplicaSet,
} from './compare-workloads.ts';
import type { Compare } from './comparison.ts';

export interface ControllerKind {
  readonly title: string;
  /** The resources that it reads, starting with the one that its queue keys name. */
  readonly resources: readonly string[];
  readonly compare: Compare<never>;
  /** The object's key, for queue keys that are not `namespace/name` of the first resource. */
  readonly objectKey?: (key: string) => string;
}

const kind = (title: string, compare: Compare<never>, ...resources: readonly string[]): ControllerKind => ({
  title,
  compare,
  resources,
});

export const CONTROLLER_KINDS: ReadonlyMap<string, ControllerKind> = new Map(
  Object.entries({
    deployment: kind('Deployment', compareDeployment, 'deployments.apps', 'replicasets.apps'),
    replicaset: kind('ReplicaSet', compareReplicaSet, 'replicasets.apps', 'pods'),
    statefulset: kind('StatefulSet', compareReplicaSet, 'statefulsets.apps', 'pods'),
    daemonset: kind('DaemonSet', compareDaemonSet, 'daemonsets.apps', 'pods', 'nodes'),
    job: kind('Job', compareJob, 'jobs.batch', 'pods'),
    cronjob: kind('CronJob', compareCronJob, 'cronjobs.batch', 'jobs.batch'),
    endpointslice: kind(
      'EndpointSlice',
      compareService,
      'services',
      'pods',
      'endpointslices.discovery.k8s.io',
    ),
    horizontalpodautoscaler: kind('HPA', compareAutoscaler, 'horizontalpodautoscalers.autoscaling', 'pods'),
    'node-lifecycle': {
      ...kind('Node lifecycle', compareNode, 'nodes', 'leases.coordination.k8s.io'),
      objectKey: (key: string) => key.replace(/^pod /, 'pods/').replace(/^\w+ /, 'nodes/'),
    },
    'persistentvolume-binder': {
      ...kind('PersistentVolume binder', compareBinding, 'persistentvolumeclaims', 'persistentvolumes'),
      objectKey: (key: string) =>
        `${key.includes('/') ? 'persistentvolumeclaims' : 'persistentvolumes'}/${key}`,
    },
    'garbage-collector': {
      ...kind('Garbage collector', compareOwners, 'deployments.apps', 'replicasets.apps', 'pods'),
      objectKey: (key: string) => key,
    },
  }),
);

export const controllerTitle = (name: string): string => CONTROLLER_KINDS.get(name)?.title ?? name;

/** The key of the object that a reconcile is about; the queue key itself if the controller is not in the table. */
export function objectKeyOf({
  controller,
  key,
}: {
  readonly controller: string;
  readonly key: string;
}): string {
  const known = CONTROLLER_KINDS.get(controller);
  return known === undefined ? key : (known.objectKey?.(key) ?? `${known.resources[0]}/${key}`);
}
