/** The operator's loop: a Prometheus is looked at again whenever it, or anything that it may take, has changed. Models pkg/prometheus/server/operator.go. */
import type {
  Prometheus,
  PodMonitor,
  PrometheusRule,
  ServiceMonitor,
} from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { MONITORING_GROUP } from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { jsonEqual, keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type InformerConfig, storeOf } from '../../../client-go/informer.ts';
import { listReason, objectEntry } from '../../../client-go/reasons.ts';
import { type Desired, desiredFor, INPUT_HASH, MANAGED_BY } from './desired.ts';

const OWN = Object.entries(MANAGED_BY)
  .map(([name, value]) => `${name}=${value}`)
  .join(',');
const custom = (name: string): InformerConfig => ({ name, path: `/apis/${MONITORING_GROUP}/v1/${name}` });

const PROMETHEUSES = 'prometheuses';

/** Custom resources and namespaces whole; of all else only what the operator has made. */
export const INFORMERS: readonly InformerConfig[] = [
  ...[PROMETHEUSES, 'servicemonitors', 'podmonitors', 'prometheusrules'].map(custom),
  { name: 'namespaces', path: '/api/v1/namespaces' },
  { name: 'secrets', path: '/api/v1/secrets', labelSelector: OWN },
  { name: 'configmaps', path: '/api/v1/configmaps', labelSelector: OWN },
  { name: 'services', path: '/api/v1/services', labelSelector: OWN },
  { name: 'statefulsets', path: '/apis/apps/v1/statefulsets', labelSelector: OWN },
];

type Kind = 'secrets' | 'configmaps' | 'services' | 'statefulsets';

const pathOf = (kind: Kind, namespace: string): string =>
  `${kind === 'statefulsets' ? '/apis/apps/v1' : '/api/v1'}/namespaces/${namespace}/${kind}`;

const replicasOf = (set: KubeObject) => (set['spec'] as { readonly replicas?: number }).replicas;

/** Whether what is there does what is wanted: the API server adds defaults, so only the operator's own word counts. */
function isAsWanted(kind: Kind, there: KubeObject, wanted: KubeObject): boolean {
  if (kind === 'services') return true;
  return kind === 'statefulsets'
    ? there.metadata.annotations?.[INPUT_HASH] === wanted.metadata.annotations?.[INPUT_HASH] &&
        replicasOf(there) === replicasOf(wanted)
    : jsonEqual(there['data'] ?? {}, wanted['data'] ?? {});
}

/** The request that brings one object to what it should be; none when it is. */
function bring(kind: Kind, wanted: KubeObject, view: View<unknown>): readonly Action[] {
  const { namespace = '', name = '' } = wanted.metadata;
  const there = cacheOf<KubeObject>(view, kind).get(`${namespace}/${name}`);
  const subject = `${kind === 'statefulsets' ? 'statefulsets.apps' : kind}/${namespace}/${name}`;
  const path = pathOf(kind, namespace);
  // Several Prometheuses of a namespace share a Service: who comes second finds it there.
  if (there === undefined)
    return [
      { method: 'POST', path, body: wanted, subject, ignore: kind === 'services' ? ['AlreadyExists'] : [] },
    ];
  if (isAsWanted(kind, there, wanted)) return [];
  const annotations = { ...there.metadata.annotations, ...wanted.metadata.annotations };
  const metadata = { ...there.metadata, ...(Object.keys(annotations).length > 0 ? { annotations } : {}) };
  return [{ method: 'PUT', path: `${path}/${name}`, body: { ...there, ...wanted, metadata }, subject }];
}

interface SetStatus {
  readonly availableReplicas?: number;
  readonly updatedReplicas?: number;
}

const reportedGenerationOf = ({ status }: Prometheus): number | undefined =>
  (status?.['conditions'] as readonly { readonly observedGeneration?: number }[] | undefined)?.[0]
    ?.observedGeneration;

