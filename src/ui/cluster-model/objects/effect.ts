/** What a write does to its object. Routine status writes have no effect, and are not shown. */
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import { conditionOf, isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { SELECTED_NODE } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice } from '../../../kube/types/service.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { ephemeralOf } from './ephemeral.ts';
import { fieldChanges } from './field-changes.ts';

export type Effect =
  | 'create'
  | 'update'
  | 'mark'
  | 'remove'
  | 'status'
  | 'endpoints'
  | 'bind'
  | 'unschedulable'
  | 'ready'
  | 'unready'
  | 'finish'
  | 'ephemeral'
  | 'fail';

/** The picture derives their status from their Pods. */
const COUNTED = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|PodDisruptionBudget)$/;
/** States that a Job passes through at once. */
const TRANSIENT = /^(?:SuccessCriteriaMet|FailureTarget|Running)$/;
const ROUTINE =
  /^metadata\.(?:annotations|finalizers)|^spec\.(?:finalizers|claimRef|volumeName|taints\[.*:NoSchedule)/;

export const isFailing = (object: KubeObject): boolean =>
  object.kind === 'Pod' && ['warning', 'failed'].includes(objectStatus(object)?.glyph ?? '');

export const isUnschedulable = (pod: Pod): boolean =>
  conditionOf(pod.status, 'PodScheduled')?.status === 'False';

export const readyAddressesOf = (slice: KubeObject | undefined): readonly string[] =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? [])
    .flatMap(({ addresses, conditions }) => (conditions?.ready === false ? [] : addresses))
    .toSorted();

const containerStatusesOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/**
 * The kubelet has replaced a running container with an equal one, as it does when a probe fails. It reports a crash
 * before the restart, so that is not one of these.
 */
export function isRestart({
  before,
  after,
}: Readonly<Record<'before' | 'after', KubeObject | undefined>>): boolean {
  if (before?.kind !== 'Pod' || after === undefined) return false;
  const earlier = containerStatusesOf(before as Pod);
  return containerStatusesOf(after as Pod).some(({ name, restartCount = 0, state, image, resources }) => {
    const old = earlier.find((one) => one.name === name);
    return (
      old?.state?.running !== undefined &&
      state?.running !== undefined &&
      restartCount > (old.restartCount ?? 0) &&
      jsonEqual([image, resources], [old.image, old.resources])
    );
  });
}

/** The kubelet has replaced a container with one that runs another image. */
export function hasNewImage({
  before,
  after,
}: Readonly<Record<'before' | 'after', KubeObject | undefined>>): boolean {
  if (before?.kind !== 'Pod' || after === undefined) return false;
  const earlier = containerStatusesOf(before as Pod);
  return containerStatusesOf(after as Pod).some(({ name, restartCount = 0, state, image }) => {
    const old = earlier.find((one) => one.name === name);
    return state?.running !== undefined && restartCount > (old?.restartCount ?? 0) && image !== old?.image;
  });
}

function movesEphemeral(before: Pod, after: Pod): boolean {
  const [was, now] = [ephemeralOf(before), ephemeralOf(after)];
  return now !== undefined && now.phase !== 'starting' && now.phase !== was?.phase;
}

function podEffect(before: Pod, after: Pod): Effect | undefined {
  const turns = (test: (pod: Pod) => unknown) => !test(before) && Boolean(test(after));
  if (after.metadata.deletionTimestamp) return undefined;
  if (turns(({ spec }) => spec.nodeName)) return 'bind';
  if (turns(isUnschedulable)) return 'unschedulable';
  if (turns(isPodTerminal)) return 'finish';
  if (movesEphemeral(before, after)) return 'ephemeral';
  if (isRestart({ before, after })) return 'fail';
  if (isFailing(after)) return objectStatus(before)?.word === objectStatus(after)?.word ? undefined : 'fail';
  if (turns(isPodReady) || (isPodReady(after) && hasNewImage({ before, after }))) return 'ready';
  return turns((pod) => objectStatus(pod)?.word.endsWith(' Running')) ? 'unready' : undefined;
}

function statusEffect(before: KubeObject, after: KubeObject): Effect | undefined {
  if (after.kind === 'Pod') return podEffect(before as Pod, after as Pod);
  const word = objectStatus(after)?.word;
  return word === undefined ||
    word === objectStatus(before)?.word ||
    COUNTED.test(after.kind) ||
    TRANSIENT.test(word)
    ? undefined
    : 'status';
}

/** A Job gets its default labels with its first status, which does not count. */
const hasNewValues = (before: KubeObject, after: KubeObject, isOwn: boolean): boolean =>
  (isOwn || jsonEqual(before['status'], after['status'])) &&
  fieldChanges(before, after).some(
    ({ path }) => isOwn || !ROUTINE.test(path) || path.endsWith(SELECTED_NODE),
  );

/** Every write of the user's own has an effect. */
export function effectOf(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  isOwn: boolean,
): Effect | undefined {
  if (after === undefined) return 'remove';
  if (after.kind === 'EndpointSlice' && !isOwn)
    return before && readyAddressesOf(before).join() === readyAddressesOf(after).join()
      ? undefined
      : 'endpoints';
  if (before === undefined) return 'create';
  if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp) return 'mark';
  const [isChanged, status] = [hasNewValues(before, after, isOwn), statusEffect(before, after)];
  if (isOwn && isChanged && status !== 'bind') return 'update';
  // An approval changes nothing but the status.
  const isDecision = isOwn && !jsonEqual(before['status'], after['status']);
  return status ?? (isChanged || isDecision ? 'update' : undefined);
}
