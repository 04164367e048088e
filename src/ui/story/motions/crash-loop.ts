/** The restarts that follow a container's first exit, as one step on a time strip. */
import type { Pod } from '../../../kube/types/pod.ts';
import { factsOf } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { showTimeStrip } from '../../narration/direction.ts';
import type { Episode } from '../episode.ts';
import type { Motion } from '../poses/motion.ts';
import { nameOf } from '../poses/names.ts';
import { caption } from '../texts.ts';
import { crashLoopOf } from '../writes/crash-loop.ts';

/** Leaves time for the Outcome. */
const BEFORE_END_IN_US = 20_000;

/** One motion for all Pods, which shows the first of them. */
export function crashLoopMotions({ trace, writes, untilUs }: Episode): readonly Motion[] {
  const failures = writes.filter(({ effect }) => effect === 'fail');
  const firsts = failures.filter((write) => failures.find(({ key }) => key === write.key) === write);
  const loops = firsts.flatMap(({ key, event }) => {
    const pod = trace.objectAt(key, untilUs)?.object as Pod | undefined;
    const loop = pod && crashLoopOf(trace, pod, untilUs);
    return loop ? { key, pod, loop, afterId: event.id } : [];
  });
  // The Outcome is about the same Pod.
  const [shown] = loops.toSorted((a, b) => compareNames(a.key, b.key));
  if (shown === undefined) return [];
  const { key, pod, loop } = shown;
  const startId = Math.max(...loops.map(({ afterId }) => afterId));
  // A Service lists the Pod again whenever its container runs for a moment.
  const isRepetition = (write: Write) =>
    loops.some((one) => one.key === write.key && write.event.id > one.afterId) ||
    (write.effect === 'endpoints' &&
      write.event.id > startId &&
      loops.some((one) => one.key === write.cause?.key));
  const params = factsOf({ name: nameOf(pod), restarts: loop.restarts }, stored(key, pod));
  return [
    {
      atUs: untilUs - BEFORE_END_IN_US,
      writes: writes.filter(isRepetition),
      show: () => ({
        chapter: 'run',
        ...caption('loop', 'loop', params),
        subjects: [key],
        picture: showTimeStrip(key, key),
      }),
    },
  ];
}
