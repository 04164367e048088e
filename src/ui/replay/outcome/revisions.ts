/** The ReplicaSets of a rollout: which are old, and how their replicas change. */
import { observedAll } from '../../../protocol/evidence.ts';
import { imageOf, isOutdated, plain, revisionLabelOf, specOf } from '../../story/poses/fields.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { titleOf } from '../parts/title.ts';
import { rollbackOf } from './deed.ts';
import { type Entry, type Slot, unwrittenEntry } from './entry.ts';
import { distinct, isCrowded, isPod, latestOf, type Result, uidOf } from './result.ts';

/** Fewer scalings are one swap, and more steps do not fit into a card. */
const [SCALINGS_MIN, STEPS_MAX] = [4, 12];

const isSet = ({ object, owner, state }: Entry): boolean =>
  object.kind === 'ReplicaSet' && owner?.object.kind === 'Deployment' && state === 'stored';

const ownerUidOf = ({ metadata }: KubeObject): string | undefined => metadata.ownerReferences?.[0]?.uid;
const replicasOf = (set: KubeObject | undefined): number => specOf(set).replicas ?? 0;

const scalingsOf = ({ writes }: Result) =>
  writes.filter(
    ({ object, before, after }) =>
      object.kind === 'ReplicaSet' && after && replicasOf(before) !== replicasOf(after),
  );

/** One Deployment replaces its Pods over several rounds. */
export function isStepwise(result: Result): boolean {
  const scalings = scalingsOf(result);
  const owners = new Set(scalings.map(({ object }) => ownerUidOf(object)));
  return scalings.length >= SCALINGS_MIN && distinct(scalings).length > 1 && owners.size === 1;
}

/** Before the rollout, and after each scaling of any of its ReplicaSets. */
function stepsOf(set: Entry, result: Result): readonly number[] {
  const scalings = scalingsOf(result);
  const first = scalings.find((one) => uidOf(one) === uidOf(set));
  const all = [replicasOf(first ? first.before : set.object)];
  for (const one of scalings) all.push(uidOf(one) === uidOf(set) ? replicasOf(one.after) : (all.at(-1) ?? 0));
  const length = Math.min(all.length, STEPS_MAX);
  return Array.from({ length }, (_, i) => all[Math.round((i * (all.length - 1)) / (length - 1))] ?? 0);
}

/** The ReplicaSets that the story has left alone, but whose Pods are drawn. */
function untouchedOf(sets: readonly Entry[], owner: Entry, pods: readonly Entry[], result: Result): Entry[] {
  return distinct(pods.flatMap(({ object }) => result.cluster.ownerOf(object) ?? []))
    .filter((one) => ownerUidOf(one.object) === uidOf(owner) && sets.every(({ key }) => key !== one.key))
    .map((one) => ({ ...unwrittenEntry(one, [plain('replicas', replicasOf(one.object))], result), owner }));
}

/** Their names differ only in a hash, so an image or else a revision tells them apart. */
function named(sets: readonly Entry[], result: Result): readonly Entry[] {
  const { cluster, t } = result;
  const reused = rollbackOf(result);
  const isRollback = sets.some(({ key }) => key === reused?.key);
  const outdated = isRollback ? 'replacedSet' : 'oldSet';
  const current = isRollback ? 'reusedSet' : 'newSet';
  const isByImage = new Set(sets.map(({ object }) => imageOf(object))).size === sets.length;
  return sets.map((one) => {
    const latest = latestOf(one, cluster) ?? one.object;
    return {
      ...one,
      kind: t(`replay.outcome.${isOutdated(latest, cluster) ? outdated : current}`),
      title: (isByImage ? imageOf(latest) : revisionLabelOf(latest, cluster, t)) ?? titleOf(latest),
      fields: one.fields.filter(({ name, tone }) => !isByImage || name !== 'image' || tone !== undefined),
    };
  });
}

/** Changes nothing unless the path has the ReplicaSets of exactly one Deployment. */
export function withRevisions(slots: readonly Slot[], isSettled: boolean, result: Result): readonly Slot[] {
  const index = slots.findIndex(({ entries }) => entries.some(isSet));
  const [written = [], next = []] = index < 0 ? [] : slots.slice(index).map(({ entries }) => entries);
  const owner = written[0]?.owner;
  if (!owner || isCrowded(result) || !written.every((one) => isSet(one) && one.owner?.id === owner.id))
    return slots;
  const sets = named([...untouchedOf(written, owner, next.filter(isPod), result), ...written], result);
  if (sets.length < 2) return slots;
  const hasSteps = isSettled && isStepwise(result);
  const steps = sets.map((set) => (hasSteps ? stepsOf(set, result) : []));
  const max = Math.max(...steps.flat());
  const owned = (pod: Entry): Entry => {
    const i = sets.findIndex((set) => uidOf(set) === ownerUidOf(pod.object));
    const [set, counts = []] = [sets[i], steps[i]];
    if (set === undefined) return pod;
    const scalings = scalingsOf(result).filter((one) => uidOf(one) === uidOf(set));
    const evidence = observedAll(scalings.map(({ request }) => request)) ?? set.evidence;
    return { ...pod, owner: set, ...(hasSteps && { steps: { counts, max, evidence } }) };
  };
  // Each ReplicaSet's Pods are in its row.
  const rowOf = (pod: Entry) => sets.findIndex((set) => set === pod.owner);
  return slots.map((slot, i) => {
    if (i === index) return { ...slot, entries: sets };
    return i === index + 1
      ? { ...slot, entries: slot.entries.map(owned).toSorted((a, b) => rowOf(a) - rowOf(b)) }
      : slot;
  });
}
