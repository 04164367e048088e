/** A disruption budget, in the same drawing as a rollout's limits. */

import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Limits } from '../../shapes/poses/pose.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { nameOf } from '../poses/names.ts';
import { podStateOf } from '../poses/nodes.ts';

interface BudgetStatus {
  readonly desiredHealthy?: number;
  readonly expectedPods?: number;
}

/** Of the budget that covers a Pod. */
export function budgetOf(key: string, cluster: Snapshot, t: Translate): Limits | undefined {
  const namespace = cluster.get(key)?.metadata.namespace ?? '';
  for (const budget of cluster.index.list('poddisruptionbudgets.policy', namespace)) {
    const covered = new Set(relationsFromObject(cluster.index, budget).map(({ to }) => to));
    if (!covered.has(key)) continue;
    const { desiredHealthy = 0, expectedPods = 0 } = (budget.object['status'] ?? {}) as BudgetStatus;
    const pods = cluster.index
      .list<Pod>('pods', namespace)
      .filter((pod) => covered.has(pod.key) && isPodActive(pod.object))
      .map(({ object }) => ({
        ...citePod(object),
        state: podStateOf(object),
        isOutdated: false,
        label: nameOf(object),
      }));
    return {
      kind: 'limits',
      evidence: cluster.evidenceOf(budget.key),
      colour: cluster.colourOf(cluster.get(key) as Pod),
      axis: '',
      ceiling: {
        count: Math.max(expectedPods, desiredHealthy),
        label: t('stage.expected', { count: expectedPods }),
        field: '',
      },
      floor: {
        count: desiredHealthy,
        label: t('stage.atLeast', { count: desiredHealthy }),
        field: `PodDisruptionBudget ${nameOf(budget.object)}`,
      },
      history: [pods.sort((a, b) => Number(a.state !== 'ready') - Number(b.state !== 'ready'))],
    };
  }
  return undefined;
}
