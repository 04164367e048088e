import { tolerates } from '../../../kube/pods/tolerations.ts';
import type { Taint } from '../../../kube/types/node.ts';
import type { Toleration } from '../../../kube/types/pod.ts';

export { tolerates };

/** Taints that keep a Pod off a node, unlike `PreferNoSchedule`. */
export const isDoNotScheduleTaint = ({ effect }: Pick<Taint, 'effect'>): boolean =>
  effect === 'NoSchedule' || effect === 'NoExecute';

/** The first taint for which `counts` holds and that nothing tolerates. */
export function untolerated(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
  counts: (taint: Taint) => boolean,
): Taint | undefined {
  return taints.find(
    (taint) => counts(taint) && !tolerations.some((toleration) => tolerates(toleration, taint)),
  );
}
