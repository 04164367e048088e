/** What an object uses of a ResourceQuota, and which quotas it falls under. Models pkg/quota/v1/evaluator/core. */
import { podLimits, podRequests, qosClassOf } from './pod-requests.ts';
import { isPodTerminal } from './pod-status.ts';
import {
  addQuantities,
  compareQuantities,
  parseQuantity,
  type Quantity,
  quantityText,
  roundUpQuantity,
} from '../notation/quantity.ts';
import { parseTimeUs } from '../notation/time.ts';
import type { Pod } from '../types/pod.ts';
import type { ResourceQuota, ScopeRequirement } from '../types/policy.ts';
import type { KubeObject, ResourceList } from '../json/value.ts';

export type Usage = ReadonlyMap<string, Quantity>;

const ONE = parseQuantity('1');
const ZERO = parseQuantity('0');
const COMPUTE = ['cpu', 'memory', 'ephemeral-storage'];
/** Kinds that are counted under their bare plural too, as quotas did before there was `count/`. */
const ALIASED = new Set(['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets']);

/** Whether a Pod still counts: not when it has ended, nor when it should be gone by now. */
function isCharged(pod: Pod, unixUs: number): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  if (isPodTerminal(pod)) return false;
  const endUs = parseTimeUs(deletionTimestamp ?? '');
  return (
    endUs === undefined ||
    typeof deletionGracePeriodSeconds !== 'number' ||
    unixUs <= endUs + deletionGracePeriodSeconds * 1_000_000
  );
}

function podUsage(pod: Pod, unixUs: number): Usage {
  const usage = new Map([['count/pods', ONE]]);
  if (!isCharged(pod, unixUs)) return usage;
  usage.set('pods', ONE);
  const requests = podRequests(pod);
  const limits = podLimits(pod);
  for (const name of COMPUTE) {
    const asked = requests.get(name);
    const most = limits.get(name);
    if (asked) usage.set(name, asked).set(`requests.${name}`, asked);
    if (most) usage.set(`limits.${name}`, most);
  }
  for (const [name, asked] of requests) {
    if (name.startsWith('hugepages-')) usage.set(name, asked).set(`requests.${name}`, asked);
    else if (name.includes('/')) usage.set(`requests.${name}`, asked);
  }
  return usage;
}

interface ServiceSpec {
  readonly type?: string;
  readonly ports?: readonly { readonly nodePort?: number }[];
  readonly allocateLoadBalancerNodePorts?: boolean;
}

function serviceUsage({ spec }: KubeObject): Usage {
  const { type, ports = [], allocateLoadBalancerNodePorts } = (spec ?? {}) as ServiceSpec;
  const isBalanced = type === 'LoadBalancer';
  const asked =
    isBalanced && allocateLoadBalancerNodePorts === false ? ports.filter(({ nodePort }) => nodePort) : ports;
  return new Map([
    ['count/services', ONE],
    ['services', ONE],
    ['services.loadbalancers', isBalanced ? ONE : ZERO],
    ['services.nodeports', isBalanced || type === 'NodePort' ? parseQuantity(asked.length) : ZERO],
  ]);
}

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

function claimUsage({ metadata, spec, status }: KubeObject): Usage {
  const { storageClassName, resources } = (spec ?? {}) as {
    readonly storageClassName?: string;
    readonly resources?: { readonly requests?: ResourceList };
  };
  const usage = new Map([
    ['count/persistentvolumeclaims', ONE],
    ['persistentvolumeclaims', ONE],
  ]);
  const asked = resources?.requests?.['storage'];
  const given = (status as { readonly allocatedResources?: ResourceList } | undefined)?.allocatedResources?.[
    'storage'
  ];
  const sizes = [asked, asked && given].flatMap((text) =>
    text ? [roundUpQuantity(parseQuantity(text), 0)] : [],
  );
  const size = sizes.reduce<Quantity | undefined>(
    (most, next) => (most && compareQuantities(most, next) >= 0 ? most : next),
    undefined,
  );
  if (size) usage.set('requests.storage', size);
  const storageClass = metadata.annotations?.[CLASS_ANNOTATION] ?? storageClassName ?? '';
  if (storageClass === '') return usage;
  const own = `${storageClass}.storageclass.storage.k8s.io/`;
  usage.set(`${own}persistentvolumeclaims`, ONE);
  if (size) usage.set(`${own}requests.storage`, size);
  return usage;
}

