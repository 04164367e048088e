/**
 * What the API server tells a user about an object that it accepts all the same. Models the WarningsOnCreate and WarningsOnUpdate of the
 * strategies under pkg/registry.
 */
import { canonicalText, compareQuantities, parseQuantity } from '../../../../kube/notation/quantity.ts';
import { dns1123LabelErrors } from '../../../../kube/notation/names.ts';
import type { CronJob, Job, JobSpec } from '../../../../kube/types/batch.ts';
import type { Ingress, NetworkPolicy, NetworkPolicyPeer } from '../../../../kube/types/network.ts';
import type { Pod, PodTemplateSpec } from '../../../../kube/types/pod.ts';
import type { Endpoints, EndpointSlice, Service } from '../../../../kube/types/service.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import { kindKeyOf, jsonEqual, type KubeObject, type ResourceList } from '../../../../kube/json/value.ts';
import { cidrWarnings, ipWarnings } from './ip-forms.ts';
import { nodeTermWarnings, oldLabelWarnings } from './nodes.ts';
import { podWarnings } from './pod.ts';
import { serviceWarnings } from './service.ts';
import { claimWarnings, OLD_VOLUMES } from './volumes.ts';

type Warner = (object: never, old: never) => readonly string[];

const annotationsOf = (object: KubeObject) => object.metadata.annotations ?? {};

/** A name with dots is allowed for the object, and does no good to the Pods named after it. */
function nameWarnings(object: KubeObject, used = 'Pod names and hostnames'): readonly string[] {
  const errors = dns1123LabelErrors(object.metadata.name ?? '');
  return errors.length === 0
    ? []
    : [
        `metadata.name: this is used in ${used}, which can result in surprising behavior; a DNS label is recommended: [${errors.join(' ')}]`,
      ];
}

const isRaised = (object: KubeObject, old: KubeObject) =>
  object.metadata.generation !== old.metadata.generation;

interface Workload extends KubeObject {
  readonly spec: { readonly template?: PodTemplateSpec };
}

const templateWarnings = ({ spec }: Workload) =>
  spec.template === undefined ? [] : podWarnings(spec.template, 'spec.template');

function workload(object: Workload, old: Workload | undefined): readonly string[] {
  if (old === undefined) return [...nameWarnings(object), ...templateWarnings(object)];
  return isRaised(object, old) ? templateWarnings(object) : [];
}

/** Upstream looks at the template that a ReplicationController had before. */
function replicationController(object: Workload, old: Workload | undefined): readonly string[] {
  if (old === undefined) return workload(object, old);
  return isRaised(object, old) ? templateWarnings(old) : [];
}

function daemonSet(object: Workload, old: Workload | undefined): readonly string[] {
  return jsonEqual(object.spec.template, old?.spec.template) ? [] : templateWarnings(object);
}

function statefulSet(object: StatefulSet, old: StatefulSet | undefined): readonly string[] {
  const { volumeClaimTemplates = [], revisionHistoryLimit = 0 } = object.spec;
  const at = old === undefined ? '' : '.Spec';
  return [
    ...(old === undefined || isRaised(object, old) ? templateWarnings(object) : []),
    ...volumeClaimTemplates.flatMap(({ spec }, i) =>
      claimWarnings(`spec.volumeClaimTemplates[${i}]${at}`, spec),
    ),
    ...(revisionHistoryLimit < 0
      ? [
          'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
        ]
      : []),
  ];
}

const COMPLETIONS_SOFT_LIMIT = 100_000;
const PARALLELISM_SOFT_LIMIT = 10_000;

function jobSpecWarnings(spec: JobSpec, field: string): readonly string[] {
  const { completionMode, completions = 0, parallelism = 0, template } = spec;
  const isHuge = completions > COMPLETIONS_SOFT_LIMIT && parallelism > PARALLELISM_SOFT_LIMIT;
  return [
    ...(completionMode === 'Indexed' && isHuge
      ? [
          `${field}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`,
        ]
      : []),
    ...podWarnings(template, `${field}.template`),
  ];
}

function job(object: Job, old: Job | undefined): readonly string[] {
  if (old === undefined) return [...nameWarnings(object), ...jobSpecWarnings(object.spec, 'spec')];
  return isRaised(object, old) ? jobSpecWarnings(object.spec, 'spec') : [];
}

function cronJob(object: CronJob, old: CronJob | undefined): readonly string[] {
  const { jobTemplate, schedule } = object.spec;
  const of = () => jobSpecWarnings(jobTemplate.spec, 'spec.jobTemplate.spec');
  if (old === undefined) return [...nameWarnings(object), ...of()];
  const zone = schedule.includes('TZ')
    ? [
        'cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details',
      ]
    : [];
  return [...(isRaised(object, old) ? of() : []), ...zone];
}

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
const OPTIONS_ANNOTATION = 'volume.beta.kubernetes.io/mount-options';
const OLD_CLASS = `metadata.annotations[${CLASS_ANNOTATION}]: deprecated since v1.8; use "storageClassName" attribute instead`;

