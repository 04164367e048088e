import type { FieldError } from '../../api/field-error.ts';
import { kindOf } from '../../kinds/kinds.ts';
import { dns1123SubdomainErrors } from '../../notation/names.ts';
import type { FlowSchema, PriorityLevel } from '../../types/flowcontrol.ts';
import { kindKeyOf, type KubeObject } from '../../json/value.ts';
import * as administration from './administration.ts';
import { validateAutoscaler, validateAutoscalerUpdate } from './autoscaler.ts';
import { validateIngressStatus, validateServiceStatus } from './balancer-status.ts';
import * as batch from './batch.ts';
import * as core from './core.ts';
import * as csi from './csi.ts';
import * as endpoints from './endpoints.ts';
import * as event from './event.ts';
import { validateFlowSchema, validatePriorityLevel } from './flowcontrol.ts';
import {
  validateMeta,
  validateMetaUpdate,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from './metadata.ts';
import * as network from './network.ts';
import { validatePod, validatePodUpdate } from './pod.ts';
import { pathSegmentErrors } from './primitives.ts';
import * as quota from './quota.ts';
import { bindingValidator, priorityClassValidator, roleValidator } from './rbac.ts';
import { validateService, validateServiceUpdate } from './service.ts';
import * as signing from './signing-request.ts';
import * as storage from './storage.ts';
import * as workload from './workload.ts';

interface Validator {
  readonly create: (object: never, out: FieldError[]) => void;
  readonly update: (next: never, old: never, out: FieldError[]) => void;
}

const VALIDATORS: ReadonlyMap<string, Validator> = new Map<string, Validator>([
  ['v1/Pod', { create: validatePod, update: validatePodUpdate }],
  ['v1/Node', { create: core.validateNode, update: core.validateNodeUpdate }],
  ['v1/Namespace', { create: core.validateNamespace, update: core.validateNamespaceUpdate }],
  ['v1/ConfigMap', { create: core.validateConfigMap, update: core.validateConfigMapUpdate }],
  ['v1/Secret', { create: core.validateSecret, update: core.validateSecretUpdate }],
  ['v1/Service', { create: validateService, update: validateServiceUpdate }],
  ['v1/LimitRange', { create: quota.validateLimitRange, update: quota.validateLimitRangeUpdate }],
  ['v1/ResourceQuota', { create: quota.validateResourceQuota, update: quota.validateResourceQuotaUpdate }],
  [
    'v1/PersistentVolume',
    { create: storage.validateVolumeObject, update: storage.validateVolumeObjectUpdate },
  ],
  ['v1/PersistentVolumeClaim', { create: storage.validateClaim, update: storage.validateClaimUpdate }],
  [
    'v1/ReplicationController',
    { create: workload.validateReplicationController, update: workload.validateReplicationControllerUpdate },
  ],
  ['rbac.authorization.k8s.io/v1/Role', roleValidator],
  ['rbac.authorization.k8s.io/v1/ClusterRole', roleValidator],
  ['rbac.authorization.k8s.io/v1/RoleBinding', bindingValidator],
  ['rbac.authorization.k8s.io/v1/ClusterRoleBinding', bindingValidator],
  [
    'flowcontrol.apiserver.k8s.io/v1/FlowSchema',
    { create: validateFlowSchema, update: (next: FlowSchema, _old, out) => validateFlowSchema(next, out) },
  ],
  [
    'flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration',
    {
      create: validatePriorityLevel,
      update: (next: PriorityLevel, _old, out) => validatePriorityLevel(next, out),
    },
  ],
  ['scheduling.k8s.io/v1/PriorityClass', priorityClassValidator],
  ['apps/v1/Deployment', { create: workload.validateDeployment, update: workload.validateDeploymentUpdate }],
  ['apps/v1/ReplicaSet', { create: workload.validateReplicaSet, update: workload.validateReplicaSetUpdate }],
  [
    'apps/v1/StatefulSet',
    { create: workload.validateStatefulSet, update: workload.validateStatefulSetUpdate },
  ],
  ['apps/v1/DaemonSet', { create: workload.validateDaemonSet, update: workload.validateDaemonSetUpdate }],
  ['batch/v1/Job', { create: batch.validateJob, update: batch.validateJobUpdate }],
  ['batch/v1/CronJob', { create: batch.validateCronJob, update: batch.validateCronJobUpdate }],
  [
    'autoscaling/v2/HorizontalPodAutoscaler',
    { create: validateAutoscaler, update: validateAutoscalerUpdate },
  ],
  [
    'policy/v1/PodDisruptionBudget',
    { create: quota.validateDisruptionBudget, update: quota.validateDisruptionBudgetUpdate },
  ],
  [
    'networking.k8s.io/v1/Ingress',
    { create: network.validateIngress, update: network.validateIngressUpdate },
  ],
  [
    'networking.k8s.io/v1/IngressClass',
    { create: network.validateIngressClass, update: network.validateIngressClassUpdate },
  ],
  [
    'networking.k8s.io/v1/NetworkPolicy',
    { create: network.validateNetworkPolicy, update: network.validateNetworkPolicyUpdate },
  ],
  [
    'storage.k8s.io/v1/StorageClass',
    { create: storage.validateStorageClass, update: storage.validateStorageClassUpdate },
  ],
  [
    'discovery.k8s.io/v1/EndpointSlice',
    { create: endpoints.validateEndpointSlice, update: endpoints.validateEndpointSliceUpdate },
  ],
  [
    'coordination.k8s.io/v1/Lease',
    { create: endpoints.validateLease, update: endpoints.validateLeaseUpdate },
  ],
  [
    'certificates.k8s.io/v1/CertificateSigningRequest',
    { create: signing.validateSigningRequest, update: signing.validateSigningConditions },
  ],
  ['v1/Endpoints', { create: endpoints.validateEndpoints, update: endpoints.validateEndpointsUpdate }],
  ['v1/Event', { create: event.validateEvent, update: event.validateEventUpdate }],
  ['events.k8s.io/v1/Event', { create: event.validateNewEvent, update: event.validateNewEventUpdate }],
  [
    'v1/PodTemplate',
    { create: workload.validatePodTemplateObject, update: workload.validatePodTemplateObjectUpdate },
  ],
  ['storage.k8s.io/v1/CSIDriver', { create: csi.validateCsiDriver, update: csi.validateCsiDriverUpdate }],
  ['storage.k8s.io/v1/CSINode', { create: csi.validateCsiNode, update: csi.validateCsiNodeUpdate }],
  [
    'storage.k8s.io/v1/CSIStorageCapacity',
    { create: csi.validateStorageCapacity, update: csi.validateStorageCapacityUpdate },
  ],
  [
    'storage.k8s.io/v1/VolumeAttachment',
    { create: csi.validateAttachment, update: csi.validateAttachmentUpdate },
  ],
  [
    'storage.k8s.io/v1/VolumeAttributesClass',
    { create: csi.validateAttributesClass, update: csi.validateAttributesClassUpdate },
  ],
  [
    'node.k8s.io/v1/RuntimeClass',
    { create: administration.validateRuntimeClass, update: administration.validateRuntimeClassUpdate },
  ],
  [
    'apiregistration.k8s.io/v1/APIService',
    { create: administration.validateApiService, update: administration.validateApiServiceUpdate },
  ],
  [
    'networking.k8s.io/v1/IPAddress',
    { create: administration.validateIpAddress, update: administration.validateIpAddressUpdate },
  ],
  [
    'networking.k8s.io/v1/ServiceCIDR',
    { create: administration.validateServiceCidr, update: administration.validateServiceCidrUpdate },
  ],
]);

/**
 * What is wrong with a new object, after defaults and strategy; empty when nothing is. A kind without rules of its own has its metadata checked.
 * `apiVersion` is that of the request: both Event APIs store the same, and ask for different things.
 */
export function validateCreate(
  object: KubeObject,
  apiVersion: string = object.apiVersion,
): readonly FieldError[] {
  const out: FieldError[] = [];
  const validator = VALIDATORS.get(kindKeyOf(apiVersion, object.kind));
  const isNamespaced = kindOf(object.apiVersion, object.kind)?.namespaced ?? true;
  validator?.create(object as never, out);
  // What the kind lets pass, the registry still looks at for the metadata's sake.
  if (validator === undefined)
    validateObjectMeta(object.metadata, isNamespaced, dns1123SubdomainErrors, 'metadata', out);
  else if (out.length === 0) validateMeta(object.metadata, isNamespaced, pathSegmentErrors, 'metadata', out);
  return out;
}

/** What is wrong with an update. */
export function validateUpdate(
  next: KubeObject,
  old: KubeObject,
  apiVersion: string = next.apiVersion,
): readonly FieldError[] {
  const out: FieldError[] = [];
  const validator = VALIDATORS.get(kindKeyOf(apiVersion, next.kind));
  // The registry checks the metadata before the kind's own rules do so again: such errors stand twice and more among the causes.
  validateMeta(
    next.metadata,
    kindOf(next.apiVersion, next.kind)?.namespaced ?? true,
    pathSegmentErrors,
    'metadata',
    out,
  );
  validateMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  if (validator !== undefined) validator.update(next as never, old as never, out);
  else validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  return out;
}

/** Kinds whose status is looked at too; with others, what writes a status is trusted with it. */
const STATUS_VALIDATORS: ReadonlyMap<string, Validator['update']> = new Map<string, Validator['update']>([
  ['v1/Service', validateServiceStatus],
  ['certificates.k8s.io/v1/CertificateSigningRequest', signing.validateSigningStatus],
  ['networking.k8s.io/v1/Ingress', validateIngressStatus],
]);

/** What is wrong with an update through `/status`. */
export function validateStatusUpdate(next: KubeObject, old: KubeObject): readonly FieldError[] {
  const out: FieldError[] = [];
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  STATUS_VALIDATORS.get(kindKeyOf(next.apiVersion, next.kind))?.(next as never, old as never, out);
  return out;
}