function statusAction(prometheus: Prometheus, view: View<unknown>): readonly Action[] {
  const { namespace = '', name = '' } = prometheus.metadata;
  const set = cacheOf<KubeObject & { readonly status?: SetStatus }>(view, 'statefulsets').get(
    `${namespace}/prometheus-${name}`,
  );
  const replicas = prometheus.spec?.replicas ?? 1;
  const { availableReplicas = 0, updatedReplicas = 0 } = set?.status ?? {};
  const status = availableReplicas >= replicas ? 'True' : availableReplicas > 0 ? 'Degraded' : 'False';
  const before = prometheus.status ?? {};
  const figures = {
    replicas,
    availableReplicas,
    updatedReplicas,
    unavailableReplicas: Math.max(0, replicas - availableReplicas),
    paused: false,
  };
  const observedGeneration = prometheus.metadata.generation ?? 1;
  const isSame = Object.entries(figures).every(([field, value]) => before[field] === value);
  if (isSame && reportedGenerationOf(prometheus) === observedGeneration) return [];
  const lastTransitionTime = timeText(view.nowUs, view.epochSeconds);
  const condition = (type: string, word: string) => ({
    type,
    status: word,
    observedGeneration,
    lastTransitionTime,
  });
  return [
    {
      method: 'PATCH',
      path: `/apis/${MONITORING_GROUP}/v1/namespaces/${namespace}/${PROMETHEUSES}/${name}/status`,
      contentType: 'application/merge-patch+json',
      body: {
        status: { ...figures, conditions: [condition('Available', status), condition('Reconciled', 'True')] },
      },
      subject: `${PROMETHEUSES}.${MONITORING_GROUP}/${namespace}/${name}`,
    },
  ];
}

const sawOf = ({ taken }: Desired): string =>
  `${taken.serviceMonitors} ServiceMonitors, ${taken.podMonitors} PodMonitors, ${taken.rules} PrometheusRules`;

/** Compares the objects that a Prometheus needs with those that exist. */
function generatedReason(key: string, desired: Desired, view: View<unknown>): Reason {
  const wanted = [
    ['statefulsets', desired.statefulSet],
    ['secrets', desired.secret],
    ['configmaps', desired.rules],
    ['services', desired.service],
  ] as const;
  const found = wanted.flatMap(([kind, object]) => {
    const there = cacheOf<KubeObject>(view, kind).get(keyOf(object));
    return there ? [objectEntry(object, isAsWanted(kind, there, object) ? 'match' : 'miss')] : [];
  });
  return listReason(
    'generated',
    `${PROMETHEUSES}.${MONITORING_GROUP}/${key}`,
    wanted.map(([, object]) => objectEntry(object)),
    found.toSorted((a, b) => Number(b.mark === 'miss') - Number(a.mark === 'miss')),
  );
}

function reconcile(key: string, view: View<null>): Plan {
  const prometheus = cacheOf<Prometheus>(view, PROMETHEUSES).get(key);
  // What belonged to one that is gone goes with it: its owner references say so.
  if (prometheus === undefined || prometheus.metadata.deletionTimestamp !== undefined) return NOTHING_TO_DO;
  const namespaces = cacheOf<KubeObject>(view, 'namespaces');
  const desired = desiredFor(prometheus, {
    serviceMonitors: cacheOf<ServiceMonitor>(view, 'servicemonitors').values(),
    podMonitors: cacheOf<PodMonitor>(view, 'podmonitors').values(),
    rules: cacheOf<PrometheusRule>(view, 'prometheusrules').values(),
    labelsOfNamespace: (name) => namespaces.get(name)?.metadata.labels,
  });
  // Its Pods read the configuration as soon as they begin: that comes first.
  const files = [...bring('secrets', desired.secret, view), ...bring('configmaps', desired.rules, view)];
  const servers = [
    ...bring('services', desired.service, view),
    ...bring('statefulsets', desired.statefulSet, view),
    ...statusAction(prometheus, view),
  ];
  const batches = [files, servers].filter(({ length }) => length > 0).map((actions) => ({ actions }));
  return { batches, saw: [`${key}: ${sawOf(desired)}`], reason: generatedReason(key, desired, view) };
}

export const operatorController: Controller<null> = {
  name: 'prometheus-controller',
  workers: 1,
  informers: [PROMETHEUSES],
  hearsAll: true,
  initial: null,
  observe: (memory, change, caches) => {
    if (change.type !== 'synced' && change.informer === PROMETHEUSES) return { memory, keys: [change.key] };
    return { memory, keys: [...storeOf(caches, PROMETHEUSES).keys()] };
  },
  reconcile,
};