function claim(object: PersistentVolumeClaim): readonly string[] {
  const old = annotationsOf(object)[CLASS_ANNOTATION] === undefined ? [] : [OLD_CLASS];
  return [...old, ...claimWarnings('spec', object.spec)];
}

/** Of these kinds of volumes upstream does not speak when they are objects of their own. */
const SILENT = new Set(['gitRepo', 'flocker', 'quobyte']);

function volume(object: PersistentVolume): readonly string[] {
  const annotations = annotationsOf(object);
  const { persistentVolumeReclaimPolicy: policy, nodeAffinity } = object.spec;
  const terms = nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const kinds = Object.keys(object.spec).filter((key) => OLD_VOLUMES[key] !== undefined && !SILENT.has(key));
  return [
    ...(annotations[CLASS_ANNOTATION] === undefined ? [] : [OLD_CLASS]),
    ...(annotations[OPTIONS_ANNOTATION] === undefined
      ? []
      : [
          `metadata.annotations[${OPTIONS_ANNOTATION}]: deprecated since v1.31; use "mountOptions" attribute instead`,
        ]),
    ...(policy === 'Recycle'
      ? [
          'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
        ]
      : []),
    ...terms.flatMap((term, i) =>
      nodeTermWarnings(`spec.nodeAffinity.required.nodeSelectorTerms[${i}]`, term),
    ),
    ...kinds.map((key) => `spec.${key}: ${OLD_VOLUMES[key]}`),
  ];
}

function storageClass({ allowedTopologies = [] }: StorageClass): readonly string[] {
  return allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
    matchLabelExpressions.flatMap(({ key }, j) =>
      oldLabelWarnings(`allowedTopologies[${i}].matchLabelExpressions[${j}].key`, key),
    ),
  );
}

const MOUNTABLE = 'kubernetes.io/enforce-mountable-secrets';

