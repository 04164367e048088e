/** Time passes until a deadline. */
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { fact, type Fact } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { showTimeStrip } from '../../narration/direction.ts';
import type { Countdown } from '../../shapes/poses/pose.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { exitCodeOf, plain, SIGKILL_EXIT_CODE } from '../poses/fields.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { citedNameOf, versionAfter } from './write-facts.ts';
import { accountOf, isAbandoned, keysOf, senderOf } from './sender.ts';

import '../../cluster-model/texts.ts';

const SECOND_IN_US = 1_000_000;
/** A shorter wait is not worth a step. */
const NOTICEABLE_IN_US = 3 * SECOND_IN_US;

const secondsBetween = (fromUs: number, toUs: number): number => Math.round((toUs - fromUs) / SECOND_IN_US);

/** From a write until the request that ends a wait. */
const waitBetween = (start: Write, end: Write): Fact<number> =>
  fact(secondsBetween(start.event.atUs, end.request.atUs), observed(start.event, end.request));

const countdown = (
  seconds: number,
  [start, share]: readonly [number, number],
  label: string,
  t: Translate,
): Countdown => ({
  kind: 'countdown',
  value: t('stage.seconds', { seconds }),
  start,
  share,
  label,
});

/** `mark` set the Pod's deletionTimestamp. */
export function gracePeriodOf({ key, object, event }: Write, us: number, t: Translate): Shot['openPod'] {
  const total = object.metadata.deletionGracePeriodSeconds ?? 0;
  const left = Math.max(0, total - secondsBetween(event.atUs, us));
  return total === 0
    ? undefined
    : { key, inside: countdown(left, [1, left / total], left > 0 ? t('stage.untilKill') : 'SIGKILL', t) };
}

function shutdown(mark: Write, removal: Write): Motion {
  const pod = removal.object as Pod;
  const grace = mark.object.metadata.deletionGracePeriodSeconds ?? 0;
  const taken = waitBetween(mark, removal);
  const wasKilled = exitCodeOf(pod) === SIGKILL_EXIT_CODE && taken.value >= grace;
  const seconds = wasKilled ? fact(grace, versionAfter(mark)) : taken;
  const why = wasKilled
    ? 'killed'
    : pod.spec.containers.some(({ lifecycle }) => lifecycle?.preStop)
      ? 'shutdown.hook'
      : 'shutdown';
  return {
    atUs: removal.request.atUs,
    writes: [],
    show: (_, t) => ({
      chapter: 'stop',
      ...caption(wasKilled ? 'killed' : 'shutdown', why, { name: citedNameOf(mark), seconds }),
      subjects: [mark.key],
      openPod: gracePeriodOf(mark, removal.request.atUs, t),
    }),
  };
}

function tolerationWait(taint: Write, evictions: readonly Write[], end: Write): Motion {
  const { key } = taint;
  return {
    atUs: end.request.atUs,
    writes: [],
    show: () => ({
      chapter: 'wait',
      ...caption('toleration', 'toleration', { seconds: waitBetween(taint, end), name: citedNameOf(taint) }),
      subjects: keysOf(evictions),
      picture: showTimeStrip(key, key, ...keysOf(evictions)),
    }),
  };
}

/** The Pod garbage collector gives a deleted Node time to come back. */
function quarantine(removal: Write, writes: Writes): Motion {
  const { key, object } = removal;
  const [end] = writes;
  const seconds = waitBetween(removal, end);
  return {
    atUs: end.request.atUs,
    writes: [],
    show: (_, t) => ({
      chapter: 'wait',
      ...caption('quarantine', 'quarantine', { seconds, name: citedNameOf(removal) }),
      subjects: keysOf(writes),
      sources: [key],
      fields: new Map(keysOf(writes).map((pod) => [pod, [plain('nodeName', nameOf(object))]])),
      controllers: {
        ...senderOf(end, t).opens.controllers,
        inside: countdown(seconds.value, [0, 1], t('stage.quarantine', { name: nameOf(object) }), t),
      },
    }),
  };
}

/** The wait that ends with one of `writes`, if there is one. `all` are the writes of the story. */
export function waitBefore(writes: Writes, all: readonly Write[]): Motion | undefined {
  const write = writes.at(-1) as Write;
  const { effect, object, request } = write;
  const earlier = (test: (one: Write) => boolean) =>
    all.findLast((one) => request.atUs - one.event.atUs > NOTICEABLE_IN_US && test(one));
  if (effect === 'remove' && request.from.startsWith('kubelet/')) {
    const mark = earlier((one) => one.object.metadata.uid === object.metadata.uid && one.effect === 'mark');
    return mark && (writes.length === 1 || !isSystemObject(object)) ? shutdown(mark, write) : undefined;
  }
  const node = `nodes/${(object as Pod).spec?.nodeName}`;
  const removal = isAbandoned(write) && earlier((one) => one.key === node && one.effect === 'remove');
  if (removal) return quarantine(removal, writes);
  if (accountOf(write) !== 'node-controller') return undefined;
  const taint = effect === 'mark' ? earlier((one) => one.effect === 'update' && one.key === node) : undefined;
  return taint && tolerationWait(taint, writes, write);
}
