/** Marks the faults that make a Pod wait between two motions, and their ends. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { blockerAt } from './blockers.ts';
import type { Blocker, Dependency, Motion } from './motion.ts';
import { nodeOf, type PodLife } from './pod-lives.ts';

/** A shorter wait is normal, whatever is broken. */
const WAIT_MIN_IN_US = 1_000_000;
const SPAN_IN_US = 100;

const SCHEDULING: readonly Dependency[] = ['scheduler', 'apiserver', 'etcd'];
const RUNNING: readonly Dependency[] = ['kubelet', 'runtime', 'apiserver', 'etcd'];

/** The components that must work for the story to go on after a motion. */
function dependenciesAfter(motion: Motion): readonly Dependency[] {
  if (motion.kind === 'store') return motion.record.node === '' ? SCHEDULING : RUNNING;
  if (['enqueue', 'choose', 'preempt'].includes(motion.kind)) return SCHEDULING;
  const isKubeletsTurn = ['bind', 'deliver', 'sandbox', 'pull', 'start', 'delete', 'terminate', 'stop'];
  return isKubeletsTurn.includes(motion.kind) ? RUNNING : [];
}

export function withFaults(trace: TraceWindow, life: PodLife, motions: readonly Motion[]): readonly Motion[] {
  const all: Motion[] = [];
  let shown: Blocker | undefined;
  for (const [i, motion] of motions.entries()) {
    // A fault explains the wait better than a stall does.
    if (motion.kind !== 'stall' || all.at(-1)?.kind !== 'fault') all.push(motion);
    const next = motions[i + 1];
    const endUs = next === undefined || next.kind === 'stall' ? life.untilUs : next.fromUs;
    const changes = trace.faultHistory
      .map(({ atUs }) => atUs)
      .filter((us) => us > motion.untilUs && us <= endUs);
    for (const us of [motion.untilUs, ...changes]) {
      const span = { fromUs: us + 1, untilUs: us + SPAN_IN_US, event: motion.event };
      if (shown !== undefined && !trace.faultsAt(us).some(({ id }) => id === shown?.fault.id)) {
        all.push({ kind: 'heal', ...span, ...shown });
        shown = undefined;
      }
      const blocker = blockerAt(trace, us, dependenciesAfter(motion), nodeOf(life));
      if (blocker === undefined || endUs - us < WAIT_MIN_IN_US || all.at(-1)?.kind === 'fault') continue;
      all.push({ kind: 'fault', ...span, ...blocker });
      shown = blocker;
    }
  }
  // A stall that a fault came after, or that ended with one, is out of order.
  return all.filter(({ kind, untilUs }, i) => kind !== 'stall' || (all[i - 1]?.untilUs ?? 0) < untilUs);
}
