/** Finds what a kubelet has tried, and how that ended, for the two arrows below its Reason. */
import { keyOf } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, type Evidence, observed, stateOf } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { Reason } from '../../../protocol/reason.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isKubeletWaiting } from '../../story/poses/reason.ts';

export interface Attempt extends Cited {
  /** Undefined while the kubelet waits for it. */
  readonly result: Evidence | undefined;
}

/** Calls to the runtime and phases of the Pod worker. Of the first that occurs, the latest counts. */
function namesOf({ rule, params }: Reason): readonly string[] {
  if (rule === 'mount') return ['SyncPod.MountingVolumes'];
  if (params?.['stage'] === 'unprobed') return ['Probe'];
  return params?.['stage'] === 'create'
    ? ['CreateContainer', 'SyncPod.StartingContainers']
    : ['StartContainer'];
}

/** Undefined if the kubelet has not tried it since the action `root`, as with a probe that is not due yet. */
export function attemptOf(
  reason: Reason,
  pod: Pod,
  { trace, us }: Snapshot,
  root: EventId,
): Attempt | undefined {
  const kubelet = `kubelet/${pod.spec.nodeName}`;
  const state = stateOf(kubelet, us);
  // A probe whose result does not change sends no message. Only the kubelet's state counts its runs.
  if (reason.rule === 'probe') return { evidence: state, result: state };
  const label = `${keyOf(pod)}/${reason.params?.['container']}`;
  const events = trace.eventsBetween(trace.eventById(root)?.atUs ?? 0, us);
  const latest = (name: string) =>
    events.findLast((event) =>
      event.kind === 'hop'
        ? event.from === kubelet && event.verb === name && event.label === label
        : event.kind === 'phase' &&
          event.part === kubelet &&
          event.to === name &&
          event.subject === keyOf(pod),
    );
  const pull = reason.params?.['stage'] === 'create' ? latest('PullImage') : undefined;
  const refusal = pull && trace.answerOf(pull.id);
  if (pull && refusal && refusal.verb !== 'ok')
    return { evidence: observed(pull), result: observed(refusal) };
  const tried = namesOf(reason).map(latest).find(Boolean);
  return tried && { evidence: observed(tried), result: isKubeletWaiting(reason) ? undefined : state };
}
