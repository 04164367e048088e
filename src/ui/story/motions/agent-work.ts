/** Adds to a Pod's write what led to it: its sender's work, or why its record goes at once. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citedText } from '../../../protocol/cited-text.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import type { Followed, Motion, Shot } from '../poses/motion.ts';
import { plain, statusTextOf } from '../poses/fields.ts';
import { hasGivenUp } from './retries.ts';
import { deliveriesOf, isAbandoned, placeOf, watchTrail } from './sender.ts';

/** A close-up has shown the details in earlier steps. */
export function notesOf({ effect, object, request }: Write, t: Translate): NonNullable<Followed['notes']> {
  if (effect === 'bind' && placeOf(request.from) === 'scheduler')
    return {
      scheduler: {
        text: t('scene.choice.picked', { node: (object as Pod).spec.nodeName ?? '' }),
        tone: 'good',
      },
    };
  if (effect === 'ready') return { kubelet: { text: t('scene.kubelet.isReady'), tone: 'good' } };
  return effect === 'fail' && !hasGivenUp(object as Pod)
    ? { kubelet: { text: t('scene.kubelet.backOff'), tone: 'warning' } }
    : {};
}

/** The caption says that nothing replaces a Pod without an owner. */
const withoutOwners = ({ fields }: Shot, cluster: Snapshot, t: Translate): NonNullable<Shot['fields']> =>
  new Map(
    [...(fields ?? [])].map(([key, own]) => {
      const blank: Field = { name: 'ownerReferences', value: t('stage.none'), look: 'blank' };
      return [key, cluster.get(key)?.metadata.ownerReferences ? own : [...own, blank]];
    }),
  );

/** Why kube-apiserver removes a Pod's record without waiting for a kubelet. */
function promptnessOf({ effect, object, request }: Write): 'unbound' | 'finished' | 'graceless' | undefined {
  const pod = object as Pod;
  if (
    effect !== 'remove' ||
    pod.kind !== 'Pod' ||
    request.verb !== 'DELETE' ||
    placeOf(request.from) === 'nodes'
  )
    return undefined;
  if (!pod.spec.nodeName) return 'unbound';
  if (isPodTerminal(pod)) return 'finished';
  return pod.spec.terminationGracePeriodSeconds === 0 ? 'graceless' : undefined;
}

/** Each such Pod says why on its record, and the caption does if it is true of all. */
function withPromptness(writes: readonly Write[], shot: Shot, cluster: Snapshot, t: Translate): Shot {
  const [first, ...rest] = writes.filter((write) => shot.subjects.includes(write.key) && promptnessOf(write));
  if (first === undefined || isAbandoned(first)) return shot;
  const [{ fields = [], trails = [] }, cause] = [shot, promptnessOf(first)];
  const stamps = [first, ...rest].map((write): readonly [string, readonly Field[]] => {
    const own = promptnessOf(write);
    const gone: Field = { name: '', value: t('stage.gone'), look: 'stamp' };
    return own === 'finished'
      ? [write.key, [gone, plain('status', statusTextOf(write.object))]]
      : [write.key, [{ ...gone, name: t.say({ code: `stage.prompt.${own}` }) }]];
  });
  const isAll =
    stamps.length === shot.subjects.length && rest.every((write) => promptnessOf(write) === cause);
  const isUntold = cause === 'graceless' && trails.every(({ place }) => place !== 'nodes');
  return {
    ...shot,
    ...(isAll && { why: citedText(`stage.prompt.${cause}.why`) }),
    fields: new Map([...fields, ...stamps]),
    trails: [
      ...trails,
      ...(isUntold ? watchTrail(deliveriesOf(cluster, [first, ...rest], 'kubelet'), cluster) : []),
    ],
  };
}

export function withAgentWork(motion: Motion): Motion {
  const [first] = motion.writes;
  if (!first || motion.writes.every(({ object }) => object.kind !== 'Pod')) return motion;
  return {
    ...motion,
    show(cluster, t) {
      const shot = withPromptness(motion.writes, motion.show(cluster, t), cluster, t);
      if (shot.followed) return { ...shot, followed: { notes: notesOf(first, t), ...shot.followed } };
      return shot.why.code === 'stage.stopped.bare.why'
        ? { ...shot, fields: withoutOwners(shot, cluster, t) }
        : shot;
    },
  };
}
