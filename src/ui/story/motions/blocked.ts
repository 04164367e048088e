/** Marks the faults that make a Pod wait between two motions, and their ends. */

import type { Pod } from '../../../kube/types/pod.ts';
import { fact } from '../../../protocol/cited-text.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import { PACKING_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { type Blocker, blockerAt, type Dependency } from '../writes/blockers.ts';
import type { PodLife } from '../writes/pod-lives.ts';
import { clientNameOf } from './pod-messages.ts';
import { type PodMotion, podMotion, type PodMotionKind, worded, type Wording } from './pod-motion.ts';

/** A shorter wait is normal, whatever is broken. */
const WAIT_MIN_IN_US = 1_000_000;
const SPAN_IN_US = 100;
const SCHEDULING: readonly Dependency[] = ['scheduler', 'apiserver', 'etcd'];
const RUNNING: readonly Dependency[] = ['kubelet', 'runtime', 'apiserver', 'etcd'];
const BEFORE_KUBELET: ReadonlySet<PodMotionKind> = new Set([
  'bind',
  'deliver',
  'sandbox',
  'pull',
  'start',
  'delete',
  'terminate',
  'stop',
]);

/** The components that must work for the story to go on after a motion. */
function dependenciesAfter({ kind, writes: [write] }: PodMotion): readonly Dependency[] {
  if (kind === 'store') return (write?.object as Pod | undefined)?.spec.nodeName ? RUNNING : SCHEDULING;
  if (['enqueue', 'choose', 'preempt'].includes(kind)) return SCHEDULING;
  return BEFORE_KUBELET.has(kind) ? RUNNING : [];
}

function blockerMotion(
  kind: 'fault' | 'heal',
  life: PodLife,
  us: number,
  after: PodMotion,
  { fault: { fault }, component, part }: Blocker,
): PodMotion {
  const params = {
    part: fact(fault.kind === 'power-off' ? fault.machine : clientNameOf(part), stateOf(part, us)),
  };
  const wording: Wording =
    kind === 'heal' ? worded('wait.over', params) : [`wait.${fault.kind}`, `wait.${component}`, params];
  return podMotion(
    kind,
    life,
    { fromUs: us + 1, atUs: us + SPAN_IN_US, event: after.event },
    wording,
    (_, t) => {
      const note: Note =
        kind === 'heal'
          ? { text: t('scene.fault.over'), tone: 'good' }
          : {
              text: t.say({ code: `scene.fault.${component === 'etcd' ? 'quorum' : fault.kind}` }),
              tone: 'bad',
              icon: 'fault',
            };
      return {
        followed: {
          isUndelivered: after.kind === 'bind' || after.kind === 'store',
          notes: { [component === 'runtime' ? 'kubelet' : component]: note },
        },
      };
    },
  );
}

const usesBuiltInScheduler = ({ spec }: Pod): boolean =>
  [undefined, 'default-scheduler', PACKING_SCHEDULER].includes(spec.schedulerName);

export function withFaults(life: PodLife, motions: readonly PodMotion[]): readonly PodMotion[] {
  const { trace, pod, untilUs } = life;
  const all: PodMotion[] = [];
  const isBlocked = () => all.at(-1)?.kind === 'fault';
  let shown: Blocker | undefined;
  for (const [i, motion] of motions.entries()) {
    // A fault explains the wait better than a stall does.
    if (motion.kind !== 'stall' || !isBlocked()) all.push(motion);
    const next = motions[i + 1];
    const endUs = next === undefined || next.kind === 'stall' ? untilUs : next.fromUs;
    const changes = trace.faultHistory
      .map(({ atUs }) => atUs)
      .filter((us) => us > motion.atUs && us <= endUs);
    for (const us of [motion.atUs, ...changes]) {
      if (shown !== undefined && !trace.faultsAt(us).some(({ id }) => id === shown?.fault.id)) {
        all.push(blockerMotion('heal', life, us, motion, shown));
        shown = undefined;
      }
      const blocker = blockerAt(
        trace,
        us,
        dependenciesAfter(motion).filter((one) => one !== 'scheduler' || usesBuiltInScheduler(pod)),
        pod.spec.nodeName ?? '',
      );
      if (blocker === undefined || endUs - us < WAIT_MIN_IN_US || isBlocked()) continue;
      all.push(blockerMotion('fault', life, us, motion, blocker));
      shown = blocker;
    }
  }
  // A stall that a fault came after, or that ended with one, is out of order.
  return all.filter(({ kind, atUs }, i) => kind !== 'stall' || (all[i - 1]?.atUs ?? 0) < atUs);
}