/** What one object uses. `resource` names its kind as quotas do: `pods`, `jobs.batch`. */
export function usageOf(resource: string, object: KubeObject, unixUs: number): Usage {
  if (resource === 'pods') return podUsage(object as Pod, unixUs);
  if (resource === 'services') return serviceUsage(object);
  if (resource === 'persistentvolumeclaims') return claimUsage(object);
  const usage = new Map([[`count/${resource}`, ONE]]);
  return ALIASED.has(resource) ? usage.set(resource, ONE) : usage;
}

/** Whether a resource name in a quota is about objects of this kind, whether or not one of them uses any of it. */
export function isQuotaResourceOf(resource: string, name: string): boolean {
  if (name === `count/${resource}` || name === resource) return true;
  if (resource === 'services') return name.startsWith('services.');
  if (resource === 'persistentvolumeclaims')
    return name === 'requests.storage' || name.includes('.storageclass.storage.k8s.io/');
  if (resource !== 'pods') return false;
  const bare = name.replace(/^(requests|limits)\./, '');
  return (
    COMPUTE.includes(bare) ||
    bare.startsWith('hugepages-') ||
    (name.startsWith('requests.') && bare.includes('/'))
  );
}

function matchesClass({ spec }: Pod, { operator, values = [] }: ScopeRequirement): boolean {
  const name = spec.priorityClassName ?? '';
  if (operator === 'Exists') return name !== '';
  if (operator === 'DoesNotExist') return name === '';
  return operator === 'In' ? name !== '' && values.includes(name) : !values.includes(name);
}

function reachesOut({ spec }: Pod): boolean {
  return [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity]
    .flatMap((affinity) => [
      ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        (term) => term.podAffinityTerm,
      ),
    ])
    .some((term) => (term.namespaces?.length ?? 0) > 0 || term.namespaceSelector);
}

function isInScope(pod: Pod, requirement: ScopeRequirement): boolean {
  switch (requirement.scopeName) {
    case 'Terminating':
      return pod.spec.activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return pod.spec.activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return qosClassOf(pod) === 'BestEffort';
    case 'NotBestEffort':
      return qosClassOf(pod) !== 'BestEffort';
    case 'PriorityClass':
      return matchesClass(pod, requirement);
    case 'CrossNamespacePodAffinity':
      return reachesOut(pod);
    default:
      return false;
  }
}

const SCOPES = [
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'PriorityClass',
  'CrossNamespacePodAffinity',
];

/** The scopes that a Pod falls into. */
export function scopesOf(pod: Pod): readonly string[] {
  return SCOPES.filter((scopeName) => isInScope(pod, { scopeName, operator: 'Exists' }));
}

/** Whether an object is within the scopes of a quota; only Pods are in any. */
export function matchesQuotaScopes({ spec }: ResourceQuota, resource: string, object: KubeObject): boolean {
  const scopes = [
    ...(spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...(spec?.scopeSelector?.matchExpressions ?? []),
  ];
  return scopes.every((scope) => resource === 'pods' && isInScope(object as Pod, scope));
}

/** `used` with the usage added, for the resources that are limited. */
export function addUsage(used: ResourceList, usage: Usage, hard: ResourceList): ResourceList {
  const sum: Record<string, string> = { ...used };
  for (const [name, amount] of usage)
    if (hard[name] !== undefined)
      sum[name] = quantityText(addQuantities(parseQuantity(sum[name] ?? '0'), amount));
  return sum;
}
