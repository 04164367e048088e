/** The claims that make the scheduler reject a Pod before it checks any node. */
import { conditionOf } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { readFitError } from '../../../scheduling/framework/read-fit-error.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { statusField } from '../poses/fields.ts';

export const awaitsClaim = ({ status }: Pod): boolean =>
  readFitError(conditionOf(status, 'PodScheduled')?.message).blamesClaim;

/** Their keys. A claim that the story creates later is not missing. */
export function waitingClaimsOf({ effect, object }: Write, { index, written }: Snapshot): readonly string[] {
  const pod = object as Pod;
  if (effect !== 'unschedulable' || !awaitsClaim(pod)) return [];
  return claimKeysOf(pod)
    .map((claim) => `persistentvolumeclaims/${claim}`)
    .filter((key) => {
      const claim = index.get(key);
      return claim ? statusField(claim)?.value !== 'Bound' : !written.includes(key);
    });
}
