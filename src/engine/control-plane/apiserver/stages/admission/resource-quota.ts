import { qualifiedResource, type Resource, resourceOf } from '../../../../../kube/kinds/kinds.ts';
import {
  compareQuantities,
  isZero,
  parseQuantity,
  type Quantity,
  quantityText,
  subtractQuantities,
} from '../../../../../kube/notation/quantity.ts';
import {
  addUsage,
  isQuotaResourceOf,
  matchesQuotaScopes,
  type Usage,
  usageOf,
} from '../../../../../kube/pods/quota.ts';
import { forbidden, type Status } from '../../../../../kube/api/status.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { ResourceQuota } from '../../../../../kube/types/policy.ts';
import { jsonEqual, type KubeObject, type ResourceList } from '../../../../../kube/json/value.ts';
import type { BrokenLimit } from '../../../../../protocol/refusal-cause.ts';
import { newestIn } from '../../prerequisite-writes.ts';
import { withCause } from '../../refusal-cause.ts';
import {
  type Call,
  isRefusal,
  NO_STAGE_OUTPUT,
  type PrerequisiteWrite,
  type Stage,
  type StageWorld,
} from '../../types.ts';

const QUOTAS = resourceOf('', 'v1', 'resourcequotas') as Resource;
/** Kinds whose updates may use more than before. */
const GROWING = new Set(['services', 'persistentvolumeclaims']);
/** What every container has to name once a quota limits it. */
const MUST_BE_NAMED = new Set([
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]);

function concerns({ info, object, charged }: Call): boolean {
  const { verb, subresource, namespace, resource } = info;
  if (object === undefined || charged || subresource !== '' || namespace === '' || resource === null)
    return false;
  return verb === 'create' || ((verb === 'update' || verb === 'patch') && GROWING.has(resource.plural));
}

/** What the request adds: all of a new object, or what an update takes more. */
function addedBy(call: Call, resource: string, unixUs: number): Usage {
  const usage = usageOf(resource, call.object as KubeObject, unixUs);
  const old = call.info.verb === 'create' ? undefined : call.current?.object;
  const before = old && usageOf(resource, old, unixUs);
  const more = new Map<string, Quantity>();
  for (const [name, amount] of usage) {
    const used = before?.get(name);
    const added = used === undefined ? amount : subtractQuantities(amount, used);
    if (!isZero(added) && added.amount > 0n) more.set(name, added);
  }
  return more;
}

/** Each limited resource that containers leave open, with the names of those containers. */
function unnamed(
  { spec }: Pod,
  limited: readonly string[],
): readonly { limit: string; names: readonly string[] }[] {
  if (spec.resources?.requests ?? spec.resources?.limits) return [];
  const isNamed = (
    name: string,
    { requests, limits }: { requests?: ResourceList; limits?: ResourceList } = {},
  ) =>
    name.startsWith('limits.')
      ? limits?.[name.slice('limits.'.length)] !== undefined
      : requests?.[name.replace('requests.', '')] !== undefined;
  return limited
    .filter((name) => MUST_BE_NAMED.has(name))
    .sort((a, b) => (a < b ? -1 : 1))
    .flatMap((name) => {
      const silent = [...spec.containers, ...(spec.initContainers ?? [])].filter(
        (c) => !isNamed(name, c.resources),
      );
      const names = silent.map((c) => c.name).sort((a, b) => (a < b ? -1 : 1));
      return names.length === 0 ? [] : { limit: name, names };
    });
}

function listed(names: readonly string[], list: ResourceList): string {
  return names.map((name) => `${name}=${list[name] ?? '0'}`).join(',');
}

/** The quota as it stands when the request is let through, or why it is not. Models CheckRequest. */
function charge(quota: ResourceQuota, call: Call, resource: string, added: Usage): ResourceQuota | Status {
  const { hard = {}, used = {} } = quota.status ?? {};
  const name = quota.metadata.name ?? '';
  const limited = Object.keys(hard).filter((limit) => isQuotaResourceOf(resource, limit));
  const refuse = (why: string): Status =>
    forbidden(call.info.resource as Resource, call.object?.metadata.name ?? '', why);
  const standingOf = (limit: string): BrokenLimit => ({
    resource: limit,
    used: used[limit] ?? '0',
    hard: hard[limit] ?? '0',
  });
  const missing = resource === 'pods' ? unnamed(call.object as Pod, limited) : [];
  if (missing.length > 0) {
    const list = missing.map(({ limit, names }) => `${limit} for: ${names.join(',')}`).join('; ');
    return withCause(refuse(`failed quota: ${name}: must specify ${list}`), {
      kind: 'quota',
      quota: name,
      limits: missing.map(({ limit }) => standingOf(limit)),
      containers: [...new Set(missing.flatMap(({ names }) => names))],
    });
  }
  const unknown = limited.filter((limit) => used[limit] === undefined);
  if (unknown.length > 0)
    return refuse(
      `status unknown for quota: ${name}, resources: ${unknown.sort((a, b) => (a < b ? -1 : 1)).join(',')}`,
    );
  const next = addUsage(used, added, hard);
  const exceeded = [...added.keys()]
    .filter((limit) => hard[limit] !== undefined)
    .filter(
      (limit) => compareQuantities(parseQuantity(next[limit] ?? '0'), parseQuantity(hard[limit] ?? '0')) > 0,
    )
    .sort((a, b) => (a < b ? -1 : 1));
  if (exceeded.length === 0) return { ...quota, status: { hard, used: next } };
  const asked = Object.fromEntries([...added].map(([limit, amount]) => [limit, quantityText(amount)]));
  const why = `exceeded quota: ${name}, requested: ${listed(exceeded, asked)}, used: ${listed(exceeded, used)}, limited: ${listed(exceeded, hard)}`;
  const limits = exceeded.map((limit) => ({ ...standingOf(limit), requested: asked[limit] ?? '0' }));
  return withCause(refuse(why), { kind: 'quota', quota: name, limits, containers: [] });
}

function chargesOf(call: Call, world: StageWorld): readonly PrerequisiteWrite[] | Status {
  const { group, plural } = call.info.resource as Resource;
  const quotas = newestIn(call, world, QUOTAS.etcdPrefix, call.info.namespace) as readonly ResourceQuota[];
  if (quotas.length === 0) return [];
  const resource = qualifiedResource({ group, plural });
  const added = addedBy(call, resource, world.epochSeconds * 1_000_000 + world.nowUs);
  const charges: PrerequisiteWrite[] = [];
  for (const quota of quotas) {
    if (added.size === 0 || !matchesQuotaScopes(quota, resource, call.object as KubeObject)) continue;
    const next = charge(quota, call, resource, added);
    if (isRefusal(next)) return next;
    if (!jsonEqual(next.status, quota.status)) charges.push({ resource: QUOTAS, object: next });
  }
  return charges;
}

/** Lets a namespace use no more than its quotas allow. Models apiserver admission/plugin/resourcequota. */
export const resourceQuota: Stage = (call, world) => {
  if (!concerns(call)) return NO_STAGE_OUTPUT;
  const charges = chargesOf(call, world);
  if ('kind' in charges) return charges;
  return charges.length === 0 ? NO_STAGE_OUTPUT : { charges: [...call.charges, ...charges] };
};
