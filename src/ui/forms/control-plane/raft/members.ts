/** The etcd members at one instant: roles, election timers and logs. */
import { allOf, type Evidence, stateOf } from '../../../../protocol/evidence.ts';
import type { Fault } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { clamp } from '../../../diagram/geometry.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { type PartFault, partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { isSevered } from '../../../cluster-model/components/severed.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';

/** An election timeout is between one and two times etcd's `--election-timeout`. */
export const TIMEOUT_MAX_IN_US = 2_000_000;

export interface Member
  extends Pick<EtcdDetail, 'role' | 'term' | 'log' | 'lastIndex' | 'onDiskIndex' | 'committed' | 'applied'> {
  readonly id: PartId;
  /** Its state, or the last one before it went down. */
  readonly evidence: Evidence | undefined;
  /** Why it does not run. It then has the log that is on its disk. */
  readonly down: PartFault | null;
  /** Until its election timeout. */
  readonly leftInUs: number;
}

const NO_LOG = { term: 0, log: [], lastIndex: 0, onDiskIndex: 0, committed: 0, applied: 0 } as const;

export const etcdDetailAt = (trace: TraceWindow, id: PartId, us: number): EtcdDetail | undefined =>
  viewStateDetailOf(trace.viewStateAt(id, us), 'etcd');

export function memberAt(trace: TraceWindow, id: PartId, us: number): Member {
  const detail = etcdDetailAt(trace, id, us);
  if (detail) {
    const leftInUs = detail.timer?.name === 'election' ? detail.timer.dueAtUs - us : 0;
    const down = partFaultOn(trace, us, id) === 'pause' ? 'pause' : null;
    return {
      ...detail,
      id,
      evidence: stateOf(id, us),
      down,
      leftInUs: clamp(leftInUs, 0, TIMEOUT_MAX_IN_US),
    };
  }
  const lastUs = trace
    .faultsAt(us)
    .map(({ sinceUs }) => sinceUs - 1)
    .findLast((atUs) => etcdDetailAt(trace, id, atUs));
  const last = lastUs === undefined ? undefined : etcdDetailAt(trace, id, lastUs);
  return {
    ...(last ?? NO_LOG),
    id,
    evidence: last && stateOf(id, lastUs),
    role: 'Follower',
    lastIndex: last?.onDiskIndex ?? 0,
    down: partFaultOn(trace, us, id) ?? 'stop',
    leftInUs: 0,
  };
}

/** The next step's fault is injected at the instant at which this step holds, and must not show yet. */
export function memberAtHold(trace: TraceWindow, id: PartId, us: number): Member {
  const isChanged = partFaultOn(trace, us, id) !== partFaultOn(trace, us - 1, id);
  return memberAt(trace, id, isChanged ? us - 1 : us);
}

export function citeMembers(members: readonly Member[]): Evidence | undefined {
  const [first, ...others] = members.flatMap(({ evidence }) => evidence ?? []);
  return first && allOf(first, ...others);
}

/** During a partition, two members may act as leaders. Only the one with the higher term can commit. */
export const leaderOf = (members: readonly Member[]): Member | undefined =>
  members.filter(({ role }) => role === 'Leader').toSorted((a, b) => b.term - a.term)[0];

/** The largest group of running members that one of them can reach, and so could lead. */
export function connectedOf(members: readonly Member[], faults: readonly Fault[]): readonly Member[] {
  const running = members.filter(({ down }) => down === null);
  const groups = running
    .filter(({ id }) => !faults.some((fault) => fault.kind === 'isolate' && fault.part === id))
    .map((one) => running.filter((other) => other === one || !isSevered([[one.id, other.id]], faults)));
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

export const quorumSizeOf = (count: number): number => Math.floor(count / 2) + 1;
