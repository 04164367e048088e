import { kindKeyOf, type KubeObject } from '../../json/value.ts';
import { definitionDefaults } from '../custom-resources/definition-strategy.ts';
import type { Pod } from '../../types/pod.ts';
import * as administration from './administration.ts';
import * as core from './core.ts';
import * as flowcontrol from './flowcontrol.ts';
import { podDefaults } from './pod.ts';
import * as service from './service.ts';
import * as storage from './storage.ts';
import * as workloads from './workloads.ts';

type Defaulter = (object: KubeObject) => KubeObject;

const DEFAULTERS: ReadonlyMap<string, Defaulter> = new Map<string, Defaulter>([
  ['v1/Pod', (object) => podDefaults(object as Pod)],
  ['v1/Namespace', core.namespaceDefaults],
  ['v1/Node', core.nodeDefaults],
  ['v1/Secret', core.secretDefaults],
  ['v1/LimitRange', core.limitRangeDefaults],
  ['v1/ResourceQuota', core.resourceQuotaDefaults],
  ['v1/Event', core.eventDefaults],
  ['v1/Service', service.serviceDefaults],
  ['v1/Endpoints', service.endpointsDefaults],
  ['v1/ReplicationController', workloads.replicationControllerDefaults],
  ['v1/PersistentVolume', storage.volumeObjectDefaults],
  ['v1/PersistentVolumeClaim', storage.claimDefaults],
  ['apps/v1/Deployment', workloads.deploymentDefaults],
  ['apps/v1/ReplicaSet', workloads.replicaSetDefaults],
  ['apps/v1/DaemonSet', workloads.daemonSetDefaults],
  ['apps/v1/StatefulSet', workloads.statefulSetDefaults],
  ['batch/v1/Job', workloads.jobDefaults],
  ['batch/v1/CronJob', workloads.cronJobDefaults],
  ['autoscaling/v2/HorizontalPodAutoscaler', workloads.autoscalerDefaults],
  ['discovery.k8s.io/v1/EndpointSlice', service.endpointSliceDefaults],
  ['flowcontrol.apiserver.k8s.io/v1/FlowSchema', flowcontrol.flowSchemaDefaults],
  ['flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration', flowcontrol.priorityLevelDefaults],
  ['networking.k8s.io/v1/Ingress', service.ingressDefaults],
  ['networking.k8s.io/v1/IngressClass', service.ingressClassDefaults],
  ['networking.k8s.io/v1/NetworkPolicy', service.networkPolicyDefaults],
  ['scheduling.k8s.io/v1/PriorityClass', core.priorityClassDefaults],
  ['storage.k8s.io/v1/StorageClass', storage.storageClassDefaults],
  ['storage.k8s.io/v1/CSIDriver', storage.csiDriverDefaults],
  ['storage.k8s.io/v1/CSINode', storage.csiNodeDefaults],
  ['storage.k8s.io/v1/CSIStorageCapacity', storage.storageCapacityDefaults],
  ['node.k8s.io/v1/RuntimeClass', administration.runtimeClassDefaults],
  ['apiregistration.k8s.io/v1/APIService', administration.apiServiceDefaults],
  [
    'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration',
    administration.validatingWebhookDefaults,
  ],
  ['admissionregistration.k8s.io/v1/MutatingWebhookConfiguration', administration.mutatingWebhookDefaults],
  ['admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy', administration.admissionPolicyDefaults],
  ['admissionregistration.k8s.io/v1/MutatingAdmissionPolicy', administration.admissionPolicyDefaults],
  ['admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding', administration.policyBindingDefaults],
  ['admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding', administration.policyBindingDefaults],
  ['apiextensions.k8s.io/v1/CustomResourceDefinition', definitionDefaults],
  ['rbac.authorization.k8s.io/v1/RoleBinding', core.roleBindingDefaults],
  ['rbac.authorization.k8s.io/v1/ClusterRoleBinding', core.roleBindingDefaults],
]);

const MAY_BE_EMPTY = ['labels', 'annotations', 'finalizers', 'ownerReferences'] as const;

function isEmpty(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.length === 0;
  for (const _key in value) return false;
  return true;
}

/** Go's encoder leaves out lists and maps of the metadata that hold nothing. */
function withoutEmpties<T extends KubeObject>(object: T): T {
  const { metadata } = object;
  if (typeof metadata !== 'object' || metadata === null) return object;
  const { labels, annotations, finalizers, ownerReferences } = metadata;
  if (!(isEmpty(labels) || isEmpty(annotations) || isEmpty(finalizers) || isEmpty(ownerReferences)))
    return object;
  const empty = MAY_BE_EMPTY.filter((key) => isEmpty(metadata[key]));
  const rest = Object.entries(metadata).filter(([key]) => !(empty as readonly string[]).includes(key));
  return { ...object, metadata: Object.fromEntries(rest) };
}

/** The object with everything filled in that its kind gives a default for, as the server encodes it; the same reference when nothing is missing. */
export function applyDefaults<T extends KubeObject>(object: T): T {
  const defaulter = DEFAULTERS.get(kindKeyOf(object.apiVersion, object.kind));
  return withoutEmpties(defaulter === undefined ? object : (defaulter(object) as T));
}
