/** A controller compares the number of Pods that it wants with those that it has. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { countOf, fact } from '../../../protocol/cited-text.ts';
import { observed, stored } from '../../../protocol/evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { countOf as amountOf } from '../../../protocol/reason.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Slots } from '../../shapes/poses/pose.ts';
import type { Writes } from '../writes/causal-groups.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { specOf } from '../poses/fields.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion } from '../poses/motion.ts';
import { senderOf, watchTrail } from './sender.ts';

/** For a picture of an instant at which the controller decides nothing, as in a lesson. */
function desiredOf(owner: KubeObject, cluster: Snapshot): number {
  const { replicas = 1, parallelism = 1, completions = parallelism } = specOf(owner);
  if (owner.kind !== 'Job') return replicas;
  return Math.min(
    parallelism,
    completions - cluster.podsOf(owner).filter(({ status }) => status?.phase === 'Succeeded').length,
  );
}

/** The owner whose count some writes correct, if they have exactly one. */
export function countedOwnerOf(writes: Writes, cluster: Snapshot): KeyedObject | undefined {
  const [first] = writes;
  const rule = first.request.reason?.rule;
  const isCounting =
    (rule === 'pods' || rule === 'ordinals') && (first.effect === 'create' || first.effect === 'mark');
  const owners = new Set(
    writes.filter(({ object }) => object.kind === 'Pod').map(({ object }) => cluster.ownerOf(object)),
  );
  return isCounting && owners.size === 1 ? [...owners][0] : undefined;
}

/** `request` is the one that the controller sends because of the comparison. */
export const slotsOf = (
  { key, object: owner }: KeyedObject,
  cluster: Snapshot,
  t: Translate,
  request?: HopEvent,
): Slots => ({
  kind: 'slots',
  evidence: request?.reason ? observed(request) : stored(key, owner),
  desired: request?.reason ? amountOf(request.reason.wanted) : desiredOf(owner, cluster),
  pods: cluster
    .podsOf(owner)
    .filter(isPodActive)
    .map((pod) => ({ name: nameOf(pod), ...citePod(pod) })),
  colour: cluster.colourOf(owner),
  words: {
    empty: t('stage.noPod'),
    extra: t('stage.extra'),
    desired: t('stage.desired'),
    actual: t('stage.actual'),
  },
});

/** A program outside the control plane gets the watch event that it reacts to. */
export const notification = (write: Write, event: HopEvent): Motion => ({
  atUs: event.dueAtUs,
  writes: [],
  show(cluster, t) {
    const { actor, opens } = senderOf(write, t);
    const object = cluster.get(event.subject) ?? write.object;
    const version = cluster.evidenceOf(event.subject);
    return {
      chapter: 'reconcile',
      ...caption('notice', 'notice', {
        actor,
        n: countOf([version]),
        kind: fact(object.kind, version),
        name: fact(nameOf(object), version),
      }),
      subjects: [event.subject],
      trails: watchTrail([event], cluster),
      ...opens,
    };
  },
});

/** `writes` are those that follow from the comparison. */
export const comparison = ([write, ...rest]: Writes, { key, object }: KeyedObject): Motion => ({
  atUs: write.request.atUs,
  writes: [],
  show(cluster, t) {
    const { actor, opens } = senderOf(write, t);
    const slots = slotsOf({ key, object }, cluster, t, write.request);
    // The extra Pods are those that the controller goes on to delete.
    const doomed = new Set([write, ...rest].map((one) => nameOf(one.object)));
    const pods = slots.pods.toSorted((a, b) => Number(doomed.has(a.name)) - Number(doomed.has(b.name)));
    const inside = { ...slots, pods };
    const hasTerminating = cluster.podsOf(object).some(({ metadata }) => metadata.deletionTimestamp);
    return {
      chapter: 'reconcile',
      ...caption('compare', hasTerminating ? 'compare.terminating' : 'compare', {
        actor,
        desired: fact(slots.desired, slots.evidence),
        actual: countOf(pods.map(({ evidence }) => evidence)),
      }),
      subjects: [key],
      trails: watchTrail([write.trigger], cluster),
      controllers: { ...opens.controllers, inside },
    };
  },
});
