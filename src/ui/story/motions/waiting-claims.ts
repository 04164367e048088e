/** The claims that make the scheduler reject a Pod before it checks any node. */
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { statusField } from '../poses/fields.ts';

const CLAIM_PROBLEM =
  /^\S+ nodes are available: (?:pod has unbound immediate|waiting for ephemeral volume|persistentvolumeclaim ")/;

/** By the start of the scheduler's message, where no plugin of the user can put a reason. */
export const blamesClaim = (message = ''): boolean => CLAIM_PROBLEM.test(message);

/** Their keys. A claim that the story creates later is not missing. */
export function waitingClaimsOf({ effect, object }: Write, { index, written }: Snapshot): readonly string[] {
  const pod = object as Pod;
  if (effect !== 'unschedulable' || !pod.status?.conditions?.some(({ message }) => blamesClaim(message)))
    return [];
  return claimKeysOf(pod)
    .map((claim) => `persistentvolumeclaims/${claim}`)
    .filter((key) => {
      const claim = index.get(key);
      return claim ? statusField(claim)?.value !== 'Bound' : !written.includes(key);
    });
}
