import type { Translate } from '../../kit/i18n.ts';
import type { Activity } from './activity.ts';

const CONTROLLER_NAMES = new Map(
  Object.entries({
    deployment: 'Deployment',
    replicaset: 'ReplicaSet',
    statefulset: 'StatefulSet',
    daemonset: 'DaemonSet',
    job: 'Job',
    cronjob: 'CronJob',
    replicationcontroller: 'ReplicationController',
    endpointslice: 'EndpointSlice',
    endpointslicemirroring: 'EndpointSlice mirroring',
    horizontalpodautoscaler: 'HPA',
    'persistentvolume-binder': 'PersistentVolume',
    namespace: 'Namespace',
    resourcequota: 'ResourceQuota',
    service: 'Service',
    serviceaccount: 'ServiceAccount',
  }),
);

export const controllerName = (controller: string): string => CONTROLLER_NAMES.get(controller) ?? controller;

/** The component that sent a request, as the roster describes it. */
interface Actor {
  readonly kind: string;
  readonly title: string;
  readonly machine: string;
}

function actorName({ controller }: Activity, { kind, title, machine }: Actor, t: Translate): string {
  if (controller === 'garbage-collector') return t('objects.actor.garbage-collector');
  if (controller === 'local-path-provisioner') return controller;
  if (controller !== undefined) return t('objects.actor.controller', { name: controllerName(controller) });
  if (kind === 'kube-scheduler') return t('objects.actor.scheduler');
  return kind === 'kubelet' ? t('objects.actor.kubelet', { node: machine }) : title;
}

/** One sentence in two parts: what was done, and the detail that follows it. */
export function sentenceOf(activity: Activity, actor: Actor, t: Translate): readonly [string, string] {
  const { operation, code, kind, name, detail } = activity;
  const object =
    name === undefined
      ? t(operation === 'create' ? 'objects.write.new' : 'objects.write.some', { kind })
      : `${kind} ${name}`;
  const params = { actor: actorName(activity, actor, t), object };
  const request = { ...params, request: t(`objects.write.${operation}.request`, params) };
  if (code !== undefined && code >= 400)
    return [
      t('objects.write.failed', request),
      t(code === 409 ? 'objects.detail.conflict' : 'objects.detail.refused', { code }),
    ];
  const what =
    code === undefined ? t('objects.write.pending', request) : t(`objects.write.${operation}.done`, params);
  return [
    what,
    detail === undefined ? t('objects.detail.none') : t(`objects.detail.${detail.code}`, detail.params),
  ];
}
