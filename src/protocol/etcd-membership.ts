/** Which machines vote in etcd. The roster only says where a member can run; members can be removed and added. */
import type { PartId } from './ids.ts';
import type { EtcdDetail, ViewState } from './view-state.ts';

export interface EtcdMembership {
  /** An empty name stands for a voter whose peer URL leads to no machine. */
  readonly voters: readonly PartId[];
  readonly learners: readonly PartId[];
  /** Parts that run, but in another cluster or as a member that is not in the list. */
  readonly outsiders: readonly PartId[];
  /** Parts that do not run, whether or not a fault has stopped them. */
  readonly stopped: readonly PartId[];
}

/** Trusts a leader before a follower, and then the longer member list. */
const trustIn = ({ role, members }: EtcdDetail): number => (role === 'Leader' ? 1000 : 0) + members.length;

export function etcdMembershipOf(
  parts: readonly PartId[],
  viewStateOf: (part: PartId) => ViewState | undefined,
): EtcdMembership {
  const stopped = parts.filter((part) => viewStateOf(part)?.status === 'stopped');
  const running = parts.flatMap((part) => {
    const detail = viewStateOf(part)?.detail;
    return detail?.kind === 'etcd' && !stopped.includes(part) ? [{ part, detail }] : [];
  });
  const [trusted] = running.toSorted((a, b) => trustIn(b.detail) - trustIn(a.detail));
  if (trusted === undefined) return { voters: parts, learners: [], outsiders: [], stopped };
  const { clusterId, memberId, members } = trusted.detail;
  // A member that was restored with the default peer URL has no part in its own list.
  const partsOf = (areLearners: boolean) =>
    members.flatMap(({ id, part, isLearner }) =>
      isLearner === areLearners ? [id === memberId ? trusted.part : part] : [],
    );
  const outsiders = running
    .filter(
      ({ detail }) => detail.clusterId !== clusterId || !members.some(({ id }) => id === detail.memberId),
    )
    .map(({ part }) => part);
  return { voters: partsOf(false), learners: partsOf(true), outsiders, stopped };
}

/** Whether a part runs as one of the voters. */
export const isRunningVoter = ({ voters, outsiders, stopped }: EtcdMembership, part: PartId): boolean =>
  voters.includes(part) && !outsiders.includes(part) && !stopped.includes(part);
