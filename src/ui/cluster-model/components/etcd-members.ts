/** The state of each etcd member, and whether the members agree. */
import { etcdMembershipOf, isRunningVoter } from '../../../protocol/etcd-membership.ts';
import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { viewStateDetailOf } from './view-state-detail.ts';
import { partFaultOn, type PartFault } from './part-fault.ts';

/** What a member of etcd does: what is wrong with it, or its part in the cluster. */
export type EtcdMemberState = PartFault | 'cut' | 'leads' | 'follows' | 'votes' | 'waits' | 'outside';

export interface EtcdMembersView {
  /** True while all of them work and follow one leader: then one card can stand for them. */
  readonly agree: boolean;
  /** How many are up and hear the others. */
  readonly working: number;
  readonly voters: number;
  /** True while a leader and a majority can take writes. */
  readonly canWrite: boolean;
  /** True while a majority is up but has no leader yet, as at startup. */
  readonly isElecting: boolean;
  readonly states: readonly (readonly [PartId, EtcdMemberState])[];
}

/** Whether the members of etcd are of one mind at an instant, and what each of them does. */
export function etcdMembersViewAt(
  trace: TraceWindow,
  us: number,
  members: readonly PartId[],
): EtcdMembersView {
  const membership = etcdMembershipOf(members, (id) => trace.viewStateAt(id, us));
  const up = members.filter((id) => isRunningVoter(membership, id) && !isDown(partFaultOn(trace, us, id)));
  const majority = Math.floor(membership.voters.length / 2) + 1;
  const reaches = (id: PartId): number => up.filter((other) => !isCut(trace, us, id, other)).length;
  const states = members.map((id): readonly [PartId, EtcdMemberState] => {
    const fault = partFaultOn(trace, us, id);
    if (fault !== null) return [id, fault];
    if (membership.stopped.includes(id)) return [id, 'stop'];
    if (membership.outsiders.includes(id)) return [id, 'outside'];
    return [id, reaches(id) < Math.min(majority, up.length) ? 'cut' : roleOf(trace, us, id)];
  });
  const leaders = new Set(
    members.map((id) => viewStateDetailOf(trace.viewStateAt(id, us), 'etcd')?.leader ?? ''),
  );
  const working = states.filter(([id, state]) => up.includes(id) && state !== 'cut');
  const leads = working.some(
    ([id]) => viewStateDetailOf(trace.viewStateAt(id, us), 'etcd')?.role === 'Leader',
  );
  return {
    agree: leaders.size === 1 && states.every(([, state]) => state === 'leads' || state === 'follows'),
    working: working.length,
    voters: membership.voters.length,
    canWrite: leads && working.length >= majority,
    isElecting: !leads && working.length >= majority,
    states,
  };
}

const isDown = (fault: PartFault | null): boolean => fault !== null && fault !== 'slow';

function isCut(trace: TraceWindow, us: number, one: PartId, two: PartId): boolean {
  return trace.faultsAt(us).some(({ fault }) => fault.kind === 'cut' && isOnLink(fault, one, two));
}

function roleOf(trace: TraceWindow, us: number, id: PartId): EtcdMemberState {
  const detail = viewStateDetailOf(trace.viewStateAt(id, us), 'etcd');
  if (detail?.role === 'Leader') return 'leads';
  if (detail?.role === 'Candidate' || detail?.role === 'PreCandidate') return 'votes';
  return detail === undefined || detail.leader === '' ? 'waits' : 'follows';
}
