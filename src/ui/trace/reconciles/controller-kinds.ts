/** The controllers that a form can draw. */

interface ControllerKind {
  readonly title: string;
  /** The resource that its queue keys name. */
  readonly resource: string;
  /** The name of the form that draws such an object. */
  readonly form: string;
}

const kind = (title: string, resource: string, form: string): ControllerKind => ({ title, resource, form });

export const CONTROLLER_KINDS: ReadonlyMap<string, ControllerKind> = new Map(
  Object.entries({
    deployment: kind('Deployment', 'deployments.apps', 'owners'),
    replicaset: kind('ReplicaSet', 'replicasets.apps', 'selector'),
    statefulset: kind('StatefulSet', 'statefulsets.apps', 'ordinals'),
    daemonset: kind('DaemonSet', 'daemonsets.apps', 'placement'),
    job: kind('Job', 'jobs.batch', 'jobs'),
    cronjob: kind('CronJob', 'cronjobs.batch', 'jobs'),
    endpointslice: kind('EndpointSlice', 'services', 'endpoints'),
    horizontalpodautoscaler: kind('HPA', 'horizontalpodautoscalers.autoscaling', 'autoscaler'),
    'persistentvolume-binder': kind('PersistentVolume binder', 'persistentvolumeclaims', 'storage'),
  }),
);

/** The key of the object that a reconcile is about. It is the queue key if that has no namespace, or for another controller. */
export function objectKeyOf({
  controller,
  key,
}: {
  readonly controller: string;
  readonly key: string;
}): string {
  const known = CONTROLLER_KINDS.get(controller);
  return known && key.includes('/') ? `${known.resource}/${key}` : key;
}

export const formOfReconciled = (key: string): string | undefined =>
  [...CONTROLLER_KINDS.values()].find(({ resource }) => key.startsWith(`${resource}/`))?.form;
