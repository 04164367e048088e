/** Plays recorded cases of the status of PodDisruptionBudgets. */
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { PodDisruptionBudget, PodDisruptionBudgetStatus } from '../../../../../kube/types/policy.ts';
import { jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import { statusOf } from '../../testing/plan.ts';
import { viewOf } from '../../testing/view.ts';
import { disruptionController } from '../disruption.ts';

interface In {
  readonly budget: PodDisruptionBudget;
  readonly owners: readonly KubeObject[] | null;
  readonly pods: readonly Pod[] | null;
}

/** The status that the controller writes for a budget over these Pods and their owners. */
export function statusFor({ budget, owners, pods }: In): PodDisruptionBudgetStatus | undefined {
  const of = (kind: string) => (owners ?? []).filter((owner) => owner.kind === kind);
  const view = viewOf(disruptionController, {
    replicasets: of('ReplicaSet'),
    statefulsets: of('StatefulSet'),
    pods: pods ?? [],
    poddisruptionbudgets: [budget],
  });
  return statusOf(disruptionController.reconcile('default/pdb', view));
}

const timeless = (status: PodDisruptionBudgetStatus | undefined) =>
  JSON.parse(
    JSON.stringify({
      ...status,
      conditions: status?.conditions?.map((condition) => ({ ...condition, lastTransitionTime: undefined })),
    }),
  ) as object;

export function pdb(input: In, out: { readonly status: PodDisruptionBudgetStatus }): unknown {
  const mine = timeless(statusFor(input));
  return jsonEqual(mine, timeless(out.status)) ? undefined : mine;
}
