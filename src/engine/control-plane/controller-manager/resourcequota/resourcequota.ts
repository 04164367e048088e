/**
 * The ResourceQuota controller: counts what a namespace uses. The API server adds to the count itself when it lets something in; this one starts it, and
 * takes away what is gone. Models resourcequota/resource_quota_controller.go and resource_quota_monitor.go.
 */
import { prefixEnd } from '../../../../base/collections/sorted-map.ts';
import { qualifiedResource, resources } from '../../../../kube/kinds/kinds.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { compareQuantities, parseQuantity } from '../../../../kube/notation/quantity.ts';
import { addUsage, isQuotaResourceOf, matchesQuotaScopes, usageOf } from '../../../../kube/pods/quota.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { ResourceQuota } from '../../../../kube/types/policy.ts';
import { jsonEqual, keyOf, type ResourceList } from '../../../../kube/json/value.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { isCustomInformer } from '../custom-kinds.ts';
import type { ObjectChange } from '../owned-objects.ts';

/** Whether a change frees something: an object is gone, or a Pod has ended. */
function frees(change: ObjectChange): boolean {
  if (change.type === 'delete') return true;
  if (change.type !== 'update' || change.informer !== 'pods') return false;
  return isPodTerminal(change.object as Pod) && !isPodTerminal(change.old as Pod);
}

function keysFor(change: Change, caches: InformerSet): readonly string[] {
  if (change.type === 'synced') return [];
  if (change.informer === 'resourcequotas') {
    const isNews =
      change.type === 'add' ||
      (change.type === 'update' && !jsonEqual(change.old['spec'], change.object['spec']));
    return isNews ? [change.key] : [];
  }
  const { namespace } = change.object.metadata;
  const quotas = storeOf(caches, 'resourcequotas');
  if (quotas.size === 0 || !namespace || !frees(change)) return [];
  const prefix = `${namespace}/`;
  return quotas.range(prefix, prefixEnd(prefix)).map(([key]) => key);
}

/** Everything that can be counted: `deployments.apps` with the name of its informer. */
function countable({ caches }: View<null>): readonly (readonly [resource: string, informer: string])[] {
  const custom = caches.informers.keys().filter(isCustomInformer);
  return [
    ...resources.map((resource) => [qualifiedResource(resource), resource.plural] as const),
    ...custom.map((name) => [name, name] as const),
  ];
}

/** What the namespace uses of the limited resources. Only kinds that the quota is about are looked at. */
function usedOf(quota: ResourceQuota, hard: ResourceList, view: View<null>): ResourceList {
  const prefix = `${quota.metadata.namespace}/`;
  const unixUs = view.epochSeconds * 1_000_000 + view.nowUs;
  let used: ResourceList = Object.fromEntries(Object.keys(hard).map((name) => [name, '0']));
  for (const [name, informer] of countable(view)) {
    if (!Object.keys(hard).some((limit) => isQuotaResourceOf(name, limit))) continue;
    for (const [, object] of cacheOf(view, informer).range(prefix, prefixEnd(prefix)))
      if (matchesQuotaScopes(quota, name, object)) used = addUsage(used, usageOf(name, object, unixUs), hard);
  }
  return used;
}

function isSame(a: ResourceList, b: ResourceList | undefined): boolean {
  const names = Object.keys(a);
  return (
    b !== undefined &&
    names.length === Object.keys(b).length &&
    names.every((name) => {
      const other = b[name];
      return (
        other !== undefined && compareQuantities(parseQuantity(a[name] ?? ''), parseQuantity(other)) === 0
      );
    })
  );
}

function reconcile(key: string, view: View<null>): Plan {
  const quota = cacheOf<ResourceQuota>(view, 'resourcequotas').get(key);
  if (quota === undefined) return NOTHING_TO_DO;
  const hard = quota.spec?.hard ?? {};
  const used = usedOf(quota, hard, view);
  const saw = Object.keys(hard).map((name) => `${name}: ${used[name]} of ${hard[name]}`);
  if (jsonEqual(hard, quota.status?.hard) && isSame(used, quota.status?.used)) return { batches: [], saw };
  const { namespace, name } = quota.metadata;
  const put: Action = {
    method: 'PUT',
    path: `/api/v1/namespaces/${namespace}/resourcequotas/${name}/status`,
    body: { ...quota, status: { hard, used } },
    subject: `resourcequotas/${keyOf(quota)}`,
  };
  return { batches: [{ actions: [put] }], saw };
}

export const resourceQuotaController: Controller<null> = {
  name: 'resourcequota',
  workers: 5,
  informers: ['resourcequotas'],
  hearsAll: true,
  waitsForOwnWrites: true,
  initial: null,
  observe: (memory, change, caches) => ({ memory, keys: keysFor(change, caches) }),
  reconcile,
};
