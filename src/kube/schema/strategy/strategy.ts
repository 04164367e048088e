/**
 * What the registry does to an object around validation: which half of it a write may change, when the generation rises, and how long a
 * deletion waits. Models the strategies under pkg/registry.
 */
import { definitionStrategy } from '../custom-resources/definition-strategy.ts';
import { put } from '../defaults/fill.ts';
import { kindKeyOf, jsonEqual, type KubeObject } from '../../json/value.ts';
import { apiServiceStrategy } from './api-service.ts';
import { daemonSetStrategy } from './daemonset.ts';
import type { Clock, Strategy } from './kind-strategy.ts';
import { claimStrategy } from './claim.ts';
import { jobStrategy } from './job.ts';
import { leaseStrategy } from './lease.ts';
import { namespaceStrategy } from './namespace.ts';
import { persistentVolumeStrategy } from './persistent-volume.ts';
import { podStrategy } from './pod.ts';
import { secretStrategy } from './secret.ts';
import { serviceStrategy } from './service.ts';
import { signingRequestStrategy } from './signing-request.ts';
import { statefulSetStrategy } from './stateful-set.ts';

/**
 * How the generation of a kind rises: with the spec, with the spec or the annotations, with all but the metadata, with that or the labels; `specLater` has none before the
 * first change, `once` stays 1.
 */
type GenerationRule =
  'spec' | 'specOrAnnotations' | 'content' | 'contentOrLabels' | 'specLater' | 'once' | 'none';

interface Rules {
  readonly generation: GenerationRule;
  /** What a new object's status is set to; undefined where creates may set it. */
  readonly status?: object;
}

const SPEC: Rules = { generation: 'spec', status: {} };

const RULES: ReadonlyMap<string, Rules> = new Map<string, Rules>([
  ['v1/Pod', { generation: 'spec' }],
  ['v1/Service', { generation: 'none', status: { loadBalancer: {} } }],
  ['v1/ReplicationController', { generation: 'spec', status: { replicas: 0 } }],
  ['v1/ResourceQuota', { generation: 'none', status: {} }],
  ['v1/PersistentVolume', { generation: 'none', status: { phase: 'Pending' } }],
  ['v1/PersistentVolumeClaim', { generation: 'none', status: { phase: 'Pending' } }],
  ['apps/v1/Deployment', { generation: 'specOrAnnotations', status: {} }],
  ['apps/v1/ReplicaSet', { generation: 'spec', status: { replicas: 0 } }],
  ['apps/v1/StatefulSet', { generation: 'spec', status: { availableReplicas: 0, replicas: 0 } }],
  [
    'apps/v1/DaemonSet',
    {
      generation: 'spec',
      status: { currentNumberScheduled: 0, desiredNumberScheduled: 0, numberMisscheduled: 0, numberReady: 0 },
    },
  ],
  ['batch/v1/Job', SPEC],
  ['batch/v1/CronJob', SPEC],
  [
    'policy/v1/PodDisruptionBudget',
    {
      generation: 'spec',
      status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
    },
  ],
  ['networking.k8s.io/v1/Ingress', { generation: 'spec', status: { loadBalancer: {} } }],
  ['networking.k8s.io/v1/NetworkPolicy', { generation: 'spec' }],
  ['networking.k8s.io/v1/IngressClass', { generation: 'spec' }],
  [
    'autoscaling/v2/HorizontalPodAutoscaler',
    { generation: 'none', status: { currentMetrics: null, desiredReplicas: 0 } },
  ],
  ['discovery.k8s.io/v1/EndpointSlice', { generation: 'contentOrLabels' }],
  ['flowcontrol.apiserver.k8s.io/v1/FlowSchema', SPEC],
  ['flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration', SPEC],
  ['scheduling.k8s.io/v1/PriorityClass', { generation: 'once' }],
  ['v1/PodTemplate', { generation: 'content' }],
  ['admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration', { generation: 'content' }],
  ['admissionregistration.k8s.io/v1/MutatingWebhookConfiguration', { generation: 'content' }],
  ['admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy', SPEC],
  ['admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding', { generation: 'spec' }],
  ['admissionregistration.k8s.io/v1/MutatingAdmissionPolicy', { generation: 'spec' }],
  ['admissionregistration.k8s.io/v1/MutatingAdmissionPolicyBinding', { generation: 'spec' }],
  ['resource.k8s.io/v1/DeviceClass', { generation: 'spec' }],
  ['resource.k8s.io/v1/ResourceSlice', { generation: 'spec' }],
  ['resource.k8s.io/v1/ResourceClaim', { generation: 'none', status: {} }],
  ['storage.k8s.io/v1/CSIDriver', { generation: 'specLater' }],
  ['storage.k8s.io/v1/VolumeAttachment', { generation: 'none', status: { attached: false } }],
  ['networking.k8s.io/v1/ServiceCIDR', { generation: 'none', status: {} }],
  ['certificates.k8s.io/v1/CertificateSigningRequest', { generation: 'none', status: {} }],
  ['apiregistration.k8s.io/v1/APIService', { generation: 'none', status: {} }],
  ['apiextensions.k8s.io/v1/CustomResourceDefinition', { generation: 'spec' }],
]);

