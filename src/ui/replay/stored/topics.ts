/** What a write is about, and which component reads that. */
import { lookupTable } from '../../../base/lookup.ts';
import { isWorkload } from '../../../kube/relations/app.ts';
import { type KeyedObject, resourceOfKey } from '../../../kube/relations/object-index.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { IconName } from '../../shapes/icons.ts';
import { isTokenSecret } from '../../story/poses/summaries.ts';
import type { Scene } from './links.ts';

/** The component that acts on a record when the time comes, by where it runs. */
export const READERS = {
  kubelet: ['node', 'kubelet'],
  router: ['node', 'balancer'],
  network: ['node', 'policy'],
  authentication: ['apiserver', 'authentication'],
  authorization: ['apiserver', 'authorization'],
  admission: ['apiserver', 'admission'],
  eviction: ['apiserver', 'eviction'],
  endpoint: ['apiserver', 'file'],
  query: ['apiserver', 'filter'],
  scheduler: ['scheduler', 'scheduler'],
  controllers: ['controllers', 'controllers'],
} as const satisfies Record<string, readonly [string, IconName]>;

export const TOPICS = {
  config: 'kubelet',
  token: 'authentication',
  pull: 'admission',
  role: 'authorization',
  binding: 'authorization',
  account: 'authorization',
  ingress: 'router',
  policy: 'network',
  quota: 'admission',
  limits: 'admission',
  webhook: 'admission',
  budget: 'eviction',
  priority: 'scheduler',
  storage: 'controllers',
  definition: 'endpoint',
  signing: 'controllers',
  custom: 'endpoint',
  label: 'query',
  security: 'admission',
  workload: 'controllers',
} as const satisfies Record<string, keyof typeof READERS>;

export type Topic = keyof typeof TOPICS;

/** These are drawn on the node. */
export type NodeTopic = 'placement' | 'taint' | 'cordon';

export const isNodeTopic = (topic: string | undefined): topic is NodeTopic =>
  /^(?:placement|taint|cordon)$/.test(topic ?? '');

const KINDS = lookupTable<Topic>({
  ConfigMap: 'config',
  Secret: 'config',
  Role: 'role',
  ClusterRole: 'role',
  RoleBinding: 'binding',
  ClusterRoleBinding: 'binding',
  ServiceAccount: 'account',
  Ingress: 'ingress',
  NetworkPolicy: 'policy',
  ResourceQuota: 'quota',
  LimitRange: 'limits',
  MutatingWebhookConfiguration: 'webhook',
  ValidatingWebhookConfiguration: 'webhook',
  PodDisruptionBudget: 'budget',
  PriorityClass: 'priority',
  StorageClass: 'storage',
  PersistentVolume: 'storage',
  CustomResourceDefinition: 'definition',
  CertificateSigningRequest: 'signing',
});

const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io';

export function definitionOf({ key }: KeyedObject, { cluster }: Scene): KeyedObject | undefined {
  const own = `${DEFINITIONS}/${resourceOfKey(key)}`;
  const object = cluster.index.get(own);
  return object && { key: own, object };
}

function topicOfChange(write: Write): Topic | NodeTopic | 'annotation' | undefined {
  const paths = fieldChanges(write.before, write.after).map(({ path }) => path);
  const has = (pattern: RegExp) => paths.some((path) => pattern.test(path));
  if (paths.length === 0 || has(/^metadata\.(?:finalizers|ownerReferences)/)) return undefined;
  const { kind } = write.object;
  if (kind === 'Namespace' && has(/^metadata\.labels\.pod-security\.kubernetes\.io\//)) return 'security';
  if (!has(/^(?!metadata\.annotations)/)) return 'annotation';
  if (!has(/^(?!metadata\.)/)) return kind === 'Node' ? 'placement' : 'label';
  if (has(/^imagePullSecrets/)) return 'pull';
  if (kind !== 'Node') return isWorkload(write.object) ? 'workload' : undefined;
  if (has(/^spec\.unschedulable/)) return 'cordon';
  return has(/^spec\.taints/) ? 'taint' : undefined;
}

export function topicOf(write: Write, scene: Scene): Topic | NodeTopic | 'annotation' | undefined {
  const change = write.before && write.after && topicOfChange(write);
  if (!change && write.after && isTokenSecret(write.after)) return 'token';
  return change ?? KINDS[write.object.kind] ?? (definitionOf(write, scene) && 'custom');
}

/** The write takes away what its topic is about. */
export function isUndone({ before, after }: Write, topic: Topic | undefined): boolean {
  if (!after || !before) return !after;
  const isAboutPart = topic !== undefined && /^(?:label|security|pull)$/.test(topic);
  return isAboutPart && fieldChanges(before, after).every((change) => change.after === undefined);
}
