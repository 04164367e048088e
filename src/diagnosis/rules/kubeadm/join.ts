/** Machines that have not joined the cluster. */
import type { PartId } from '../../../protocol/ids.ts';
import type { MachineProblem } from '../../../protocol/machine-problem.ts';
import { causeAt, linkAt } from '../../findings.ts';
import { machineOf } from '../../outages.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';

/** Before `kubeadm join`, it is normal for the kubelet to exit because its configuration is missing. */
export function notJoined(
  part: PartId,
  { message }: MachineProblem,
  { objects }: Snapshot,
): Finding | undefined {
  const machine = machineOf(part);
  const isUnconfigured = message.includes('open /var/lib/kubelet/config.yaml: no such file');
  if (!isUnconfigured || objects.get(`nodes/${machine}`) !== undefined) return undefined;
  return {
    links: [linkAt(part, text('machine.not-joined', { machine }), 'kubectl get nodes')],
    rootCause: causeAt(part, text('cause.not-joined', { machine })),
  };
}