const OWN: ReadonlyMap<string, Strategy> = new Map<string, Strategy>([
  ['v1/Pod', podStrategy],
  ['batch/v1/Job', jobStrategy],
  ['apps/v1/DaemonSet', daemonSetStrategy],
  ['v1/Namespace', namespaceStrategy],
  ['v1/Secret', secretStrategy],
  ['v1/PersistentVolume', persistentVolumeStrategy],
  ['v1/PersistentVolumeClaim', claimStrategy],
  ['apps/v1/StatefulSet', statefulSetStrategy],
  ['v1/Service', serviceStrategy],
  ['coordination.k8s.io/v1/Lease', leaseStrategy],
  ['certificates.k8s.io/v1/CertificateSigningRequest', signingRequestStrategy],
  ['apiregistration.k8s.io/v1/APIService', apiServiceStrategy],
  ['apiextensions.k8s.io/v1/CustomResourceDefinition', definitionStrategy],
]);

const keyOf = (object: KubeObject) => kindKeyOf(object.apiVersion, object.kind);

/** Kinds whose main resource leaves the status alone: those that have a status subresource. */
const HAS_STATUS: ReadonlySet<string> = new Set([
  ...[...RULES].filter(([, rules]) => rules.status !== undefined).map(([key]) => key),
  'v1/Pod',
  'v1/Node',
  'v1/Namespace',
]);

function withoutMetadata(object: KubeObject): KubeObject {
  return { ...object, metadata: {}, status: undefined };
}

function changed(rule: GenerationRule, next: KubeObject, old: KubeObject): boolean {
  if (rule === 'content') return !jsonEqual(withoutMetadata(next), withoutMetadata(old));
  if (rule === 'contentOrLabels')
    return changed('content', next, old) || !jsonEqual(next.metadata.labels ?? {}, old.metadata.labels ?? {});
  if (rule === 'none' || rule === 'once') return false;
  if (!jsonEqual(next['spec'], old['spec'])) return true;
  return (
    rule === 'specOrAnnotations' &&
    !jsonEqual(next.metadata.annotations ?? {}, old.metadata.annotations ?? {})
  );
}

function withGeneration(object: KubeObject, generation: number | undefined): KubeObject {
  return object.metadata.generation === generation
    ? object
    : put(object, 'metadata', put(object.metadata, 'generation', generation));
}

/** Whether a new object is shaped with its uid, which then has to be drawn before `prepareForCreate`. */
export function isShapedByUid(object: KubeObject): boolean {
  return object.kind === 'Job' && object.apiVersion === 'batch/v1';
}

const LONG_AGO: Clock = { nowUs: 0, epochSeconds: 0 };
const hasFirst = (rule: GenerationRule = 'none') => rule !== 'none' && rule !== 'specLater';

/** A new object as its kind's strategy shapes it: status cleared, generation 1. The caller sets uid, times and name. */
export function prepareForCreate<T extends KubeObject>(object: T, clock: Clock = LONG_AGO): T {
  const rules = RULES.get(keyOf(object));
  const own = OWN.get(keyOf(object));
  let out: KubeObject = withGeneration(object, hasFirst(rules?.generation) ? 1 : undefined);
  if (rules?.status !== undefined && !jsonEqual(out['status'], rules.status))
    out = put(out, 'status', rules.status);
  return (own?.prepareForCreate?.(out, clock) ?? out) as T;
}

/** An update of the object itself: the status stays what it was, and the generation rises when what is wanted changed. */
export function prepareForUpdate<T extends KubeObject>(next: T, old: T): T {
  const key = keyOf(next);
  const own = OWN.get(key);
  let out: KubeObject = HAS_STATUS.has(key) ? put(next, 'status', old['status']) : next;
  out = own?.prepareForUpdate?.(out, old) ?? out;
  const rule = RULES.get(key)?.generation ?? 'none';
  const before = old.metadata.generation;
  return withGeneration(out, rule !== 'none' && changed(rule, out, old) ? (before ?? 0) + 1 : before) as T;
}

/** An update through `/status`: everything but the status, and most of the metadata, stays what it was. */
export function prepareStatusUpdate<T extends KubeObject>(next: T, old: T, clock: Clock = LONG_AGO): T {
  const out: KubeObject = withGeneration(put(next, 'spec', old['spec']), old.metadata.generation);
  return (OWN.get(keyOf(next))?.prepareStatus?.(out, old, clock) ?? out) as T;
}

/** Marks the start of a deletion: a kind with a generation counts it as a change of what is wanted. Models rest.BeforeDelete. */
export function markDeleted<T extends KubeObject>(
  object: T,
  deletionTimestamp: string,
  gracePeriodSeconds: number,
): T {
  const { generation } = object.metadata;
  const raised = generation !== undefined && generation > 0 ? { generation: generation + 1 } : {};
  return {
    ...object,
    metadata: {
      ...object.metadata,
      deletionTimestamp,
      deletionGracePeriodSeconds: gracePeriodSeconds,
      ...raised,
    },
  };
}

/** Seconds that the deletion of this object waits for the kubelet, or undefined when the kind is deleted at once. */
export function gracePeriodOf(object: KubeObject, wanted: number | undefined): number | undefined {
  return OWN.get(keyOf(object))?.gracePeriodSeconds?.(object, wanted);
}
