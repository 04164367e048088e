/** Where labels, annotations and names of other objects stand. Models kustomize api/internal/konfig/builtinpluginconsts. */
import { lookupTable } from '../../../../base/lookup.ts';
import { changedAt, groupOf, kindOfResource, type Resource } from './resource.ts';

/** Places of the template, by kind: its metadata and spec lie below. */
const TEMPLATES: Readonly<Record<string, string>> = lookupTable({
  Deployment: 'spec/template',
  ReplicaSet: 'spec/template',
  DaemonSet: 'spec/template',
  StatefulSet: 'spec/template',
  Job: 'spec/template',
  ReplicationController: 'spec/template',
  CronJob: 'spec/jobTemplate/spec/template',
  PodTemplate: 'template',
});

/** Selectors that are made where they are missing. */
const SELECTORS: Readonly<Record<string, string>> = lookupTable({
  Service: 'spec/selector',
  ReplicationController: 'spec/selector',
  Deployment: 'spec/selector/matchLabels',
  ReplicaSet: 'spec/selector/matchLabels',
  DaemonSet: 'spec/selector/matchLabels',
  StatefulSet: 'spec/selector/matchLabels',
});

const TERMS = ['podAffinity', 'podAntiAffinity'].flatMap((affinity) => [
  `spec/template/spec/affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels`,
  `spec/template/spec/affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels`,
]);
const OF_POD = [...TERMS, 'spec/template/spec/topologySpreadConstraints/labelSelector/matchLabels'];

/** Selectors that are only added to. */
const OTHER_SELECTORS: Readonly<Record<string, readonly string[]>> = lookupTable({
  Deployment: OF_POD,
  StatefulSet: OF_POD,
  Job: ['spec/selector/matchLabels'],
  CronJob: ['spec/jobTemplate/spec/selector/matchLabels'],
  PodDisruptionBudget: ['spec/selector/matchLabels'],
  NetworkPolicy: [
    'spec/podSelector/matchLabels',
    'spec/ingress/from/podSelector/matchLabels',
    'spec/egress/to/podSelector/matchLabels',
  ],
});

type Pairs = Readonly<Record<string, string>>;

const add = (pairs: Pairs) => (value: unknown) => ({ ...(value as object | undefined), ...pairs });

function addedAt(resource: Resource, path: string, pairs: Pairs, creates: boolean): Resource {
  const object = changedAt(resource.object, path.split('/'), creates, add(pairs)) as Resource['object'];
  return object === resource.object ? resource : { ...resource, object };
}

function templatePaths(resource: Resource, what: 'labels' | 'annotations'): readonly string[] {
  const kind = kindOfResource(resource);
  const template = TEMPLATES[kind];
  if (template === undefined || kind === 'PodTemplate') return [];
  return [
    `${template}/metadata/${what}`,
    ...(kind === 'CronJob' ? [`spec/jobTemplate/metadata/${what}`] : []),
  ];
}

/** Labels for the object, and where it is asked for, for its template and selectors. */
export function withLabels(
  resource: Resource,
  pairs: Pairs,
  reach: { readonly templates: boolean; readonly selectors: boolean },
): Resource {
  const kind = kindOfResource(resource);
  let out = addedAt(resource, 'metadata/labels', pairs, true);
  if (reach.templates || reach.selectors) {
    for (const path of templatePaths(resource, 'labels')) out = addedAt(out, path, pairs, true);
    if (
      kind === 'StatefulSet' &&
      Array.isArray((out.object['spec'] as Resource['object'])?.['volumeClaimTemplates'])
    )
      out = addedAt(out, 'spec/volumeClaimTemplates/metadata/labels', pairs, true);
  }
  if (!reach.selectors) return out;
  const selector = SELECTORS[kind];
  if (selector !== undefined) out = addedAt(out, selector, pairs, true);
  for (const path of OTHER_SELECTORS[kind] ?? []) out = addedAt(out, path, pairs, false);
  return out;
}

export function withAnnotations(resource: Resource, pairs: Pairs): Resource {
  return ['metadata/annotations', ...templatePaths(resource, 'annotations')].reduce(
    (out, path) => addedAt(out, path, pairs, true),
    resource,
  );
}

const CONTAINERS = ['containers', 'initContainers'];
/** Names of other objects in the spec of a Pod. */
const IN_POD: Readonly<Record<string, readonly string[]>> = {
  ConfigMap: [
    'volumes/configMap/name',
    'volumes/projected/sources/configMap/name',
    ...CONTAINERS.flatMap((key) => [
      `${key}/env/valueFrom/configMapKeyRef/name`,
      `${key}/envFrom/configMapRef/name`,
    ]),
  ],
  Secret: [
    'volumes/secret/secretName',
    'volumes/projected/sources/secret/name',
    'imagePullSecrets/name',
    ...CONTAINERS.flatMap((key) => [
      `${key}/env/valueFrom/secretKeyRef/name`,
      `${key}/envFrom/secretRef/name`,
    ]),
  ],
  ServiceAccount: ['serviceAccountName'],
  PersistentVolumeClaim: ['volumes/persistentVolumeClaim/claimName'],
  PriorityClass: ['priorityClassName'],
};

/** Names elsewhere: kind that is named, kind that names, path. */
const ELSEWHERE: readonly (readonly [named: string, naming: string, path: string])[] = [
  ...['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'].map(
    (kind) => [kind, 'HorizontalPodAutoscaler', 'spec/scaleTargetRef/name'] as const,
  ),
  ['ConfigMap', 'Role', 'rules/resourceNames'],
  ['ConfigMap', 'ClusterRole', 'rules/resourceNames'],
  ['Secret', 'Role', 'rules/resourceNames'],
  ['Secret', 'ClusterRole', 'rules/resourceNames'],
  ['Secret', 'Ingress', 'spec/tls/secretName'],
  ['Secret', 'ServiceAccount', 'imagePullSecrets/name'],
  ['Service', 'StatefulSet', 'spec/serviceName'],
  ['Service', 'Ingress', 'spec/rules/http/paths/backend/service/name'],
  ['Service', 'Ingress', 'spec/defaultBackend/service/name'],
  ['Service', 'APIService', 'spec/service/name'],
  ['Role', 'RoleBinding', 'roleRef/name'],
  ['ClusterRole', 'RoleBinding', 'roleRef/name'],
  ['ClusterRole', 'ClusterRoleBinding', 'roleRef/name'],
  ['PersistentVolume', 'PersistentVolumeClaim', 'spec/volumeName'],
  ['StorageClass', 'PersistentVolume', 'spec/storageClassName'],
  ['StorageClass', 'PersistentVolumeClaim', 'spec/storageClassName'],
  ['StorageClass', 'StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'],
  ['IngressClass', 'Ingress', 'spec/ingressClassName'],
];

/** Where an object names others: the kind that is named, and the path. */
export function referencesIn(
  resource: Resource,
): readonly (readonly [named: string, path: readonly string[]])[] {
  const kind = kindOfResource(resource);
  const template = TEMPLATES[kind];
  const pod = kind === 'Pod' ? 'spec' : template === undefined ? undefined : `${template}/spec`;
  const inPod =
    pod === undefined
      ? []
      : Object.entries(IN_POD).flatMap(([named, paths]) =>
          paths.map((path) => [named, `${pod}/${path}`] as const),
        );
  const group = groupOf(resource);
  const elsewhere = ELSEWHERE.filter(([, naming]) => naming === kind && group !== 'serving.knative.dev');
  return [...inPod, ...elsewhere.map(([named, , path]) => [named, path] as const)].map(
    ([named, path]) => [named, path.split('/')] as const,
  );
}
