/** The Reason of a StatefulSet's or a DaemonSet's rolling update. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { DaemonSet, StatefulSet } from '../../../kube/types/workload.ts';
import type { ListReason } from '../../../protocol/reason.ts';
import { entriesOf, imageOf, listReason } from '../../client-go/reasons.ts';

/** `outdated` are the Pods that it replaces now. */
export const revisionReason = (owner: StatefulSet | DaemonSet, outdated: readonly Pod[]): ListReason =>
  listReason(
    'revision',
    owner,
    [{ name: imageOf(owner.spec.template) }],
    entriesOf(outdated, (pod) => ({ name: imageOf(pod), value: pod.metadata.name, mark: 'miss' })),
  );
