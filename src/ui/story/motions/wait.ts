/** Time passes until a deadline. */
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { showTimeStrip } from '../../narration/direction.ts';
import { fieldOf, fieldText } from '../../cluster-model/objects/object-field.ts';
import type { Countdown } from '../../shapes/poses/pose.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import { leaseKeyOf } from '../../cluster-model/history/node-history.ts';
import { exitCodeOf, plain, SIGKILL_EXIT_CODE } from '../poses/fields.ts';
import { nameOf } from '../poses/names.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { accountOf, keysOf } from './sender.ts';

import '../../cluster-model/texts.ts';

const SECOND_IN_US = 1_000_000;
/** A shorter wait is not worth a step. */
const NOTICEABLE_IN_US = 3 * SECOND_IN_US;
const AFTER_FAULT_IN_US = 1000;

const secondsBetween = (fromUs: number, toUs: number): number => Math.round((toUs - fromUs) / SECOND_IN_US);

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
  const seconds = Math.min(grace, secondsBetween(mark.event.atUs, removal.request.atUs));
  const wasKilled = exitCodeOf(pod) === SIGKILL_EXIT_CODE && seconds === grace;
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
      ...caption(wasKilled ? 'killed' : 'shutdown', why, { name: nameOf(pod), seconds }),
      subjects: [mark.key],
      openPod: gracePeriodOf(mark, removal.request.atUs, t),
    }),
  };
}

/** A node's heartbeat is the renewal of its Lease. */
function leaseOf(node: string, cluster: Snapshot, t: Translate): Pick<Shot, 'sources' | 'fields'> {
  const key = leaseKeyOf(node);
  const lease = cluster.get(key);
  const field = lease && plain('renewTime', fieldText(t, fieldOf(lease, 'spec.renewTime').value, cluster.us));
  return field
    ? {
        sources: [key],
        fields: new Map([[key, [field]]]),
      }
    : {};
}

function heartbeatWait(faultUs: number, { key, object, request: { atUs } }: Write): Motion {
  const name = nameOf(object);
  return {
    atUs,
    writes: [],
    show({ trace }) {
      const renewal = trace.objectHistory(leaseKeyOf(name)).findLast((one) => one.atUs < atUs);
      const seconds = Math.floor((atUs - (renewal?.atUs ?? faultUs)) / SECOND_IN_US);
      return {
        chapter: 'wait',
        ...caption('heartbeat', 'heartbeat', { seconds, name }),
        subjects: [key],
        picture: showTimeStrip(key, key),
      };
    },
  };
}

function tolerationWait({ key, object, event }: Write, evictions: readonly Write[], end: Write): Motion {
  const seconds = secondsBetween(event.atUs, end.request.atUs);
  return {
    atUs: end.request.atUs,
    writes: [],
    show: () => ({
      chapter: 'wait',
      ...caption('toleration', 'toleration', { seconds, name: nameOf(object) }),
      subjects: keysOf(evictions),
      picture: showTimeStrip(key, key, ...keysOf(evictions)),
    }),
  };
}

/** The wait that ends with one of `writes`, if there is one. `all` are the writes of the story. */
export function waitBefore(
  writes: readonly Write[],
  all: readonly Write[],
  action: NoteEvent,
): Motion | undefined {
  const write = writes.at(-1) as Write;
  const { effect, key, object, request } = write;
  const earlier = (test: (one: Write) => boolean) =>
    all.findLast((one) => request.atUs - one.event.atUs > NOTICEABLE_IN_US && test(one));
  if (effect === 'remove' && request.from.startsWith('kubelet/')) {
    const mark = earlier((one) => one.key === key && one.effect === 'mark');
    return mark && (writes.length === 1 || !isSystemObject(object)) ? shutdown(mark, write) : undefined;
  }
  if (accountOf(write) !== 'node-controller') return undefined;
  if (effect === 'status' && action.code === 'root.fault') return heartbeatWait(action.atUs, write);
  const taint =
    effect === 'mark'
      ? earlier((one) => one.effect === 'update' && one.key === `nodes/${(object as Pod).spec.nodeName}`)
      : undefined;
  return taint && tolerationWait(taint, writes, write);
}

/** The kubelet of a node can no longer report. The step before it shows why. */
export const nodeFault = ({ atUs }: NoteEvent, name: string): Motion => ({
  atUs: atUs + AFTER_FAULT_IN_US,
  writes: [],
  show: (cluster, t) => ({
    chapter: 'fault',
    ...leaseOf(name, cluster, t),
    ...caption('fault', 'fault', { name }),
    subjects: [`nodes/${name}`],
  }),
});
