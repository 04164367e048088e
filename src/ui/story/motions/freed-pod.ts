/** A command changes the cluster so that a Pending Pod can be scheduled. */
import { formatLabels } from '../../../kube/notation/labels.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citedText, fact } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import { isUnschedulable } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { labelKeysOf } from '../poses/constraints.ts';
import { plain, statusField } from '../poses/fields.ts';
import type { Motion } from '../poses/motion.ts';
import { nameOf, shortLabels } from '../poses/names.ts';
import { placeOf } from './sender.ts';

/** The Bindings of the Pods that were unschedulable before the story began. */
export const freedPodsOf = (writes: readonly Write[]): readonly Write[] =>
  writes.filter(
    (write) =>
      write.effect === 'bind' &&
      placeOf(write.request.from) === 'scheduler' &&
      isUnschedulable(write.before as Pod) &&
      writes.find(({ key }) => key === write.key) === write,
  );

function constraintOf(pod: Pod): Field | undefined {
  const { nodeSelector, affinity } = pod.spec;
  if (nodeSelector)
    return { ...plain('nodeSelector', shortLabels(formatLabels(nodeSelector))), look: 'label' };
  const [key] = affinity?.nodeAffinity ? labelKeysOf(pod) : [];
  return key === undefined ? undefined : { ...plain('nodeAffinity', shortLabels(key)), look: 'label' };
}

/** Shows the waiting Pod beside the user's change to a node. */
export function withWaitingPod(motion: Motion, { key, before }: Write): Motion {
  const [first] = motion.writes;
  if (!first?.isOwn || first.object.kind !== 'Node') return motion;
  const pod = before as Pod;
  const fields = [constraintOf(pod), statusField(pod)].filter((field) => field !== undefined);
  return {
    ...motion,
    show(cluster, t) {
      const shot = motion.show(cluster, t);
      return {
        ...shot,
        why: citedText('stage.freed.why', { name: fact(nameOf(pod), stored(key, pod)) }),
        sources: [...(shot.sources ?? []), key],
        fields: new Map([...(shot.fields ?? []), [key, fields]]),
      };
    },
  };
}
