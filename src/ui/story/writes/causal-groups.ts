/** Groups sibling writes, without ever putting an effect before its cause. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { conditionOf, isPodActive } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { isHook } from './hooks.ts';

export type Writes = readonly [Write, ...Write[]];

/** A controller's writes that are further apart are separate decisions. */
const SAME_DECISION_IN_US = 2_000_000;

/** A Pod that stops this much later gets a wait of its own, during which the others are already gone. */
const SAME_STOP_IN_US = 3_000_000;

const GARBAGE_COLLECTOR = 'system:serviceaccount:kube-system:generic-garbage-collector';
const POD_COLLECTOR = 'system:serviceaccount:kube-system:pod-garbage-collector';
const NAMESPACE_CONTROLLER = 'system:serviceaccount:kube-system:namespace-controller';

/** A Pod has it as its phase, and a Job as a condition. */
function hasFailed(object: KubeObject): boolean {
  const { status } = object as Pod;
  return status?.phase === 'Failed' || conditionOf(status, 'Failed') !== undefined;
}

/** Reports belong together however long they take. */
function gapMaxOf({ request, effect }: Write): number {
  if (request.from.startsWith('kubelet/')) return effect === 'remove' ? SAME_STOP_IN_US : Infinity;
  return effect === 'endpoints' ? Infinity : SAME_DECISION_IN_US;
}

/** One request marks one object and removes another, and the Pod garbage collector first reports a Pod as failed. */
function isJointDeletion({ isOwn, user, object, request, effect }: Write): boolean {
  if (isOwn) return request.verb === 'DELETE';
  return object.kind === 'Pod' && [GARBAGE_COLLECTOR, POD_COLLECTOR].includes(user) && effect !== 'update';
}

/** Equal for writes that one sentence describes. */
export function likenessOf(write: Write): string {
  const { request, user, effect, key, isOwn, object } = write;
  const sender = request.from.startsWith('kubelet/') ? 'kubelet' : user;
  if (isJointDeletion(write)) return `${sender},delete`;
  // A deletion spreads through the owners one level at a time.
  const level =
    !isOwn && (effect === 'mark' || effect === 'remove')
      ? [object.kind === 'Pod', object.kind === 'Namespace', request.verb]
      : '';
  const release = isReleaseSecretKey(key) && (effect !== 'create' || key);
  return [
    sender,
    effect,
    level,
    release,
    isOwn && effect === 'create' && isHook(object),
    isRestart(write),
    effect === 'finish' && hasFailed(object),
  ].join();
}

/** The key under which the latest group is noted in which a Pod of this Pod's app has ended. */
const lossKeyOf = ({ object }: Write): string => `loss ${appOf(object).id}`;

const isLoss = ({ object, before, after }: Write): boolean =>
  object.kind === 'Pod' &&
  before !== undefined &&
  isPodActive(before as Pod) &&
  !(after && isPodActive(after as Pod));

type GroupIndex = Map<Write | string | undefined, number>;

/** A write follows its cause and its object's earlier writes. A new Pod also follows those that its app has lost. */
function earliestOf(write: Write, indexOf: GroupIndex): number {
  let { cause } = write;
  while (cause !== undefined && !indexOf.has(cause)) cause = cause.cause;
  const isNewPod = write.effect === 'create' && write.object.kind === 'Pod';
  const earlier = [cause, write.key, ...(isNewPod ? [lossKeyOf(write)] : [])];
  return Math.max(...earlier.map((key) => indexOf.get(key) ?? 0));
}

const replicasIn = (object: KubeObject | undefined): number =>
  (object?.['spec'] as { readonly replicas?: number } | undefined)?.replicas ?? 0;

const growthOf = ({ before, after }: Write): number =>
  before && after ? replicasIn(after) - replicasIn(before) : 0;

/** The sum of a scale-up and a scale-down would explain the effects of neither. */
const reverses = (write: Write, group: Writes): boolean =>
  group.some((one) => one.key === write.key && growthOf(one) * growthOf(write) < 0);

/** A new replica count must not be drawn beside Pods that an earlier change has already replaced. */
const overtakes = (write: Write, group: Writes, groups: readonly Writes[]): boolean =>
  growthOf(write) !== 0 && group !== groups.at(-1) && group.some(({ key }) => key === write.key);

/** No group of the user's own writes spans one of `breaksUs`. */
export function causalGroups(writes: readonly Write[], breaksUs: readonly number[]): readonly Writes[] {
  const isApart = (write: Write, group: Writes) =>
    reverses(write, group) ||
    overtakes(write, group, groups) ||
    breaksUs.some((us) => group[0].request.atUs < us && us < write.request.atUs);
  const groups: [Write, ...Write[]][] = [];
  const indexOf: GroupIndex = new Map();
  for (const write of writes) {
    const likeness = likenessOf(write);
    let index = indexOf.get(likeness) ?? -1;
    const group = groups[index];
    const isClose = write.event.atUs - (group?.at(-1)?.event.atUs ?? 0) < gapMaxOf(write);
    const fits = group !== undefined && isClose && !(write.isOwn && isApart(write, group));
    if (fits && index >= earliestOf(write, indexOf)) group.push(write);
    else index = groups.push([write]) - 1;
    for (const key of [write, write.key, likeness]) indexOf.set(key, index);
    if (isLoss(write)) indexOf.set(lossKeyOf(write), Math.max(index, indexOf.get(lossKeyOf(write)) ?? 0));
  }
  return groups;
}

/** The garbage collector races the Namespace controller for a namespace's contents, which is one idea. */
export function withJointSweeps(groups: readonly Writes[]): readonly Writes[] {
  const isSweep = (group: Writes | undefined) =>
    group?.every(
      ({ effect, user, object }) =>
        effect === 'remove' &&
        object.kind !== 'Namespace' &&
        [NAMESPACE_CONTROLLER, GARBAGE_COLLECTOR].includes(user),
    );
  if (!groups.some(([{ user }]) => user === NAMESPACE_CONTROLLER)) return groups;
  const joined: Writes[] = [];
  for (const group of groups)
    joined.push(isSweep(group) && isSweep(joined.at(-1)) ? [...(joined.pop() as Writes), ...group] : group);
  return joined;
}
