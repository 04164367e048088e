/** The cluster role aggregation controller: a ClusterRole may be the sum of others. Models pkg/controller/clusterroleaggregation. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { jsonEqual, type KubeObject, type LabelSelector } from '../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { missingReason } from '../../../client-go/reasons.ts';

interface ClusterRole extends KubeObject {
  readonly aggregationRule?: { readonly clusterRoleSelectors?: readonly LabelSelector[] };
  readonly rules?: readonly unknown[] | null;
}

/** Names of the roles that are sums. */
type Sums = SortedMap<true>;

function reconcile(key: string, view: View<Sums>): Plan {
  const roles = cacheOf<ClusterRole>(view, 'clusterroles');
  const role = roles.get(key);
  if (role?.aggregationRule === undefined) return NOTHING_TO_DO;
  const rules: unknown[] = [];
  for (const selector of role.aggregationRule.clusterRoleSelectors ?? []) {
    for (const [name, other] of roles) {
      if (name === key || !matchesLabelSelector(selector, other.metadata.labels)) continue;
      for (const rule of other.rules ?? [])
        if (!rules.some((known) => jsonEqual(known, rule))) rules.push(rule);
    }
  }
  if (jsonEqual(rules, role.rules ?? [])) return NOTHING_TO_DO;
  return {
    batches: [
      {
        actions: [
          {
            method: 'PUT',
            path: `/apis/rbac.authorization.k8s.io/v1/clusterroles/${key}`,
            body: { ...role, rules },
            subject: `clusterroles.rbac.authorization.k8s.io/${key}`,
            ignore: ['NotFound'],
          },
        ],
      },
    ],
    saw: [`comes to ${rules.length} rules`],
    reason: missingReason(role, 'rules', String(rules.length)),
  };
}

export const clusterRoleAggregationController: Controller<Sums> = {
  name: 'clusterrole-aggregation',
  workers: 5,
  informers: ['clusterroles'],
  initial: SortedMap.empty(),
  observe: (memory, change) => {
    if (change.type === 'synced') return { memory, keys: [] };
    const isSum = change.type !== 'delete' && (change.object as ClusterRole).aggregationRule !== undefined;
    const sums = isSum ? memory.with(change.key, true) : memory.without(change.key);
    return { memory: sums, keys: [...sums.keys()] };
  },
  reconcile,
};