function serviceAccount(object: KubeObject, old: KubeObject | undefined): readonly string[] {
  if (annotationsOf(object)[MOUNTABLE] === undefined) return [];
  return old !== undefined && annotationsOf(old)[MOUNTABLE] !== undefined
    ? []
    : [
        `metadata.annotations[${MOUNTABLE}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
      ];
}

const INGRESS_CLASS = 'kubernetes.io/ingress.class';

function ingress(object: Ingress, old: Ingress | undefined): readonly string[] {
  const isOld =
    annotationsOf(object)[INGRESS_CLASS] !== undefined && object.spec?.ingressClassName === undefined;
  return old === undefined && isOld
    ? [`annotation "${INGRESS_CLASS}" is deprecated, please use 'spec.ingressClassName' instead`]
    : [];
}

function peerWarnings(peers: readonly NetworkPolicyPeer[] | undefined, field: string): readonly string[] {
  return (peers ?? []).flatMap(({ ipBlock }, i) => [
    ...cidrWarnings(`${field}[${i}].ipBlock.cidr`, ipBlock?.cidr),
    ...(ipBlock?.except ?? []).flatMap((cidr, j) =>
      cidrWarnings(`${field}[${i}].ipBlock.except[${j}]`, cidr),
    ),
  ]);
}

function networkPolicy({ spec }: NetworkPolicy): readonly string[] {
  return [
    ...(spec?.ingress ?? []).flatMap(({ from }, i) => peerWarnings(from, `spec.ingress[${i}].from`)),
    ...(spec?.egress ?? []).flatMap(({ to }, i) => peerWarnings(to, `spec.egress[${i}].to`)),
  ];
}

const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';

const OWN_ENDPOINTS = 'endpoints.kubernetes.io/managed-by';

function endpoints({ metadata, subsets = [] }: Endpoints): readonly string[] {
  // What the controller writes was put right before.
  if (metadata.labels?.[OWN_ENDPOINTS] === 'endpoint-controller') return [];
  return subsets.flatMap((subset, i) =>
    (['addresses', 'notReadyAddresses'] as const).flatMap((list) =>
      (subset[list] ?? []).flatMap(({ ip }, j) => ipWarnings(`subsets[${i}].${list}[${j}].ip`, ip)),
    ),
  );
}

function endpointSlice(object: EndpointSlice, old: EndpointSlice | undefined): readonly string[] {
  const kind =
    old === undefined && object.addressType === 'FQDN'
      ? ['spec.addressType: FQDN endpoints are deprecated']
      : [];
  if (/^endpointslice(mirroring)?-controller\.k8s\.io$/.test(object.metadata.labels?.[MANAGED_BY] ?? ''))
    return kind;
  const ips = (object.endpoints ?? []).flatMap(({ addresses }, i) =>
    addresses.flatMap((ip, j) => ipWarnings(`endpoints[${i}].addresses[${j}]`, ip)),
  );
  return [...kind, ...ips];
}

/** A quota under which requests may be higher than limits, though no Pod's can. */
function resourceQuota(object: KubeObject, old: KubeObject | undefined): readonly string[] {
  const hard = (object['spec'] as { readonly hard?: ResourceList } | undefined)?.hard ?? {};
  if (old !== undefined) return [];
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((name) => {
    const isPlain = hard[`requests.${name}`] === undefined && (name === 'cpu' || name === 'memory');
    const [a, b] = [isPlain ? name : `requests.${name}`, `limits.${name}`];
    if (hard[a] === undefined || hard[b] === undefined) return [];
    const [request, limit] = [parseQuantity(hard[a]), parseQuantity(hard[b])];
    return compareQuantities(request, limit) <= 0
      ? []
      : [`ResourceQuota ${a} (${canonicalText(request)}) should be less than ${b} (${canonicalText(limit)})`];
  });
}

interface Secret extends KubeObject {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

/** `-----BEGIN ` in base64, at each of the three places where its first byte may stand in a group. */
const PEM = /LS0tLS1CRUdJ|LS0tQkVHSU4g|LS0tLUJFR0lO/;

/** Whether key and certificate belong together takes a cryptographer; whether they are any is plain to see. */
function secret({ type, data }: Secret): readonly string[] {
  if (type !== 'kubernetes.io/tls') return [];
  const missing = (['certificate', 'key'] as const).find(
    (what) => !PEM.test(data?.[what === 'key' ? 'tls.key' : 'tls.crt'] ?? ''),
  );
  return missing === undefined ? [] : [`tls: failed to find any PEM data in ${missing} input`];
}

function node(object: KubeObject): readonly string[] {
  const spec = (object['spec'] ?? {}) as {
    readonly configSource?: object;
    readonly externalID?: string;
    readonly podCIDRs?: readonly string[];
  };
  return [
    ...(spec.configSource ? ['spec.configSource: the feature is removed'] : []),
    ...(spec.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec.podCIDRs ?? []).flatMap((cidr, i) => cidrWarnings(`spec.podCIDRs[${i}]`, cidr)),
  ];
}

/** Pods are mostly changed by programs: those need no advice. */
function pod(object: Pod, old: Pod | undefined): readonly string[] {
  return old === undefined ? [...nameWarnings(object, "the Pod's hostname"), ...podWarnings(object)] : [];
}

const WARNERS: ReadonlyMap<string, Warner> = new Map<string, Warner>([
  ['v1/Pod', pod],
  ['v1/Node', node],
  ['v1/Secret', secret],
  ['v1/Service', serviceWarnings],
  ['v1/ServiceAccount', serviceAccount],
  ['v1/ResourceQuota', resourceQuota],
  ['v1/PersistentVolume', volume],
  ['v1/PersistentVolumeClaim', claim],
  ['v1/ReplicationController', replicationController],
  ['apps/v1/Deployment', workload],
  ['apps/v1/ReplicaSet', workload],
  ['apps/v1/StatefulSet', statefulSet],
  ['apps/v1/DaemonSet', daemonSet],
  ['batch/v1/Job', job],
  ['batch/v1/CronJob', cronJob],
  ['networking.k8s.io/v1/Ingress', ingress],
  ['networking.k8s.io/v1/NetworkPolicy', networkPolicy],
  ['storage.k8s.io/v1/StorageClass', storageClass],
  ['discovery.k8s.io/v1/EndpointSlice', endpointSlice],
  ['v1/Endpoints', endpoints],
]);

/** Warnings about a status that was accepted. */
export function statusWarningsOf(object: KubeObject): readonly string[] {
  if (object.kind !== 'Service' && object.kind !== 'Ingress') return [];
  const places = (object as Service | Ingress).status?.loadBalancer?.ingress ?? [];
  return places.flatMap(({ ip }, i) => ipWarnings(`status.loadBalancer.ingress[${i}]`, ip));
}

/** Warnings about an accepted object, new or changed from `old`, as its kind's strategy has shaped it. */
export function warningsOf(object: KubeObject, old?: KubeObject): readonly string[] {
  return WARNERS.get(kindKeyOf(object.apiVersion, object.kind))?.(object as never, old as never) ?? [];
}
